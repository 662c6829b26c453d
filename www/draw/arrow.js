// The arrow of all pictures.

import { clamp } from '../trace/clamp.js';
import { cross, glyph } from './figures.js';
import { filledStyle, styleOf } from './styles.js';

/** @import { Pen, Point } from './pen.js' */
/** @import { Shape } from './values.js' */

/** @typedef {{ from: Point, bend?: Point, to: Point }} Path straight, or with one control point */

/** The length of a head in px, what each px of the line's width adds, and half of its angle. */
const HEAD = { length: 6, growth: 2, angle: 0.4 };

/**
 * Adds a path to that of the pen.
 * @param {Pen} pen
 * @param {Path} path
 */
export function along(pen, { from, bend, to }) {
  pen.move(from.x, from.y);
  return bend ? pen.bend(bend.x, bend.y, to.x, to.y) : pen.line(to.x, to.y);
}

/**
 * @param {Pen} pen
 * @param {Path} path
 * @param {string} style of the line. The tip has the same colour
 * @param {object} [options]
 * @param {number} [options.width] of the line
 * @param {'head' | 'lost' | Shape | null} [options.tip] a lost message ends in a red cross
 * @param {number} [options.r] the radius of a cross or a shape
 */
export function drawArrow(pen, path, style, { width, tip = 'head', r = 5 } = {}) {
  const { from, bend = from, to } = path;
  along(pen, path).paint(style, { width });
  if (tip === null) return;
  if (tip === 'lost') return pen.group(to, () => cross(pen, r).paint('undelivered'));
  if (tip !== 'head') return glyph(pen, tip, to.x, to.y, r).paint(filledStyle(style));
  const angle = Math.atan2(to.y - bend.y, to.x - bend.x);
  const lineWidth = width ?? styleOf(style).width ?? 1;
  const length = HEAD.length + HEAD.growth * lineWidth;
  // The head covers the round end of the line.
  const x = to.x + lineWidth * Math.cos(angle);
  const y = to.y + lineWidth * Math.sin(angle);
  pen.move(x, y);
  for (const side of [angle + HEAD.angle, angle - HEAD.angle])
    pen.line(x - length * Math.cos(side), y - length * Math.sin(side));
  pen.close().paint(filledStyle(style));
}

/**
 * @param {Path} path a straight one
 * @param {Point} point
 * @returns {number} in px
 */
export function distanceTo({ from, to }, point) {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const x = point.x - from.x;
  const y = point.y - from.y;
  const share = clamp((x * dx + y * dy) / (dx * dx + dy * dy || 1), 0, 1);
  return Math.hypot(x - share * dx, y - share * dy);
}
