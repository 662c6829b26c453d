// The route of a message between two nodes: straight, or bent around the city. It lies a little to
// the right, so that each direction has a lane.

import { clamp } from '../../trace/clamp.js';

/** @import { Ellipse, Pen, Point } from '../../draw/pen.js' */

/**
 * @typedef {Object} Route
 * @property {Point} from
 * @property {Point} bend  the control point
 * @property {Point} to
 * @property {(share: number) => Point & {angle: number}} at  the position at this share of its
 *   length
 */

const STEPS = 24;
const BOW = 0.035;

/**
 * @param {Point[]} nodes
 * @param {(from: Point, to: Point) => Route} create
 * @returns {(from: number, to: number) => Route} the same object for the same ids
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
 * Adds a short line across a route.
 * @param {Pen} pen
 * @param {Point & {angle: number}} at
 */
export function crossbar(pen, { x, y, angle }) {
  const [dx, dy] = [6.5 * Math.sin(angle), -6.5 * Math.cos(angle)];
  return pen.move(x + dx, y + dy).line(x - dx, y - dy);
}

/**
 * @param {Point} from
 * @param {Point} to
 * @param {Ellipse} city
 * @param {number} clearance  the distance from the center of a camp at which its routes begin
 * @param {Point} name  how far sideways or down a messenger must be to leave a camp's name free
 * @returns {Route}
 */
export function curvedRoute(from, to, city, clearance, name) {
  const bend = bendRound(from, to, city);
  const start = towards(from, bend, beginning(from, bend, clearance, name));
  const end = towards(to, bend, beginning(to, bend, clearance, name));
  return { from: start, bend, to: end, at: measure(start, bend, end) };
}

/** Flatter routes pass over a name. */
const FLAT = 0.15;

/**
 * A name stands under its camp: routes that leave downwards begin behind it.
 * @param {Point} camp
 * @param {Point} next
 * @param {number} clearance
 * @param {Point} name
 * @returns {number} the distance from the camp at which a route begins
 */
function beginning(camp, next, clearance, name) {
  const length = Math.hypot(next.x - camp.x, next.y - camp.y) || 1;
  const [across, down] = [Math.abs(next.x - camp.x) / length, (next.y - camp.y) / length];
  return down < FLAT ? clearance : Math.max(clearance, Math.min(name.x / across, name.y / down));
}

/**
 * A straight route between two nodes of a network, a little to the right. A route from a node to
 * itself is a small loop that points away from the center.
 * @param {Point} from
 * @param {Point} to
 * @param {number} r  of a node
 * @param {Point} center
 * @param {number} [offset] to the right, in px
 * @returns {Route}
 */
export function straightRoute(from, to, r, center, offset = Math.min(4, r / 3)) {
  const clearance = r + 6;
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  if (length === 0) return loop(from, center, clearance);
  const [x, y] = [(offset * (from.y - to.y)) / length, (offset * (to.x - from.x)) / length];
  const shifted = (/** @type {Point} */ point) => ({ x: point.x + x, y: point.y + y });
  const [start, end] = [
    shifted(towards(from, to, clearance)),
    shifted(towards(to, from, clearance)),
  ];
  const bend = { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 };
  const angle = Math.atan2(end.y - start.y, end.x - start.x);
  return {
    from: start,
    bend,
    to: end,
    at: (share) => {
      const part = clamp(share, 0, 1);
      return {
        x: start.x + part * (end.x - start.x),
        y: start.y + part * (end.y - start.y),
        angle,
      };
    },
  };
}

/**
 * @param {Point} node
 * @param {Point} center
 * @param {number} clearance
 * @returns {Route}
 */
function loop(node, center, clearance) {
  const away = Math.atan2(node.y - center.y, node.x - center.x);
  const pointAt = (/** @type {number} */ turn, /** @type {number} */ distance) => ({
    x: node.x + distance * Math.cos(away + turn),
    y: node.y + distance * Math.sin(away + turn),
  });
  const [start, bend, end] = [
    pointAt(-0.6, clearance),
    pointAt(0, 4 * clearance),
    pointAt(0.6, clearance),
  ];
  return { from: start, bend, to: end, at: measure(start, bend, end) };
}

/**
 * Treats the city as a unit circle and moves the nearest point of the straight route out to its
 * edge. A route through the center bends to the right.
 * @param {Point} from
 * @param {Point} to
 * @param {Ellipse} city
 * @returns {Point}
 */
function bendRound(from, to, city) {
  const [a, b] = [from, to].map(({ x, y }) => ({
    x: (x - city.x) / city.rx,
    y: (y - city.y) / city.ry,
  }));
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const length = Math.hypot(dx, dy) || 1;
  const share = Math.min(0.85, Math.max(0.15, -(a.x * dx + a.y * dy) / (length * length)));
  const right = { x: -dy / length, y: dx / length };
  const near = { x: a.x + share * dx, y: a.y + share * dy };
  const offset = near.x * right.x + near.y * right.y;
  const side = offset < -0.08 ? -1 : 1;
  const push = Math.max(0, 1 - side * offset) / (2 * share * (1 - share));
  const bow = BOW * Math.hypot(to.x - from.x, to.y - from.y);
  const center = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  const straight = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  return {
    x: center.x + side * right.x * push * city.rx - bow * ((to.y - from.y) / straight),
    y: center.y + side * right.y * push * city.ry + bow * ((to.x - from.x) / straight),
  };
}

/**
 * @param {Point} from
 * @param {Point} to
 * @param {number} distance
 * @returns {Point}
 */
function towards(from, to, distance) {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const share = Math.min(distance / length, 0.45);
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

/**
 * The parameter of a curve is not proportional to the length, so a table translates one into the
 * other.
 * @param {Point} from
 * @param {Point} bend
 * @param {Point} to
 * @returns {Route['at']}
 */
export function measure(from, bend, to) {
  /**
   * @param {number} u
   * @returns {Point}
   */
  const pointAt = (u) => ({
    x: (1 - u) * (1 - u) * from.x + 2 * u * (1 - u) * bend.x + u * u * to.x,
    y: (1 - u) * (1 - u) * from.y + 2 * u * (1 - u) * bend.y + u * u * to.y,
  });
  const lengths = new Float64Array(STEPS + 1);
  for (let i = 1, last = from; i <= STEPS; i++) {
    const next = pointAt(i / STEPS);
    lengths[i] = lengths[i - 1] + Math.hypot(next.x - last.x, next.y - last.y);
    last = next;
  }
  return (share) => {
    const part = clamp(share, 0, 1);
    const goal = part * lengths[STEPS];
    // One frame needs the positions of thousands of messengers, and this first guess is nearly
    // right for most.
    let i = Math.min(STEPS - 1, Math.floor(part * STEPS));
    while (i > 0 && lengths[i] >= goal) i--;
    while (i < STEPS - 1 && lengths[i + 1] < goal) i++;
    const u = (i + (goal - lengths[i]) / (lengths[i + 1] - lengths[i] || 1)) / STEPS;
    const v = 1 - u;
    return {
      x: v * v * from.x + 2 * u * v * bend.x + u * u * to.x,
      y: v * v * from.y + 2 * u * v * bend.y + u * u * to.y,
      angle: Math.atan2(
        v * (bend.y - from.y) + u * (to.y - bend.y),
        v * (bend.x - from.x) + u * (to.x - bend.x),
      ),
    };
  };
}
