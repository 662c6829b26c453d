// Lays out the execution graph. Four generals are drawn without a crossing, with the commander in
// the middle; others stand on a ring. There is one arrow for each pair and round.
// Labels cover no node and no other label.

import { textWidth } from '../../../draw/pen.js';
import { boxAround, overlap } from '../../../draw/text-layout.js';
import { groupBy } from '../../../trace/binary-search.js';
import { COMMANDER } from '../orders.js';

/** @import { Size } from '../../../draw/pen.js' */
/** @import { Box } from '../../../draw/text-layout.js' */
/** @import { Trace } from '../../../trace/decode.js' */

/** @typedef {{x: number, y: number}} Point */
/**
 * @typedef {Object} Arc
 * @property {number} from
 * @property {number} to
 * @property {number[]} messages  those of one round, by departure
 * @property {Point} start
 * @property {Point} bend
 * @property {Point} end
 */
/**
 * @typedef {Object} GraphLayout
 * @property {Size} size
 * @property {Point[]} nodes  by id
 * @property {number} radius  of a node
 * @property {Arc[]} arcs
 */

const FOOT = 40;

/**
 * @param {Trace} trace
 * @param {Size} size
 * @returns {GraphLayout}
 */
export function layOutGraph({ header, messages }, size) {
  const radius = Math.max(5, Math.min(19, (size.width / header.n) * 0.22 + 4));
  const nodes = layOutNodes(header.n, size, radius);
  const pairs = messagesByPair(messages, header.n);
  const arcs = [...pairs.values()].flatMap((groups) => {
    const [from, to] = [messages.from[groups[0][0]], messages.to[groups[0][0]]];
    const lanes = groups.length + (pairs.get(to * header.n + from)?.length ?? 0);
    const outward =
      header.n === 4 ? awayFrom(nodes[from], nodes[to], nodes[COMMANDER]) * (lanes / 2 - 0.5) : 0;
    return groups.map((group, lane) => ({
      from,
      to,
      messages: group,
      ...curve(nodes[from], nodes[to], { lane, lanes, outward }, radius),
    }));
  });
  return { size, nodes, radius, arcs };
}

/**
 * @param {Trace['messages']} messages
 * @param {number} n
 * @returns {Map<number, number[][]>}  by from * n + to, the messages of each round
 */
function messagesByPair({ from, to, round, departed, length }, n) {
  const ids = [...Array(length).keys()].sort((a, b) => departed[a] - departed[b]);
  const pairs = [...groupBy(ids, (id) => from[id] * n + to[id])];
  return new Map(pairs.map(([key, all]) => [key, [...groupBy(all, (id) => round[id]).values()]]));
}

/**
 * @param {number} n
 * @param {Size} size
 * @param {number} radius
 * @returns {Point[]}  by id
 */
function layOutNodes(n, { width, height }, radius) {
  const margin = radius + 26;
  if (n === 4) return triangle({ width, height }, margin);
  const middle = { x: width / 2, y: (height - FOOT) / 2 };
  const [rx, ry] = [middle.x - margin, middle.y - margin];
  return Array.from({ length: n }, (_, id) => {
    const angle = (id / n) * 2 * Math.PI;
    return { x: middle.x + rx * Math.sin(angle), y: middle.y - ry * Math.cos(angle) };
  });
}

/**
 * Places four generals so that no arrows cross: the commander is inside the triangle of the others.
 * @param {Size} size
 * @param {number} margin
 * @returns {Point[]}
 */
function triangle({ width, height }, margin) {
  const middle = width / 2;
  const deep = Math.min(height - FOOT - 2 * margin - 60, (middle - margin) * 2);
  const wide = Math.min(middle - margin, deep * 0.62);
  const corners = [
    { x: middle, y: margin },
    { x: middle + wide, y: margin + deep },
    { x: middle - wide, y: margin + deep },
  ];
  return [{ x: middle, y: margin + deep * 0.64 }, ...corners];
}

/**
 * Arrows between the same two nodes run side by side, each direction on its right.
 * @param {Point} from
 * @param {Point} to
 * @param {{lane: number, lanes: number, outward: number}} place  lanes of both directions; how far
 *   all of them are moved away from what is inside, in lanes to the right
 * @param {number} radius
 * @returns {{start: Point, bend: Point, end: Point}}
 */
function curve(from, to, { lane, lanes, outward }, radius) {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const [ux, uy] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const spread = Math.min(56, (length * 0.9) / lanes);
  const aside = lanes === 1 ? 0 : (lane + 0.5 + outward) * spread;
  const bend = {
    x: (from.x + to.x) / 2 - uy * aside,
    y: (from.y + to.y) / 2 + ux * aside,
  };
  return { start: edge(from, bend, radius + 3), bend, end: edge(to, bend, radius + 4) };
}

/**
 * @param {Point} from
 * @param {Point} to
 * @param {Point} inside
 * @returns {number}  1 if `inside` is to the left of the way, else -1
 */
function awayFrom(from, to, inside) {
  const turn = (to.x - from.x) * (inside.y - from.y) - (to.y - from.y) * (inside.x - from.x);
  return turn < 0 ? 1 : -1;
}

/**
 * @param {Point} node
 * @param {Point} towards
 * @param {number} distance
 * @returns {Point}
 */
function edge(node, towards, distance) {
  const length = Math.hypot(towards.x - node.x, towards.y - node.y) || 1;
  return {
    x: node.x + ((towards.x - node.x) * distance) / length,
    y: node.y + ((towards.y - node.y) * distance) / length,
  };
}

/**
 * @param {Pick<Arc, 'start' | 'bend' | 'end'>} arc
 * @param {number} u  0 at its start, 1 at its end
 * @returns {Point}
 */
function arcAt({ start, bend, end }, u) {
  const [a, b, c] = [(1 - u) * (1 - u), 2 * u * (1 - u), u * u];
  return { x: a * start.x + b * bend.x + c * end.x, y: a * start.y + b * bend.y + c * end.y };
}

export const LABEL_SIZE = 12;
const LABEL_OFFSETS = [0.5, 0.42, 0.58, 0.35, 0.65, 0.28, 0.72, 0.22, 0.78];

/**
 * @param {GraphLayout} layout
 * @param {Arc[]} arcs    that want a label, the most important first
 * @param {(arc: Arc) => string} textOf
 * @returns {Map<Arc, Box>}  an arrow without room for its label has none
 */
export function layOutLabels({ nodes, radius, size }, arcs, textOf) {
  const taken = nodes.map((node) => boxAround(node, radius));
  /** @type {Map<Arc, Box>} */
  const placed = new Map();
  for (const arc of arcs) {
    const width = textWidth(textOf(arc), LABEL_SIZE, 700) + 2;
    const boxes = LABEL_OFFSETS.map((u) => boxAround(arcAt(arc, u), width / 2, LABEL_SIZE / 2 + 1));
    const inside = boxes.filter(({ x }) => x >= 0 && x + width <= size.width);
    const box = inside.find((one) => !taken.some((other) => overlap(one, other)));
    if (!box) continue;
    taken.push(box);
    placed.set(arc, box);
  }
  return placed;
}
