// Draws a partition as a border round each group of cards but the largest, and finds where a
// message meets such a border.

import { roundedRect } from '../../../draw/figures.js';
import { textWidth } from '../../../draw/pen.js';
import { boxAround, coveredBy, overlap } from '../../../draw/text-layout.js';
import { t } from '../../../i18n/index.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { nodeName } from '../../../ui/names.js';
import { legendHeight } from '../../../views/stage/legend.js';
import { withTags } from './layout.js';

/** @import { Box, Pen, Point, Size } from '../../../draw/pen.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */
/** @import { CardFrame, CardLayout } from './layout.js' */

/**
 * The border round `ids` of a group is the outline of some convex polygons.
 * @typedef {{group: number[], ids: number[], polygons: Point[][], label?: Box}} Border
 */

/** The space between a card and the border at scale 1. */
const MARGIN = 14;
/** Half the width of a band that joins two cards, at scale 1. */
const BAND = 34;
const STEPS = 60;
const TEXT_SIZE = 12;
/** The radius of the mark of a lost message. */
export const LOSS = 7.5;

/**
 * Positive if the way from `a` over `b` to `c` turns right.
 * @param {Point} a
 * @param {Point} b
 * @param {Point} c
 */
const turn = (a, b, c) => (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);

/**
 * Andrew's monotone chain.
 * @param {Point[]} points
 * @returns {Point[]} clockwise
 */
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

/**
 * @param {Point[][]} polygons convex and clockwise
 * @param {Point} point
 */
const isInside = (polygons, point) =>
  polygons.some((all) => all.every((one, i) => turn(one, all[(i + 1) % all.length], point) >= 0));

/**
 * @param {Point[]} polygon
 * @returns {Point[]} its corners, and points on its edges
 */
const pointsOn = (polygon) =>
  polygon.flatMap((a, i) => {
    const b = polygon[(i + 1) % polygon.length];
    const count = Math.ceil(Math.hypot(b.x - a.x, b.y - a.y) / 10);
    return Array.from({ length: count }, (_, k) => ({
      x: a.x + ((b.x - a.x) * k) / count,
      y: a.y + ((b.y - a.y) * k) / count,
    }));
  });

/**
 * Points on the rounded corners of a larger box.
 * @param {Box} box
 * @param {number} margin
 */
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

/**
 * The border of a group is its convex hull. If that would touch another card, bands join the cards
 * of the group. If these would too, each card gets its own border.
 * @param {number[]} group
 * @param {CardLayout} layout
 * @returns {Border[]}
 */
function bordersOf(group, { boxes, nodes, scale }) {
  const round = (/** @type {number[]} */ ids) =>
    convexHull(ids.flatMap((id) => cornersOf(boxes[id], MARGIN * scale)));
  const band = (/** @type {number[]} */ ids) =>
    convexHull(ids.flatMap((id) => cornersOf(boxAround(nodes[id], 8), BAND * scale - 8)));
  const others = boxes
    .filter((_, id) => !group.includes(id))
    .flatMap((box) => pointsOn(cornersOf(box, 0)));
  const isFree = (/** @type {Point[]} */ polygon) =>
    !others.some((point) => isInside([polygon], point));
  if (isFree(round(group))) return [{ group, ids: group, polygons: [round(group)] }];
  const own = group.map((id) => ({ group, ids: [id], polygons: [round([id])] }));
  const pairs = group.map((id, i) => [id, group[(i + 1) % group.length]]);
  const bands = (group.length > 2 ? pairs : [group]).map(band).filter(isFree);
  if (bands.length < group.length - 1) return own;
  return [{ group, ids: group, polygons: [...own.map(({ polygons }) => polygons[0]), ...bands] }];
}

/**
 * @param {Scene} scene
 * @param {CardLayout} layout
 * @param {number} tick
 * @returns {Border[]}
 */
function bordersAt({ index }, layout, tick) {
  const groups = index.faults.groups(tick).slice(1);
  const key = groups.join(' ');
  const borders = bordersIn(layout).get(key) ?? groups.flatMap((one) => bordersOf(one, layout));
  bordersIn(layout).set(key, borders);
  return borders;
}

/**
 * A message that is sent over a cut link stops at the border, or else in the middle.
 * @param {Scene} scene
 * @param {CardLayout} layout
 * @param {number} id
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
  // The mark of the loss keeps clear of the tags of the card.
  const card = withTags(layout)[leaves ? from : to];
  const isWithin = (/** @type {Point} */ point) =>
    isInside(border.polygons, point) || overlap(card, boxAround(point, LOSS - 2));
  let step = 0;
  while (step < STEPS - 1 && isWithin(at(step / STEPS)) === leaves) step++;
  return step / STEPS;
}

/**
 * The background covers the inner half of the lines, and all lines inside the border.
 * @param {Pen} pen
 * @param {CardFrame} frame
 */
export function drawBorders(pen, frame) {
  for (const { ids, polygons } of bordersAt(frame, frame.layout, frame.now)) {
    pen.group({ data: { partition: ids.join(' ') } }, () => {
      for (const style of ['partition', 'partition-ground', 'partition-area']) {
        for (const polygon of polygons) {
          polygon.forEach(({ x, y }, i) => (i === 0 ? pen.move(x, y) : pen.line(x, y)));
          pen.close();
        }
        pen.paint(style);
      }
    });
  }
}

/**
 * The position on a border that covers the least of the cards, and then of the routes.
 * @param {Border} border
 * @param {Size} label
 * @param {CardLayout} layout
 * @param {Box[]} taken
 */
function placeLabel({ polygons }, { width, height }, layout, taken) {
  const { size, nodes, boxes, route } = layout;
  const routes = [...nodes.keys()]
    .flatMap((a) => [...nodes.keys()].flatMap((b) => (a === b ? [] : route(a, b))))
    .flatMap(({ at }) => Array.from({ length: 9 }, (_, i) => boxAround(at(i / 8), 12)));
  const near = [...withTags(layout), ...boxes, ...taken];
  const bottom = size.height - legendHeight(layout.legend?.rows ?? 0) - height;
  const options = polygons
    .flatMap((one) => {
      const rest = polygons.filter((other) => other !== one);
      return pointsOn(one).filter((point) => !isInside(rest, point));
    })
    .flatMap((point) =>
      [0.5, 0.1, 0.9].flatMap((up) =>
        [0.5, 0.03, 0.97].map((left) => {
          const x = Math.max(1, Math.min(point.x - left * width, size.width - width - 1));
          const y = Math.max(1, Math.min(point.y - up * height, bottom));
          const box = { x, y, width, height };
          const offset = Math.hypot(x + width / 2 - point.x, y + height / 2 - point.y);
          const fromMiddle = Math.hypot(x + (width - size.width) / 2, y - size.height / 2);
          return { box, cost: 10 * coveredBy(box, near) + offset + fromMiddle / 20 };
        }),
      ),
    );
  let best = { box: options[0].box, cost: Infinity };
  for (const { box, cost } of options) {
    // Routes are many, so they are looked at only where they can matter.
    const total = cost < best.cost ? cost + coveredBy(box, routes) : Infinity;
    if (total < best.cost) best = { box, cost: total };
  }
  return best.box;
}

/**
 * @param {Scene} scene
 * @param {CardLayout} layout
 * @returns {{text: string, box: Box}[]}
 */
export function borderLabels(scene, layout) {
  const { nodes, scale } = layout;
  return bordersAt(scene, layout, scene.now).map((border, _, all) => {
    const { group, ids } = border;
    const text = t(ids === group ? 'stage-group' : 'stage-group.named', {
      count: group.length,
      n: nodes.length,
      nodes: group.map((id) => nodeName(scene.names, id)).join(', '),
    });
    const size = { width: textWidth(text, TEXT_SIZE * scale, 700) + 8, height: 19 * scale };
    const taken = all.flatMap(({ label }) => label ?? []);
    return { text, box: (border.label ??= placeLabel(border, size, layout, taken)) };
  });
}

/**
 * @param {Pen} pen
 * @param {CardFrame} frame
 */
export function drawBorderLabels(pen, frame) {
  const size = TEXT_SIZE * frame.layout.scale;
  for (const { text, box } of borderLabels(frame, frame.layout)) {
    roundedRect(pen, box).paint('partition-label');
    pen.text(text, box.x + box.width / 2, box.y + 1.14 * size, 'card-fault', { size });
  }
}
