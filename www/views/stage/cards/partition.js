// Draws a partition as a border round each group of cards but the largest, and finds where a message
// meets such a border.

import { roundedRect } from '../../../draw/figures.js';
import { textWidth } from '../../../draw/pen.js';
import { boxAround } from '../../../draw/text-layout.js';
import { t } from '../../../i18n/index.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { nodeName } from '../../../ui/names.js';

/** @import { Box, Pen, Point } from '../../../draw/pen.js' */
/** @import { Scene } from '../scene.js' */
/** @import { CardFrame, CardLayout } from './layout.js' */

/** @typedef {{group: number[], ids: number[], polygon: Point[]}} Border round `ids` of a group */

/** The space between a card and the border at scale 1. */
const MARGIN = 14;
const STEPS = 60;
const TEXT_SIZE = 12;

/** Positive if the way from `a` over `b` to `c` turns right.
 * @param {Point} a @param {Point} b @param {Point} c */
const turn = (a, b, c) => (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);

/** Andrew's monotone chain. @param {Point[]} points @returns {Point[]} clockwise */
function convexHull(points) {
  const sorted = points.toSorted((a, b) => a.x - b.x || a.y - b.y);
  return [sorted, sorted.toReversed()].flatMap((all) => {
    /** @type {Point[]} */
    const chain = [];
    for (const point of all) {
      while (chain.length > 1 && turn(chain[chain.length - 2], chain[chain.length - 1], point) <= 0)
        chain.pop();
      chain.push(point);
    }
    return chain.slice(0, -1);
  });
}

/** @param {Point[]} polygon convex and clockwise @param {Point} point */
const isInside = (polygon, point) =>
  polygon.every((corner, i) => turn(corner, polygon[(i + 1) % polygon.length], point) >= 0);

/** Points on the rounded corners of a larger box. @param {Box} box @param {number} margin */
const cornersOf = ({ x, y, width, height }, margin) =>
  Array.from({ length: 20 }, (_, i) => {
    const angle = ((i + 0.5) * Math.PI) / 10;
    const [dx, dy] = [Math.cos(angle), Math.sin(angle)];
    return {
      x: x + (dx > 0 ? width - 8 : 8) + (margin + 8) * dx,
      y: y + (dy > 0 ? height - 8 : 8) + (margin + 8) * dy,
    };
  });

/** @type {(layout: CardLayout) => Map<string, Border[]>} */
const bordersIn = memoizeWeak(() => new Map());

/** If one border would enclose cards of another group, each card gets its own.
 * @param {Scene} scene @param {CardLayout} layout @param {number} tick @returns {Border[]} */
export function bordersAt({ index }, layout, tick) {
  const groups = index.faults.groups(tick).slice(1);
  const round = (/** @type {number[]} */ ids) =>
    convexHull(ids.flatMap((id) => cornersOf(layout.boxes[id], MARGIN * layout.scale)));
  const key = groups.join(' ');
  const borders =
    bordersIn(layout).get(key) ??
    groups.flatMap((group) => {
      const polygon = round(group);
      const others = layout.boxes.filter((_, id) => !group.includes(id));
      return others.flatMap((box) => cornersOf(box, 0)).some((point) => isInside(polygon, point))
        ? group.map((id) => ({ group, ids: [id], polygon: round([id]) }))
        : [{ group, ids: group, polygon }];
    });
  bordersIn(layout).set(key, borders);
  return borders;
}

/**
 * A message that is sent over a cut link stops at the border, or else in the middle.
 * @param {Scene} scene @param {CardLayout} layout @param {number} id
 * @returns {number} the share of its route that it travels
 */
export function reachOf(scene, layout, id) {
  const { header, messages } = scene.trace;
  const [from, to, departed] = [messages.from[id], messages.to[id], messages.departed[id]];
  if (header.outcomes[messages.outcome[id]] !== 'lost') return 1;
  if (!scene.index.faults.isCut(departed, from, to)) return 1;
  const borders = bordersAt(scene, layout, departed);
  const border = [from, to]
    .map((end) => borders.find(({ ids }) => ids.includes(end)))
    .find(Boolean);
  if (!border || (border.group.includes(from) && border.group.includes(to))) return 0.5;
  const { at } = layout.route(from, to);
  const leaves = border.ids.includes(from);
  let step = 0;
  while (step < STEPS && isInside(border.polygon, at(step / STEPS)) === leaves) step++;
  return step / STEPS;
}

/** @param {Pen} pen @param {CardFrame} frame */
export function drawBorders(pen, frame) {
  for (const { ids, polygon } of bordersAt(frame, frame.layout, frame.t)) {
    pen.group({ data: { partition: ids.join(' ') } }, () => {
      for (const style of ['partition-area', 'partition']) {
        polygon.forEach(({ x, y }, i) => (i === 0 ? pen.move(x, y) : pen.line(x, y)));
        pen.close().paint(style);
      }
    });
  }
}

/** Each label lies on its border, on the side that faces the middle of the stage.
 * @param {Pen} pen @param {CardFrame} frame */
export function drawBorderLabels(pen, frame) {
  const { layout, names } = frame;
  const { nodes, card, scale, size } = layout;
  for (const { group, ids } of bordersAt(frame, layout, frame.t)) {
    const text = t(ids === group ? 'stage-group' : 'stage-group.named', {
      count: group.length,
      n: nodes.length,
      nodes: group.map((id) => nodeName(names, id)).join(', '),
    });
    const offCenter = (/** @type {Point} */ { y }) => Math.abs(y - size.height / 2);
    const { x, y } = ids
      .map((id) => nodes[id])
      .reduce((a, b) => (offCenter(b) < offCenter(a) ? b : a));
    const side = y < size.height / 2 ? 1 : -1;
    const half = textWidth(text, TEXT_SIZE * scale, 700) / 2 + 4;
    const center = {
      x: Math.max(half, Math.min(x, size.width - half)),
      y: y + side * (card.height / 2 + (MARGIN + 7) * scale),
    };
    roundedRect(pen, boxAround(center, half, 9.5 * scale)).paint('partition-label');
    pen.text(text, center.x, center.y + 4.2 * scale, 'card-fault', { size: TEXT_SIZE * scale });
  }
}
