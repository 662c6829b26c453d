// Draws messages in transit in a network: a flag with the version for one item, a row of signs for
// several, a square for a block. Messages that only ask or greet are thin lines. A cross marks a
// message that was lost or rejected.

import { glyph } from '../../../draw/figures.js';
import { overlap } from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';
import { carriedBy, messageClassOf, itemsIn, messageTypeOf } from '../../../trace/message-types.js';
import { valueName } from '../../../trace/votes.js';
import { attention, progress, seenLie } from '../scene.js';
import { along, roadOf } from '../messages.js';
import { flagsMax } from './message-places.js';
import { isNear } from './scene.js';

/** @import { Plan } from '../../../draw/node-layout.js' */
/** @import { Box } from '../../../draw/text-layout.js' */
/** @import { Pen } from '../../../draw/pen.js' */
/** @import { GossipScene } from './scene.js' */

/** @typedef {'flag' | 'pack' | 'block' | 'quiet'} MessageForm */

/** How many signs a message shows; if it has more, it shows a number. */
const PACK_MAX = 4;
/** If more of the thin lines are in transit, they are drawn as dots. */
const QUIET_MAX = 600;
/** How long a lost message is marked, in milliseconds at normal speed. */
const UNDELIVERED_MS = 700;

/**
 * @param {GossipScene} scene
 * @param {number} id  a message
 * @returns {MessageForm}  while an item is followed, all other messages are thin lines
 */
export function messageForm({ trace, item }, id) {
  const type = messageTypeOf(trace, id);
  if (type === 'vote') return item == null || trace.messages.about[id] === item ? 'flag' : 'quiet';
  if (type === 'block') return item == null ? 'block' : 'quiet';
  if (messageClassOf(trace, type) !== 'carry') return 'quiet';
  const near = item == null || itemsIn(trace, id).includes(item);
  if (!near) return 'quiet';
  if (type === 'item') return 'flag';
  return item != null || carriedBy(trace, id).length === 1 ? 'flag' : 'pack';
}

/** The version on the flag of a message: of the followed item, or of its only item. @param
 * {GossipScene} scene @param {number} id @returns {string} */
export function pennantOf({ trace, item }, id) {
  const carried = carriedBy(trace, id);
  const one = carried.find((version) => version.item === item) ?? carried[0];
  return valueName(trace.header, one ? one.value : trace.messages.value[id]) ?? 'u';
}

/**
 * @param {GossipScene} scene @param {number[]} ids
 * @returns {Record<MessageForm, number[]>}
 */
export function byForm(scene, ids) {
  /** @type {Record<MessageForm, number[]>} */
  const forms = { flag: [], pack: [], block: [], quiet: [] };
  for (const id of ids) forms[messageForm(scene, id)].push(id);
  return forms;
}

/** @param {Pen} pen @param {GossipScene} scene @param {Plan} plan @param {number[]} quiet */
export function drawQuiet(pen, scene, plan, quiet) {
  if (quiet.length > QUIET_MAX) {
    for (const id of quiet) {
      const { x, y } = roadOf(scene, plan, id).at(progress(scene, id));
      pen.rect(x - 0.7, y - 0.7, 1.4, 1.4);
    }
    pen.paint('letter-speck');
    return;
  }
  for (const id of quiet) along(pen, roadOf(scene, plan, id));
  if (quiet.length > 0) pen.paint('letter-road');
  for (const id of quiet) {
    const { x, y } = roadOf(scene, plan, id).at(progress(scene, id));
    const near = isNear(scene, id);
    const style = messageTypeOf(scene.trace, id) === 'block' ? 'letter-block' : 'letter-quiet';
    pen.group({ x, y, data: { message: id } }, () => {
      if (attention(scene, 'message', id)) pen.ellipse(0, 0, 11).paint('halo');
      if (style === 'letter-block') pen.rect(-2.4, -2.4, 4.8, 4.8).paint(style);
      else pen.ellipse(0, 0, near ? 3.4 : 2.3).paint(near ? 'letter-near' : style);
    });
  }
}

/** Draws many messages as dots. @param {Pen} pen @param {GossipScene} scene @param {Plan} plan
 * @param {number[]} ids */
export function drawSigns(pen, scene, plan, ids) {
  const r = ids.length > 3000 ? 2 : 3.4;
  /** @type {Map<string, number[]>} */
  const alike = new Map();
  for (const id of ids) {
    const style = `${seenLie(scene, id) ? 'dot-lie' : 'dot'}.${pennantOf(scene, id)}`;
    const list = alike.get(style);
    if (list) list.push(id);
    else alike.set(style, [id]);
  }
  for (const [style, list] of alike) {
    for (const id of list) {
      const { x, y } = roadOf(scene, plan, id).at(progress(scene, id));
      glyph(pen, valueStyle(style.split('.')[1]).shape, x, y, r);
    }
    pen.paint(style, { width: r * 0.32 });
  }
}

/** Draws packs and blocks, small ones where there is no room.
 * @param {Pen} pen @param {GossipScene} scene @param {Plan} plan
 * @param {Record<MessageForm, number[]>} forms */
export function drawPacksAndBlocks(pen, scene, plan, { pack, block }) {
  const blocks = new Set(block);
  const many = pack.length + block.length > flagsMax(plan);
  /** @type {Box[]} */
  const taken = [];
  for (const id of [...pack, ...block]) {
    const { x, y } = roadOf(scene, plan, id).at(progress(scene, id));
    const signs = blocks.has(id) ? 0 : carriedBy(scene.trace, id).length;
    const half = 4.5 + 4.5 * Math.min(PACK_MAX, signs);
    const box = {
      x: x - half,
      y: y - 4.5,
      width: 2 * half + (signs > PACK_MAX ? 16 : 0),
      height: 9,
    };
    const small = many || taken.some((other) => overlap(box, other));
    if (!small) taken.push(box);
    pen.group({ x, y, data: { message: id } }, () => {
      if (attention(scene, 'message', id)) pen.ellipse(0, 0, 17).paint('halo');
      if (small) pen.rect(-2.4, -2.4, 4.8, 4.8).paint(blocks.has(id) ? 'letter-block' : 'pack');
      else if (blocks.has(id)) drawBlock(pen);
      else drawPack(pen, scene, id);
    });
  }
}

/** @param {Pen} pen */
export function drawBlock(pen) {
  pen.rect(-5.5, -5.5, 11, 11).paint('letter-block');
  pen.move(-5.5, -1.5).line(5.5, -1.5).move(0, -5.5).line(0, -1.5).paint('block-line');
}

/** @param {Pen} pen @param {GossipScene} scene @param {number} id */
function drawPack(pen, { trace }, id) {
  const carried = carriedBy(trace, id);
  const shown = carried.slice(0, PACK_MAX);
  const more = carried.length - shown.length;
  const left = (-9 * (shown.length - 1)) / 2;
  pen.rect(left - 7, -7, 9 * (shown.length - 1) + 14, 14).paint('pack');
  shown.forEach(({ value }, i) => {
    const name = valueName(trace.header, value) ?? 'u';
    glyph(pen, valueStyle(name).shape, left + 9 * i, 0, 3.8);
    pen.paint(`dot.${name}`);
  });
  if (more > 0) pen.text(`+${more}`, -left + 9, 4, 'pack-more');
}

/** @param {Pen} pen @param {GossipScene} scene @param {Plan} plan */
export function drawUndelivered(pen, scene, plan) {
  const {
    trace: { header, rows },
    net,
    t,
    pace = 1,
  } = scene;
  const span = Math.max(1, Math.round(UNDELIVERED_MS * pace));
  for (const row of net.undelivered(t, span)) {
    const id = rows.message[row];
    if (!(id < scene.trace.messages.length)) continue;
    const lost = header.kinds[rows.kind[row]] === 'lose';
    const { x, y, angle } = roadOf(scene, plan, id).at(lost ? 0.5 : 1);
    const opacity = 1 - (0.75 * (t - rows.time[row])) / span;
    pen.group({ x, y, opacity, data: { undelivered: id } }, () => {
      if (header.kinds[rows.kind[row]] === 'refuse') {
        const [dx, dy] = [6 * Math.sin(angle), -6 * Math.cos(angle)];
        pen.move(dx, dy).line(-dx, -dy).paint('undelivered');
      } else cross(pen, 4);
    });
  }
}

/** @param {Pen} pen @param {number} size */
export function cross(pen, size) {
  pen.move(-size, -size).line(size, size).move(size, -size).line(-size, size).paint('undelivered');
}
