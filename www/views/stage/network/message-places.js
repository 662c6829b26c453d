// Says where the messages in transit are drawn, and which of them have room for their flag.

import { textWidth } from '../../../draw/pen.js';
import { overlap } from '../../../draw/text-layout.js';
import { messageLabel } from '../../../draw/values.js';
import { programKindOf } from '../../../trace/fields.js';
import { attention, progress } from '../scene.js';
import { roadOf } from '../messages.js';

/** @import { Plan, Point } from '../../../draw/node-layout.js' */
/** @import { Box } from '../../../draw/text-layout.js' */
/** @import { NetworkScene } from './scene.js' */

/** There is less room between peers than between camps, so fewer messages have flags. */
const FLAGS_MAX = 100;
/** The part of the stage that each flag needs, in square pixels. */
const FLAG_ROOM = 3300;
/** A flag at scale 1, from the foot of its pole. */
const FLAG = { x: -2, y: -27, width: 35, height: 20 };
/** The size of a label's text, and its height, in px. */
export const LABEL = { size: 11, height: 17 };
/** The size of the signatures, in px. */
const SIGNATURE = 11;
/** More messages between the same nodes do not travel side by side. */
const ABREAST = 3;
/** How far messages that travel together keep apart, in px. */
const APART = { x: 24, y: 14 };

/** @param {Plan} plan @returns {number} how many messages in transit can have flags */
export function flagsMax({ size, edges }) {
  const room = size.width * (size.height - edges.top - edges.bottom);
  return Math.min(FLAGS_MAX, room / FLAG_ROOM);
}

/** The scale of the flags. @param {Plan} plan */
export const flagSize = ({ r }) => Math.min(0.72, Math.max(0.5, r / 26));

/**
 * The place of a message among those that its sender sent to the same receiver at the same time.
 * @param {NetworkScene} scene @param {number} id @returns {number}
 */
function laneOf(
  {
    trace: {
      messages: { from, to, queued },
    },
  },
  id,
) {
  let before = 0;
  for (let i = id - 1; i >= 0 && from[i] === from[id] && queued[i] === queued[id]; i--) {
    if (to[i] === to[id]) before++;
  }
  return before % ABREAST;
}

/**
 * Messages that one node sends to another at the same time travel side by side.
 * @param {NetworkScene} scene @param {Plan} plan @param {number} id @returns {Point}
 */
export function messageSpot(scene, plan, id) {
  const { x, y, angle } = roadOf(scene, plan, id).at(progress(scene, id));
  const [right, down] = [-Math.sin(angle), Math.cos(angle)];
  const aside = laneOf(scene, id) * (Math.abs(right) * APART.x + Math.abs(down) * APART.y);
  return { x: x + right * aside, y: y + down * aside };
}

/** A message with a kind is a label instead of a flag.
 * @param {NetworkScene} scene @param {Plan} plan @param {number} id @returns {Box} */
function labelBox(scene, plan, id) {
  const { x, y } = messageSpot(scene, plan, id);
  const width = textWidth(messageLabel(scene.trace, id), LABEL.size, 700) + 10;
  const left = Math.max(0, Math.min(x - width / 2, plan.size.width - width));
  return { x: left, y: y - LABEL.height + 3, width, height: LABEL.height };
}

/**
 * Where the flags are that cover neither a node nor another flag. The other messages are drawn as
 * small signs.
 * @param {NetworkScene} scene @param {Plan} plan @param {number[]} ids
 * @returns {Map<number, Box>}  by message
 */
export function flagBoxes(scene, plan, ids) {
  /** @type {Map<number, Box>} */
  const flags = new Map();
  const size = flagSize(plan);
  const taken = discs(plan);
  const looked = (/** @type {number} */ id) => attention(scene, 'message', id) !== null;
  for (const id of [...ids.filter(looked), ...ids.filter((one) => !looked(one))]) {
    const { x, y } = messageSpot(scene, plan, id);
    const box = programKindOf(scene.trace, id)
      ? labelBox(scene, plan, id)
      : {
          x: x + FLAG.x * size,
          y: y + FLAG.y * size,
          width: FLAG.width * size,
          height: FLAG.height * size,
        };
    if (!looked(id) && taken.some((other) => overlap(box, other))) continue;
    taken.push(box);
    flags.set(id, box);
  }
  return flags;
}

/**
 * Who signed a message, beside its flag, where there is room.
 * @param {NetworkScene} scene @param {Plan} plan @param {Map<number, Box>} flags
 * @returns {{id: number, text: string, x: number, y: number}[]}
 */
export function signaturesBeside(scene, plan, flags) {
  const taken = [...discs(plan), ...flags.values()];
  return [...flags].flatMap(([id, flag]) => {
    const text = scene.index
      .signers(id)
      .map((node) => scene.names[node] || node)
      .join('·');
    const box = { ...flag, x: flag.x + flag.width + 1, width: textWidth(text, SIGNATURE) };
    if (text === '' || taken.some((other) => overlap(box, other))) return [];
    taken.push(box);
    return [{ id, text, x: box.x, y: flag.y + flag.height / 2 + 4 }];
  });
}

/** The part of each node that no flag may cover. @param {Plan} plan @returns {Box[]} */
function discs({ spots, r }) {
  const half = r * 0.8;
  return spots.map(({ x, y }) => ({ x: x - half, y: y - half, width: 2 * half, height: 2 * half }));
}
