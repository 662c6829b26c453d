// Provides helpers for 2D points.

import { min } from 'd3-array';

/** @import { Point } from './pen.js' */

export const ORIGIN = { x: 0, y: 0 };

/**
 * @param {Point} from
 * @param {Point} to
 */
export const distanceBetween = (from, to) => Math.hypot(to.x - from.x, to.y - from.y);

/**
 * The distance between the two closest points; infinite if there are fewer than two.
 * @param {Point[]} points
 */
export const minDistance = (points) =>
  min(points, (point, i) => min(points.slice(0, i), (other) => distanceBetween(point, other))) ??
  Infinity;

/**
 * Interpolates linearly between two points.
 * @param {Point} from
 * @param {Point} to
 * @param {number} fraction 0 gives `from`, and 1 gives `to`
 * @returns {Point}
 */
export const pointBetween = (from, to, fraction) => ({
  x: from.x + fraction * (to.x - from.x),
  y: from.y + fraction * (to.y - from.y),
});

/**
 * The point at an angle and a distance from a center. The angle 0 points to the right.
 * @param {Point} center
 * @param {number} angle
 * @param {number} distance
 * @returns {Point}
 */
export const pointAround = ({ x, y }, angle, distance) => ({
  x: x + distance * Math.cos(angle),
  y: y + distance * Math.sin(angle),
});

/**
 * The direction from one point to another, as an angle for `pointAround`.
 * @param {Point} from
 * @param {Point} to
 */
export const angleBetween = (from, to) => Math.atan2(to.y - from.y, to.x - from.x);

/**
 * Returns the point that lies `distance` to the right of the midpoint of a line, looking from
 * `from` towards `to`.
 * @param {Point} from
 * @param {Point} to
 * @param {number} distance negative for the left
 */
export const pointBeside = (from, to, distance) =>
  pointAround(pointBetween(from, to, 0.5), angleBetween(from, to) + Math.PI / 2, distance);

/**
 * Spreads `n` points evenly over the unit circle, clockwise from the top.
 * @param {number} n
 * @returns {Point[]}
 */
export const pointsOnUnitCircle = (n) =>
  Array.from({ length: n }, (_, i) => {
    const angle = (2 * Math.PI * i) / n;
    return { x: Math.sin(angle), y: -Math.cos(angle) };
  });
