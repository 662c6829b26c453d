// The arrows that stay when the riders have arrived: who told whom what. One arrow stands for all
// messages from one general to another, and its tag says their values.

import { capsule, cross } from '../../../draw/figures.js';
import { textWidth } from '../../../draw/pen.js';
import { boxAround, overlap } from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { groupBy } from '../../../trace/binary-search.js';
import { along, arrowhead } from '../route.js';
import { highlightOf, isMessageShown } from '../scene.js';

/** @import { Box, Pen, Point } from '../../../draw/pen.js' */
/** @import { Route } from '../route.js' */
/** @import { Frame } from '../scene.js' */

/**
 * @typedef {object} Arrow
 * @property {Route} route
 * @property {(string | null)[]} values in the order of sending; null for one that did not arrive
 * @property {boolean} hasLie
 */

/** Among more generals, only the arrows to the followed or selected one are drawn. */
const ALL_MAX = 5;
const MESSAGES_MAX = 4000;
const GENERALS_MAX = 12;
/** A longer tag would hide its arrow. */
const LETTERS_MAX = 6;
/** Where a tag may be on its arrow, the best first. Near the sender, opposite arrows do not compete. */
const SHARES = [0.33, 0.45, 0.22, 0.58, 0.7];

/** @param {Frame} frame @returns {Arrow[]} */
export function arrowsOf(frame) {
  const { trace, index, layout, followedNode, hideTraitors } = frame;
  const { n, values, outcomes } = trace.header;
  const { from, to, arrived, value, outcome, length } = trace.messages;
  if (n > GENERALS_MAX || length > MESSAGES_MAX) return [];
  const isWanted = (/** @type {number} */ id) =>
    followedNode === null
      ? n <= ALL_MAX || highlightOf(frame, 'node', to[id]) === 'selected'
      : isMessageShown(frame, id);
  const over = [...Array(length).keys()].filter(
    (id) => arrived[id] <= frame.t && outcomes[outcome[id]] !== 'withheld' && isWanted(id),
  );
  return Array.from(groupBy(over, (id) => from[id] * n + to[id]).values(), (ids) => ({
    route: layout.route(from[ids[0]], to[ids[0]]),
    values: ids.map((id) => (outcomes[outcome[id]] === 'delivered' ? values[value[id]] : null)),
    hasLie: !hideTraitors && ids.some(index.isLie),
  }));
}

/** @param {Pen} pen @param {Arrow} arrow */
export function drawArrow(pen, { route, values, hasLie }) {
  const hue = hueOf(values);
  if (values.every((value) => value === null)) {
    along(pen, route).paint('silence');
    pen.group(route.at(1), () => cross(pen, 6).paint('crashed'));
    return;
  }
  along(pen, route).paint(hasLie ? 'lie-strong' : `trail.${hue}`);
  arrowhead(pen, route).paint(hasLie ? 'arrow-lie' : `dot.${hue}`);
}

/** @param {Arrow['values']} values @returns {string} their value, or `u` if they differ */
const hueOf = (values) => (values.every((value) => value === values[0]) && values[0]) || 'u';

/** @param {Arrow['values']} values @param {boolean} hasWords otherwise it has letters */
function wordsOf(values, hasWords) {
  return values.map((value) => {
    if (value === null) return t('stage-lost');
    return hasWords && values.length === 1 ? t(`value-${value}.inline`) : valueStyle(value).letter;
  });
}

/** @param {Point} at @param {Arrow['values']} values @param {number} size of the text
 * @param {boolean} hasWords @returns {Box} */
export function tagBox(at, values, size, hasWords) {
  const width = textWidth(wordsOf(values, hasWords).join(' '), size, 700);
  return boxAround(at, Math.max(0.8 * size, width / 2 + 0.5 * size), 0.8 * size);
}

/** @param {Pen} pen @param {Point} at @param {Arrow['values']} values @param {number} size
 * @param {boolean} hasWords */
export function drawTag(pen, at, values, size, hasWords) {
  capsule(pen, tagBox(at, values, size, hasWords)).paint(`tag.${hueOf(values)}`);
  const words = wordsOf(values, hasWords);
  const widthOf = (/** @type {string[]} */ some) => textWidth(some.join(' '), size, 700);
  words.forEach((word, i) => {
    const x = at.x - widthOf(words) / 2 + widthOf(words.slice(0, i + 1)) - widthOf([word]) / 2;
    const style = values[i] === null ? 'tag-lost' : `tag-text.${values[i]}`;
    pen.text(word, x, at.y + 0.35 * size, style, { size });
  });
}

/**
 * Draws the tag of each arrow where it covers nothing, or else not at all.
 * @param {Pen} pen @param {Arrow[]} arrows @param {number} scale of the camps
 * @param {Box[]} obstacles
 */
export function drawTags(pen, arrows, scale, obstacles) {
  const taken = [...obstacles, ...arrows.map(({ route }) => boxAround(route.to, 7))];
  const size = Math.min(14, Math.max(10.5, 14 * scale));
  for (const { route, values } of arrows) {
    if (values.length > LETTERS_MAX) continue;
    const free = (scale < 0.5 ? [false] : [true, false])
      .flatMap((hasWords) => SHARES.map((share) => ({ hasWords, at: route.at(share) })))
      .map((one) => ({ ...one, box: tagBox(one.at, values, size, one.hasWords) }))
      .find(({ box }) => !taken.some((other) => overlap(box, other)));
    if (!free) continue;
    taken.push(free.box);
    drawTag(pen, free.at, values, size, free.hasWords);
  }
}
