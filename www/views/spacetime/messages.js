// Draws messages as sloped arrows: thin if they are honest, bold and dashed if they are lies,
// broken off if they are lost. A dotted arrow stands for a message that a traitor did not send.

import { glyph } from '../../draw/figures.js';
import { textWidth } from '../../draw/pen.js';
import { messageLabel, valueStyle } from '../../draw/values.js';
import { valueName } from '../../trace/votes.js';

/** @import { Pen } from '../../draw/pen.js' */
/** @import { SpacetimeScene } from './draw.js' */
/** @import { Plan } from './layout.js' */

const GHOSTS_MAX = 200;
const LABELS_MAX = 24;
/** The opacity of future messages, and of messages that are not among the causes the reader asked
 * for. */
const LATER = 0.22;
const ASIDE = 0.1;

/** @typedef {{x1: number, y1: number, x2: number, y2: number}} Line */

/**
 * @param {SpacetimeScene} scene
 * @param {Plan} plan
 * @param {number} id
 * @returns {Line}  of a whole message
 */
export function lineOf({ trace: { messages } }, plan, id) {
  return {
    x1: plan.x(messages.from[id]),
    y1: plan.y(messages.departed[id]),
    x2: plan.x(messages.to[id]),
    y2: plan.y(messages.arrived[id]),
  };
}

/** @param {SpacetimeScene} scene @param {number} id @returns {boolean} whether it is drawn as a
 * lie */
const seenLie = ({ hideTraitors, index }, id) => !hideTraitors && index.isLie(id);

/** @param {SpacetimeScene} scene @param {number} id @returns {boolean} whether the message, its
 * sender or its receiver is selected */
function isNear({ trace: { messages }, selection, hover }, id) {
  return [selection, hover].some(
    (pick) =>
      pick !== null &&
      (pick.kind === 'message'
        ? pick.id === id
        : pick.id === messages.from[id] || pick.id === messages.to[id]),
  );
}

/** @param {SpacetimeScene} scene @returns {boolean} whether anything is selected */
const looking = ({ selection, hover }) => selection !== null || hover !== null;

/** @param {SpacetimeScene} scene @param {number} id @returns {number} */
function opacityOf(scene, id) {
  if (scene.past && !scene.past.messages[id]) return ASIDE;
  if (scene.trace.messages.departed[id] > scene.t) return LATER;
  return looking(scene) && !scene.past && !isNear(scene, id) ? 0.4 : 1;
}

/**
 * @param {Pen} pen @param {SpacetimeScene} scene @param {Plan} plan
 * @param {number[]} ids
 */
export function drawMessages(pen, scene, plan, ids) {
  const loud = (/** @type {number} */ id) => seenLie(scene, id) || isNear(scene, id);
  const ordered = [...ids.filter((id) => !loud(id)), ...ids.filter(loud)];
  for (const id of ordered) {
    const opacity = opacityOf(scene, id);
    pen.group({ opacity, data: { message: id } }, () => drawMessage(pen, scene, plan, id));
  }
}

/** @param {Pen} pen @param {SpacetimeScene} scene @param {Plan} plan @param {number} id */
function drawMessage(pen, scene, plan, id) {
  const {
    trace: { header, messages },
    t,
  } = scene;
  const { x1, y1, x2, y2 } = lineOf(scene, plan, id);
  const value = valueName(header, messages.value[id]) ?? 'u';
  const picked = isPicked(scene, id);
  const lit = picked || (scene.past !== null && scene.past.messages[id] === 1);
  if (picked) {
    pen.move(x1, plan.y(messages.queued[id])).line(x1, y1).paint('custody', { width: 5 });
    pen.move(x1, y1).line(x2, y2).paint('custody', { width: 7 });
  }
  pen.move(x1, y1).line(x2, y2);
  if (seenLie(scene, id)) pen.paint(lit ? 'lie-strong' : 'lie');
  else pen.paint(`ride.${value}`, { width: lit ? 2 : scene.many ? 0.7 : 1.1 });
  if (failureOf(scene, id) !== null) {
    drawCross(pen, x2 - (x2 - x1) * 0.1, y2 - (y2 - y1) * 0.1);
    return;
  }
  const r = Math.max(2.4, Math.min(4.6, plan.lane * 0.16));
  const angle = Math.atan2(y2 - y1, x2 - x1);
  glyph(pen, valueStyle(value).shape, x2 - Math.cos(angle) * r, y2 - Math.sin(angle) * r, r);
  pen.paint(`dot.${value}`);
  if (messages.departed[id] > t || messages.arrived[id] <= t) return;
  const u = (plan.y(t) - y1) / Math.max(y2 - y1, 0.001);
  pen.ellipse(x1 + (x2 - x1) * u, plan.y(t), r + 1.2).paint('halo', { width: 1.4 });
  glyph(pen, valueStyle(value).shape, x1 + (x2 - x1) * u, plan.y(t), r);
  pen.paint(`dot.${value}`);
}

/** @param {SpacetimeScene} scene @param {number} id @returns {boolean} */
const isPicked = ({ selection, hover }, id) =>
  [selection, hover].some((pick) => pick?.kind === 'message' && pick.id === id);

/** @param {Pen} pen @param {number} x @param {number} y */
function drawCross(pen, x, y) {
  pen
    .move(x - 4, y - 4)
    .line(x + 4, y + 4)
    .move(x + 4, y - 4)
    .line(x - 4, y + 4)
    .paint('cut');
}

/** Why the receiver did not get it, if so. @param {SpacetimeScene} scene @param {number} id
 * @returns {string | null} */
function failureOf({ trace: { header, messages } }, id) {
  const outcome = header.outcomes[messages.outcome[id]];
  return ['delivered', 'pending', 'withheld'].includes(outcome) ? null : outcome;
}

/** Draws a dotted arrow for each message that a traitor did not send. @param {Pen} pen
 * @param {SpacetimeScene} scene @param {Plan} plan */
export function drawSilences(pen, scene, plan) {
  const {
    trace: { messages },
    index,
    hideTraitors,
    t,
  } = scene;
  if (hideTraitors) return;
  const ids = index.withheld(plan.until, plan.until - plan.from + 1);
  for (const id of ids.slice(0, GHOSTS_MAX)) {
    const [x1, x2, y] = [
      plan.x(messages.from[id]),
      plan.x(messages.to[id]),
      plan.y(messages.queued[id]),
    ];
    const reach = x1 + (x2 - x1) * 0.82;
    const opacity = messages.queued[id] > t ? LATER : 1;
    pen.group({ opacity, data: { message: id } }, () => {
      pen
        .move(x1, y)
        .line(reach, y + 10)
        .paint('silence');
      pen.ellipse(reach, y + 10, 3).paint('silence');
    });
  }
}

/** Writes the value beside the selected messages. @param {Pen} pen @param {SpacetimeScene} scene
 * @param {Plan} plan @param {number[]} ids */
export function drawSpoken(pen, scene, plan, ids) {
  if (!looking(scene)) return;
  const near = ids.filter((id) => isPicked(scene, id));
  const others = ids.filter(
    (id) => isNear(scene, id) && !isPicked(scene, id) && !(scene.past && !scene.past.messages[id]),
  );
  /** @type {{x: number, y: number, width: number}[]} */
  const taken = [];
  for (const id of [...near, ...others].slice(0, LABELS_MAX)) {
    const { x1, y1, x2, y2 } = lineOf(scene, plan, id);
    const middleY = (y1 + y2) / 2;
    const inSight = middleY > plan.head + 4 && middleY < plan.size.height - plan.foot;
    if (!inSight && !isPicked(scene, id)) continue;
    const text = labelOf(scene, id, isPicked(scene, id));
    const width = textWidth(text, 11.5, 600) + 8;
    const middle = Math.min(
      Math.max((x1 + x2) / 2, width / 2 + 2),
      plan.size.width - width / 2 - 2,
    );
    const y = Math.min(Math.max(middleY, plan.head + 12), plan.size.height - plan.foot - 8);
    const clash = taken.some(
      (one) => Math.abs(one.y - y) < 15 && Math.abs(one.x - middle) < (one.width + width) / 2,
    );
    if (clash) continue;
    taken.push({ x: middle, y, width });
    pen.rect(middle - width / 2, y - 9, width, 16).paint('label-plate');
    pen.text(text, middle, y + 3.5, seenLie(scene, id) ? 'label-lie' : 'label-strong');
  }
}

/** @param {SpacetimeScene} scene @param {number} id @param {boolean} whole @returns {string} */
function labelOf(scene, id, whole) {
  const {
    trace: { messages },
    index,
    words,
  } = scene;
  const letter = (/** @type {number} */ value) => messageLabel(scene.trace, id, value);
  const value = letter(messages.value[id]);
  if (!whole) return value;
  const way = [...index.path(id), messages.to[id]].join(' › ');
  const failure = failureOf(scene, id);
  if (failure !== null) return `${way}: ${value}, ${words.failures[failure] ?? failure}`;
  return `${way}: ${seenLie(scene, id) ? words.lie(letter(messages.held[id]), value) : value}`;
}
