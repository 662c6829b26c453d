// Helpers for 2D points.

/** @import { Point } from './pen.js' */

export const ORIGIN = { x: 0, y: 0 };

/**
 * @param {Point} from
 * @param {Point} to
 */
export const distanceBetween = (from, to) => Math.hypot(to.x - from.x, to.y - from.y);

/**
 * Interpolates linearly between two points.
 * @param {Point} from
 * @param {Point} to
 * @param {number} share 0 gives `from`, and 1 gives `to`
 * @returns {Point}
 */
export const pointBetween = (from, to, share) => ({
  x: from.x + share * (to.x - from.x),
  y: from.y + share * (to.y - from.y),
});
