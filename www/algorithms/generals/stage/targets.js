// Defines the click targets on the generals' stage. Clicking a tag or a table cell flips a
// traitor's message, clicking a head or a mask changes who is a traitor, and clicking the
// commander's flag changes the order.

import { drawMask, FLAG_LEGIBLE_SCALE } from '../../../draw/glyphs.js';
import { boxAround, overlaps } from '../../../draw/text-layout.js';
import { t } from '../../../i18n/index.js';
import { flipLie, toggleRole } from '../../../store/fault-schedule.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { withParams } from '../../../trace/scenario.js';
import { highlightStyle, isByzantine } from '../../../views/stage/scene.js';
import { TARGET_SIZE_MIN } from '../../../views/stage/targets.js';
import { COMMANDER, hasRelays } from '../orders.js';
import { hasArrived } from '../signatures.js';
import { FACE } from './glyphs.js';

/** @import { Edit } from '../../../store/fault-schedule.js' */
/** @import { StageTarget } from '../../../views/stage/targets.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */
/** @import { CampsFrame } from './camps.js' */

/** @typedef {CampsFrame['layout']['nodes'][number]} Camp */

/**
 * Whether the user can choose which order a message carries. The message must come from a traitor,
 * and must have arrived.
 * @param {Pick<Scene, 'trace' | 'index'>} scene
 * @param {number} id
 */
export function isChoosable(scene, id) {
  const { from, queued } = scene.trace.messages;
  const { isFaulty, isDuplicateOrInjected } = scene.index.faults;
  return isFaulty(queued[id], from[id]) && hasArrived(scene, id) && !isDuplicateOrInjected(id);
}

/**
 * Returns the `gesture` and `edit` fields for a click target that flips a traitor's message.
 * @param {number} id
 * @returns {Pick<StageTarget, 'gesture' | 'edit'>}
 */
export const lieTarget = (id) => ({ gesture: 'lies', edit: (moment) => flipLie(moment, id) });

/** @type {Edit} */
function flipOrder({ scenario, parsed }) {
  const [order, value] = parsed.order === 'r' ? ['attack', 'a'] : ['retreat', 'r'];
  return { text: withParams(scenario, { order }), edit: { kind: 'order', value, tick: 0 } };
}

/**
 * The target around a general's head, or around a small camp's mask, to the left of the flagpole.
 * @param {Camp} camp
 * @param {CampsFrame['layout']} layout
 */
function maskBox({ x, y }, { scale, hasPeople }) {
  const r = Math.max(16 * scale, TARGET_SIZE_MIN / 2);
  return hasPeople
    ? boxAround({ x: x + Math.min(FACE.x * scale, -r - 4), y: y + FACE.y * scale }, r)
    : boxAround({ x: x - r - 6, y: y - 54 * scale - r }, r);
}

/** Whether masks of that size would cover neither their own tent nor a general's name. */
const hasRoomForMasks = memoizeWeak(
  (/** @type {CampsFrame['layout']} */ layout) =>
    layout.figure === 'tents' &&
    layout.nodes.every((camp) =>
      layout.nameBoxes.every(
        (name, id) => id === camp.id || !overlaps(name, maskBox(camp, layout)),
      ),
    ),
);

/**
 * Whether the user can click the traitors' masks and the commander's flag.
 * @param {CampsFrame} frame
 */
export const hasRoleTargets = (frame) =>
  frame.gestures.includes('roles') && hasRelays(frame) && hasRoomForMasks(frame.layout);

/**
 * A general's head, with a plus if it is loyal. A small camp has a mask instead, which is faint then.
 * @param {CampsFrame} frame
 * @param {Camp} camp
 * @returns {StageTarget}
 */
function maskTarget(frame, camp) {
  const { id } = camp;
  const isTraitor = isByzantine(frame, id);
  const box = maskBox(camp, frame.layout);
  return {
    gesture: 'roles',
    name: `mask-${id}`,
    box,
    hint: t(`generals-fault-make.${isTraitor ? 'honest' : 'faulty'}`),
    edit: (moment) => toggleRole(moment, id),
    draw(pen) {
      if (!frame.layout.hasPeople)
        pen.group({ scale: box.width / 32, opacity: isTraitor ? 1 : 0.4 }, drawMask);
      if (isTraitor) return;
      const x = -box.width / 2 - 2;
      pen.ellipse(x, 0, 7).paint('role');
      pen.text('+', x, 4, 'hint');
    },
  };
}

/**
 * @param {CampsFrame} frame
 * @returns {StageTarget}
 */
function flagTarget({ layout: { nodes, scale } }) {
  const { x, y } = nodes[COMMANDER];
  const flagScale = Math.max(scale, FLAG_LEGIBLE_SCALE);
  return {
    gesture: 'roles',
    name: 'flag',
    box: { x: x - 4, y: y - 82 * scale - 4, width: 34 * flagScale + 8, height: 18 * flagScale + 8 },
    hint: t('stage-flip.order'),
    edit: flipOrder,
  };
}

/**
 * Returns the click targets that change who is a traitor and what the commander orders.
 * @param {CampsFrame} frame
 * @returns {StageTarget[]}
 */
export function roleTargets(frame) {
  if (!hasRoleTargets(frame)) return [];
  const masks = frame.layout.nodes
    .filter(({ id }) => isByzantine(frame, id) || highlightStyle(frame, 'node', id) === 'selected')
    .map((camp) => maskTarget(frame, camp));
  return isByzantine(frame, COMMANDER) ? masks : [...masks, flagTarget(frame)];
}
