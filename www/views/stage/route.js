// Computes the routes along which messages travel on the stage. A route is either straight, or
// curved around the city that the generals besiege. Routes keep slightly to the right, so that
// messages in opposite directions do not overlap.

import { angleBetween, distanceBetween, pointAround, pointBetween } from '../../draw/points.js';
import { clamp } from '../../trace/clamp.js';

/** @import { Ellipse, Pen, Point } from '../../draw/pen.js' */

/**
 * @typedef {Object} Route
 * @property {Point} from
 * @property {Point} bend  the control point
 * @property {Point} to
 * @property {(share: number) => Point & {angle: number}} at the position and direction at a
 *   fraction of the route's length
 */

const ARC_LENGTH_STEPS = 24;
/**
 * A curved route is cut off in steps of about `step` px. At most the fraction `cutMax` is cut off
 * its end, and at least the fraction `keptMin` remains.
 */
const ROUTE_TRIMMING = { step: 4, cutMax: 0.6, keptMin: 0.15 };

/**
 * Memoizes the routes between pairs of nodes.
 * @template {Point} Node
 * @param {Node[]} nodes
 * @param {(from: Node, to: Node) => Route} create
 * @returns {(from: number, to: number) => Route} a function that returns the route between two
 *   nodes, and creates each route only once
 */
export function cacheRoutes(nodes, create) {
  const routes = new Map();
  return (from, to) => {
    const key = from * nodes.length + to;
    let route = routes.get(key);
    if (!route) routes.set(key, (route = create(nodes[from], nodes[to])));
    return route;
  };
}

/**
 * Adds a short line across a route to the pen's path.
 * @param {Pen} pen
 * @param {Point & {angle: number}} at
 */
export function addCrossbar(pen, { x, y, angle }) {
  const dx = 6.5 * Math.sin(angle);
  const dy = -6.5 * Math.cos(angle);
  return pen.move(x + dx, y + dy).line(x - dx, y - dy);
}

/**
 * Returns the route between two generals' camps, curved around the city. Both ends are trimmed so
 * that the route starts and ends just outside the camps.
 * @param {{ at: Point, covers: (point: Point) => boolean }} sender `at` is the middle of the camp,
 *   and `covers` tests whether a point is too close to the camp
 * @param {typeof sender} receiver
 * @param {Ellipse} city
 * @param {number} offset how far to shift the route to the right, in px
 * @returns {Route}
 */
export function curvedRoute(sender, receiver, city, offset) {
  const from = sender.at;
  const to = receiver.at;
  const right = angleBetween(from, to) + Math.PI / 2;
  const start = pointAround(from, right, offset);
  const end = pointAround(to, right, offset);
  const bend = pointAround(bendAroundCity(from, to, city), right, 2 * offset);
  /**
   * The control point of the part of the curve between two parameters. If they are equal, it is a
   * point of the curve.
   * @param {number} u
   */
  const blossom = (u, v = u) =>
    pointBetween(pointBetween(start, bend, u), pointBetween(bend, end, u), v);
  const step = ROUTE_TRIMMING.step / (distanceBetween(from, to) || 1);
  let last = 1;
  while (last - step > 1 - ROUTE_TRIMMING.cutMax && receiver.covers(blossom(last))) last -= step;
  let first = 0;
  while (first + step < last - ROUTE_TRIMMING.keptMin && sender.covers(blossom(first)))
    first += step;
  return bentRoute(blossom(first), blossom(first, last), blossom(last));
}

/**
 * A route along a quadratic curve, on which messages move at constant speed.
 * @param {Point} from
 * @param {Point} bend the control point
 * @param {Point} to
 * @returns {Route}
 */
export function bentRoute(from, bend, to) {
  /** @param {number} u the parameter of the Bézier curve */
  function pointAt(u) {
    // De Casteljau's construction: the curve touches the line between these two points.
    const before = pointBetween(from, bend, u);
    const after = pointBetween(bend, to, u);
    const { x, y } = pointBetween(before, after, u);
    return { x, y, angle: angleBetween(before, after) };
  }
  const parameterAt = parameterizeByArcLength(pointAt, ARC_LENGTH_STEPS);
  return { from, bend, to, at: (fraction) => pointAt(parameterAt(clamp(fraction, 0, 1))) };
}

/**
 * Returns a straight route between two nodes of a network, shifted slightly to the right. A route
 * from a node to itself is a small loop that points away from `center`.
 * @param {Point} from
 * @param {Point} to
 * @param {number} r the radius of a node
 * @param {Point} center
 * @param {number} [offset] how far to shift the route to the right, in px
 * @returns {Route}
 */
export function straightRoute(from, to, r, center, offset = Math.min(4, r / 3)) {
  const clearance = r + 6;
  if (distanceBetween(from, to) === 0) return selfLoopRoute(from, center, clearance);
  const angle = angleBetween(from, to);
  const right = angle + Math.PI / 2;
  const start = pointAround(pointTowards(from, to, clearance), right, offset);
  const end = pointAround(pointTowards(to, from, clearance), right, offset);
  const bend = pointBetween(start, end, 0.5);
  return {
    from: start,
    bend,
    to: end,
    at: (fraction) => {
      const { x, y } = pointBetween(start, end, clamp(fraction, 0, 1));
      return { x, y, angle };
    },
  };
}

/**
 * @param {Point} node
 * @param {Point} center
 * @param {number} clearance
 * @returns {Route}
 */
function selfLoopRoute(node, center, clearance) {
  const outwardAngle = angleBetween(center, node);
  const start = pointAround(node, outwardAngle - 0.6, clearance);
  const bend = pointAround(node, outwardAngle, 4 * clearance);
  const end = pointAround(node, outwardAngle + 0.6, clearance);
  return bentRoute(start, bend, end);
}

/**
 * The control point that bends a route around the city. It treats the city as a unit circle, and
 * pushes the nearest point of the straight line out to its edge. A route through the centre bends
 * to the right.
 * @param {Point} from
 * @param {Point} to
 * @param {Ellipse} city
 * @returns {Point}
 */
function bendAroundCity(from, to, city) {
  const [a, b] = [from, to].map(({ x, y }) => ({
    x: (x - city.x) / city.rx,
    y: (y - city.y) / city.ry,
  }));
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const length = Math.hypot(dx, dy) || 1;
  const fraction = clamp(-(a.x * dx + a.y * dy) / (length * length), 0.15, 0.85);
  const right = { x: -dy / length, y: dx / length };
  const nearestPoint = pointBetween(a, b, fraction);
  const offset = nearestPoint.x * right.x + nearestPoint.y * right.y;
  const side = offset < -0.08 ? -1 : 1;
  const push = Math.max(0, 1 - side * offset) / (2 * fraction * (1 - fraction));
  const center = pointBetween(from, to, 0.5);
  return {
    x: center.x + side * right.x * push * city.rx,
    y: center.y + side * right.y * push * city.ry,
  };
}

/**
 * Returns the point that lies `distance` away from `from` in the direction of `to`. The distance is
 * capped so that the point stays short of the midpoint.
 * @param {Point} from
 * @param {Point} to
 * @param {number} distance
 * @returns {Point}
 */
export function pointTowards(from, to, distance) {
  const length = distanceBetween(from, to) || 1;
  const fraction = Math.min(distance / length, 0.45);
  return pointBetween(from, to, fraction);
}

/**
 * Builds a function that converts a fraction of a curve's length into the curve's parameter. The
 * two are not proportional, so equal steps of the parameter would give unequal distances.
 * @param {(u: number) => Point} pointAt the curve, for a parameter from 0 to 1
 * @param {number} steps the size of the lookup table
 * @returns {(share: number) => number}
 */
export function parameterizeByArcLength(pointAt, steps) {
  const lengths = new Float64Array(steps + 1);
  for (let i = 1, last = pointAt(0); i <= steps; i++) {
    const next = pointAt(i / steps);
    lengths[i] = lengths[i - 1] + distanceBetween(last, next);
    last = next;
  }
  return (fraction) => {
    const targetLength = fraction * lengths[steps];
    // Start from a guess that is usually close, because a frame may need thousands of positions.
    let i = Math.min(steps - 1, Math.floor(fraction * steps));
    while (i > 0 && lengths[i] >= targetLength) i--;
    while (i < steps - 1 && lengths[i + 1] < targetLength) i++;
    return (i + (targetLength - lengths[i]) / (lengths[i + 1] - lengths[i] || 1)) / steps;
  };
}
