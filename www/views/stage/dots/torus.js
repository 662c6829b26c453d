// Shows the links that join the opposite borders of a torus. Such a link leaves the grid at one
// border and comes back in at the other, because a straight line would cross a whole row.

import { pointBetween } from '../../../draw/points.js';
import { clamp } from '../../../trace/clamp.js';
import { nonClientCount } from '../../../trace/client-commands.js';
import { bentRoute } from '../route.js';
import { gridWidth } from './arrangements.js';

/** @import { Box, Point } from '../../../draw/pen.js' */
/** @import { Header } from '../../../pkg/types.js' */
/** @import { Route } from '../route.js' */

/** How far a link reaches beyond the border, as a fraction of the distance between neighbours. */
const OVERHANG = 0.7;

/**
 * Returns the `exitOf` function of a layout, or undefined unless the nodes are arranged as a torus.
 * @param {Header} header
 * @param {Point[]} nodes
 * @param {Box} area
 * @returns {import('../scene.js').NodeLayout['exitOf']}
 */
export function torusExits(header, nodes, area) {
  if (header.settings.graph !== 'torus' || header.settings.positions) return undefined;
  const n = nonClientCount(header);
  const width = gridWidth(header);
  const exits = new Map(nodes.map((node) => [node, new Map()]));
  /** @type {(first: number, last: number, step: number) => void} */
  function join(first, last, step) {
    exits.get(nodes[first])?.set(nodes[last], beyond(nodes[first + step], nodes[first], area));
    exits.get(nodes[last])?.set(nodes[first], beyond(nodes[last - step], nodes[last], area));
  }
  for (let first = 0; first < n; first += width) join(first, first + width - 1, 1);
  for (let first = 0; first < width; first++) join(first, n - width + first, width);
  return (from, to) => exits.get(from)?.get(to);
}

/**
 * Continues the line from an inner node to one on the border, within the area.
 * @type {(inner: Point, outer: Point, area: Box) => Point}
 */
function beyond(inner, outer, area) {
  const { x, y } = pointBetween(inner, outer, 1 + OVERHANG);
  return { x: clamp(x, area.x, area.x + area.width), y: clamp(y, area.y, area.y + area.height) };
}

/**
 * Returns the route of a message that leaves the grid at `exit` and comes back in at `entry`. Drawn
 * as a line, the route is only its last part.
 * @type {(start: Point, exit: Point, entry: Point, end: Point) => Route}
 */
export function routeAcrossBorder(start, exit, entry, end) {
  const leaving = bentRoute(start, pointBetween(start, exit, 0.5), exit);
  const entering = bentRoute(entry, pointBetween(entry, end, 0.5), end);
  return {
    ...entering,
    at: (share) => (share < 0.5 ? leaving.at(2 * share) : entering.at(2 * share - 1)),
  };
}
