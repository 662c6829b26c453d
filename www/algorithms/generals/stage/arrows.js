// The arrows that stay when the riders have arrived: who told whom what. One arrow stands for all
// messages from one general to another, and if that is a single message, a tag says its value.

import { drawArrow } from '../../../draw/arrow.js';
import { roundedRect } from '../../../draw/figures.js';
import { textWidth } from '../../../draw/pen.js';
import { boxAround, placeLabel, TEXT_MIN } from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { groupBy } from '../../../trace/binary-search.js';
import { clamp } from '../../../trace/clamp.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { reachOf } from '../../../views/stage/messages.js';
import { straightRoute } from '../../../views/stage/route.js';
import { highlightOf, isMessageShown } from '../../../views/stage/scene.js';
import { COMMANDER, tracedGeneral } from '../orders.js';

/** @import { Box, Pen, Point } from '../../../draw/pen.js' */
/** @import { Route } from '../../../views/stage/route.js' */
/** @import { Frame, Scene } from '../../../views/stage/scene.js' */

/**
 * @typedef {object} Arrow
 * @property {Route} route
 * @property {{ arrow: string }} data its sender and its receiver, for the pen
 * @property {(string | null)[]} values in the order of sending; null for one that did not arrive
 * @property {number[]} rounds of these messages
 * @property {boolean} hasFalse
 * @property {boolean} isFaint it is neither an order nor for the followed general
 */
/** @typedef {{ text: string, value: string | null }} Word on a tag, in the colour of its value */

/** Among more generals, only the arrows to the followed or selected one are drawn. */
const ALL_MAX = 5;
const MESSAGES_MAX = 4000;
const GENERALS_MAX = 12;
/** Between camps of a smaller scale, words would hide the arrows. */
const WORDS_FROM = 0.68;
/** Where a tag may be on its arrow, the best first. Near the sender, opposite arrows do not
 * compete. */
const LABEL_POSITIONS = [0.33, 0.45, 0.22, 0.58, 0.7, 0.12, 0.82];

/**
 * Whether `general` relays the commander's order in this message, or a second lieutenant forwards
 * that relay to the followed general.
 * @param {Scene} scene
 * @param {number} id a message
 * @param {number} general
 */
function isReportOf({ trace, index, followedNode }, id, general) {
  const [, first, ...relays] = index.path(id);
  const isPassedOn = relays.length === 1 && trace.messages.to[id] === followedNode;
  return first === general && (relays.length === 0 || isPassedOn);
}

/**
 * While a lesson traces a report, only its messages and the orders are shown.
 * @param {Scene} scene
 * @param {number} id a message
 */
export function isShown(scene, id) {
  const traced = tracedGeneral(scene);
  if (traced === null) return isMessageShown(scene, id);
  return scene.trace.messages.from[id] === COMMANDER || isReportOf(scene, id, traced);
}

/**
 * The route of some messages, as far as any of them has come.
 * @param {Frame} frame
 * @param {number[]} ids with the same ends
 */
function wayOf(frame, ids) {
  const { from, to } = frame.trace.messages;
  const route = frame.layout.route(from[ids[0]], to[ids[0]]);
  const reach = Math.max(...ids.map((id) => reachOf(frame, id)));
  return reach < 1 ? straightRoute(route.from, route.at(reach), 0, route.to) : route;
}

/** @type {(frame: Frame) => Arrow[]} */
export const arrowsOf = memoizeWeak((frame) => {
  const { trace, index, followedNode } = frame;
  const { n, values, outcomes } = trace.header;
  const { from, to, arrived, value, outcome, length } = trace.messages;
  if (n > GENERALS_MAX || length > MESSAGES_MAX) return [];
  const traced = tracedGeneral(frame);
  const isWanted = (/** @type {number} */ id) => {
    if (followedNode === null)
      return n <= ALL_MAX || highlightOf(frame, 'node', to[id]) === 'selected';
    return traced === null ? isMessageShown(frame, id) : isReportOf(frame, id, traced);
  };
  const hasFaint = n > 2 && followedNode !== null && traced === null;
  const over = [...Array(length).keys()].filter(
    (id) => arrived[id] <= frame.now && outcomes[outcome[id]] !== 'withheld' && isWanted(id),
  );
  return Array.from(groupBy(over, (id) => from[id] * n + to[id]).values(), (ids) => ({
    route: wayOf(frame, ids),
    data: { arrow: `${from[ids[0]]}-${to[ids[0]]}` },
    values: ids.map((id) => (outcomes[outcome[id]] === 'delivered' ? values[value[id]] : null)),
    rounds: ids.map((id) => trace.messages.round[id]),
    isFaint: hasFaint && to[ids[0]] !== followedNode && from[ids[0]] !== COMMANDER,
    hasFalse: ids.some(index.isFalse),
  }));
});

/**
 * @param {Pen} pen
 * @param {Pick<Arrow, 'route' | 'values' | 'hasFalse'>} arrow
 */
export function drawTrail(pen, { route, values, hasFalse }) {
  drawArrow(pen, route, trailStyle(values, hasFalse), {
    tip: values.some(Boolean) ? 'head' : 'lost',
  });
}

/**
 * @param {Arrow['values']} values
 * @param {boolean} hasFalse
 */
export function trailStyle(values, hasFalse) {
  if (!values.some(Boolean)) return 'silence';
  return hasFalse ? 'lie-strong' : `trail.${hueOf(values)}`;
}

/**
 * @param {Arrow['values']} values
 * @returns {string} that of those that arrived, `u` if they differ
 */
export function hueOf(values) {
  const [first, ...others] = values.filter((value) => value !== null);
  return first && others.every((value) => value === first) ? first : 'u';
}

/**
 * @param {string | null} value null for a message that did not arrive
 * @param {boolean} isWhole or else only its letter
 * @returns {Word}
 */
export function wordOf(value, isWhole) {
  if (value === null) return { value, text: t('stage-lost') };
  return { value, text: isWhole ? t(`value-${value}.inline`) : valueStyle(value).letter };
}

/**
 * @param {Point} at
 * @param {Word} word
 * @param {number} size of the text
 * @returns {Box}
 */
const tagBox = (at, { text }, size) =>
  boxAround(at, Math.max(0.8 * size, textWidth(text, size, 700) / 2 + 0.5 * size), 0.8 * size);

/**
 * @param {Pen} pen
 * @param {Point} at
 * @param {Word} word
 * @param {number} size
 */
export function drawTag(pen, at, word, size) {
  const { text, value } = word;
  roundedRect(pen, tagBox(at, word, size)).paint(`tag.${value ?? 'u'}`);
  pen.text(text, at.x, at.y + 0.35 * size, value ? `tag-text.${value}` : 'tag-lost', { size });
}

/** @param {number} scale of the camps */
export const textSize = (scale) => clamp(14 * scale, TEXT_MIN, 14);

/**
 * Places the tag of each arrow where it covers nothing, at best no other arrow, or else not at all.
 * @param {Arrow[]} arrows
 * @param {number} scale of the camps
 * @param {Box[]} obstacles
 * @param {boolean} hasLetters even where words would fit
 */
export function placeTags(arrows, scale, obstacles, hasLetters) {
  const taken = [...obstacles, ...arrows.map(({ route }) => boxAround(route.to, 7))];
  const size = textSize(scale);
  return arrows.flatMap(({ route, values, isFaint, data }) => {
    if (isFaint || values.length > 1) return [];
    const lines = arrows
      .filter((other) => other.route !== route && !other.isFaint)
      .flatMap((other) =>
        Array.from({ length: 41 }, (_, i) => boxAround(other.route.at(i / 40), 1)),
      );
    const options = (hasLetters || scale < WORDS_FROM ? [false] : [true, false])
      .map((isWhole) => wordOf(values[0], isWhole))
      .flatMap((word) => LABEL_POSITIONS.map((share) => ({ word, at: route.at(share) })))
      .map(({ word, at }) => ({ ...tagBox(at, word, size), word, at, size, data }));
    const offLines = placeLabel(options, [...taken, ...lines]);
    return placeLabel(offLines ? [offLines] : options, taken) ?? [];
  });
}

/**
 * Two generals who send receipts have a list beside each arrow, with a tag for each message. If
 * only the last one is lost, it stands apart, at the end of a way of its own.
 * @param {Arrow[]} arrows
 * @param {number} scale of the camps
 * @param {number} width of the stage
 */
export function receiptsOf(arrows, scale, width) {
  const size = textSize(scale);
  return arrows.flatMap(({ route, values, rounds }) => {
    const middle = route.at(0.5);
    const side = Math.sign(middle.x - route.from.x);
    const way = route.from.y - middle.y;
    const listed = Math.max(1, values.filter(Boolean).length);
    const apart = Math.sign(way) * Math.max(0.9 * Math.abs(way), size * (listed + 1));
    return values.map((value, i) => {
      const name = t('stage-receipt', { number: rounds[i] - 1 });
      const word = { value, text: value === null ? t('stage-receipt.lost', { name }) : name };
      const half = textWidth(word.text, size, 700) / 2 + size;
      const x = Math.max(half, Math.min(middle.x + side * half, width - half));
      const y = middle.y + (i < listed ? 1.9 * size * (i - (listed - 1) / 2) : apart);
      const lost = i < listed ? null : { from: route.from, to: { x: x - side * (half + 2), y } };
      return { at: { x, y }, word, size, lost, box: tagBox({ x, y }, word, size) };
    });
  });
}

/**
 * @param {Pen} pen
 * @param {ReturnType<typeof receiptsOf>} receipts
 */
export function drawReceipts(pen, receipts) {
  for (const { at, word, size, lost } of receipts) {
    if (lost) drawArrow(pen, lost, 'silence', { tip: 'lost' });
    drawTag(pen, at, word, size);
  }
}
