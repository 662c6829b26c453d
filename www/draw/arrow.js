// Draws arrows. All pictures use `drawArrow`, so that their arrows look alike.

import { pairs, ticks } from 'd3-array';
import { clamp } from '../trace/clamp.js';
import { drawCross, addShape } from './glyphs.js';
import { angleBetween, pointAround, pointBetween } from './points.js';
import { deriveFillStyle, resolveStyle } from './styles.js';

/** @import { Pen, Point } from './pen.js' */
/** @import { Shape } from './values.js' */

/**
 * @typedef {{ from: Point, bend?: Point, to: Point }} Path a straight line, or a quadratic curve
 *   with the control point `bend`
 */

/**
 * The arrowhead: its base length in px, the extra length per px of line width, and its half angle
 * in radians.
 */
const ARROWHEAD = { length: 6, growth: 2, angle: 0.4 };

/**
 * Appends a line or curve to the pen's current path.
 * @param {Pen} pen
 * @param {Path} path
 */
export function addPath(pen, { from, bend, to }) {
  pen.move(from.x, from.y);
  return bend ? pen.bend(bend.x, bend.y, to.x, to.y) : pen.line(to.x, to.y);
}

/**
 * Draws a line or curve with a tip at its end.
 * @param {Pen} pen
 * @param {Path} path
 * @param {string} style the name of the line's style. The tip has the same colour
 * @param {object} [options]
 * @param {number} [options.width] the line width in px
 * @param {'head' | 'lost' | Shape | null} [options.tip] `lost` draws a red cross, and null draws no
 *   tip
 * @param {number} [options.r] the radius of a cross or a shape
 */
export function drawArrow(pen, path, style, { width, tip = 'head', r = 5 } = {}) {
  const { from, bend = from, to } = path;
  addPath(pen, path).paint(style, { width });
  if (tip === null) return;
  if (tip === 'lost') return pen.group(to, () => drawCross(pen, r, 'undelivered'));
  if (tip !== 'head') return addShape(pen, tip, to.x, to.y, r).paint(deriveFillStyle(style));
  const angle = angleBetween(bend, to);
  const lineWidth = width ?? resolveStyle(style).width ?? 1;
  const length = ARROWHEAD.length + ARROWHEAD.growth * lineWidth;
  // Move the tip forward, so that the head covers the line's round cap.
  const { x, y } = pointAround(to, angle, lineWidth);
  pen.move(x, y);
  for (const side of [angle + ARROWHEAD.angle, angle - ARROWHEAD.angle])
    pen.line(x - length * Math.cos(side), y - length * Math.sin(side));
  pen.close().paint(deriveFillStyle(style));
}

/**
 * The distance from a point to a line segment.
 * @param {Path} path must be straight
 * @param {Point} point
 * @returns {number} in px
 */
export function distanceToSegment({ from, to }, point) {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const x = point.x - from.x;
  const y = point.y - from.y;
  const fraction = clamp((x * dx + y * dy) / (dx * dx + dy * dy || 1), 0, 1);
  return Math.hypot(x - fraction * dx, y - fraction * dy);
}

/**
 * Returns the first part of a line or curve, computed with De Casteljau's algorithm.
 * @param {Path} path
 * @param {number} fraction where to cut the curve, from 0 (its start) to 1 (its end)
 * @returns {Path}
 */
export function pathPrefix({ from, to, bend = pointBetween(from, to, 0.5) }, fraction) {
  const firstBend = pointBetween(from, bend, fraction);
  return {
    from,
    bend: firstBend,
    to: pointBetween(firstBend, pointBetween(bend, to, fraction), fraction),
  };
}

/**
 * The distance from a line or curve to the nearest of some points, in px. A curve is approximated
 * by ten lines.
 * @param {Path} path
 * @param {Point[]} points
 */
export function distanceToPath(path, points) {
  const polylinePoints = ticks(0, 1, path.bend ? 10 : 1).map(
    (fraction) => pathPrefix(path, fraction).to,
  );
  let minDistance = Infinity;
  for (const [from, to] of pairs(polylinePoints))
    for (const point of points)
      minDistance = Math.min(minDistance, distanceToSegment({ from, to }, point));
  return minDistance;
}
