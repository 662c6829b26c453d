// Draws the small symbols that several pictures share: the flag, the crown, the mask and the shapes
// of values. Each is drawn at the origin at scale 1; use `pen.group` to position it.

import { estimateTextWidth } from './pen.js';
import { FONT_SIZE_MIN } from './text-layout.js';
import { SHAPE_CORNERS, valueStyle } from './values.js';

/** @import { Box, Pen } from './pen.js' */
/** @import { ValueStyle } from './values.js' */

const CROWN_OUTLINE = 'M -9 0 L -11 -9 L -5 -4.5 L 0 -12 L 5 -4.5 L 11 -9 L 9 0 Z';
const MASK_OUTLINE = 'M -11 -7 Q 0 -11 11 -7 Q 12 4 5 9 Q 0 12 -5 9 Q -12 4 -11 -7 Z';
const MASK_EYES =
  'M -7.5 -2 Q -4.5 -5 -2 -1.5 Q -5 0 -7.5 -2 Z ' + 'M 7.5 -2 Q 4.5 -5 2 -1.5 Q 5 0 7.5 -2 Z';
const MASK_MOUTH = 'M -4.5 5.5 Q 0 2.5 4.5 5.5';

/** The minimum scale at which a flag has room for its letter. */
export const FLAG_LEGIBLE_SCALE = 0.72;
/**
 * Between this scale and `FLAG_LEGIBLE_SCALE`, a flag is enlarged so that its letter fits. Below
 * it, the flag has no letter.
 */
const FLAG_LETTERLESS_BELOW_SCALE = 0.4;

/**
 * How much longer than usual a flag must be for the name of its value, in px at scale 1.
 * @param {string} value
 */
export const flagExtension = (value) =>
  Math.max(
    0,
    estimateTextWidth(valueStyle(value).letter, FONT_SIZE_MIN / FLAG_LEGIBLE_SCALE, 700) - 18,
  );

/**
 * Draws the flag of a value. The flag is pointed for attack and notched for retreat.
 * @param {Pen} pen a pen whose origin is at the top of the flagpole
 * @param {string} value
 * @param {number} scale the pen's current scale
 */
export function drawFlag(pen, value, scale) {
  const { letter, shape } = valueStyle(value);
  const extra = flagExtension(value);
  const [edge, tip] = shape === 'up' ? [23, 33] : shape === 'down' ? [31, 25] : [28, 28];
  const outline = `M 0 0 L ${edge + extra} 0 L ${tip + extra} 9 L ${edge + extra} 18 L 0 18 Z`;
  if (scale < FLAG_LETTERLESS_BELOW_SCALE) return pen.shape(outline).paint(`flag.${value}`);
  const flagScale = Math.max(scale, FLAG_LEGIBLE_SCALE);
  const size = FONT_SIZE_MIN / Math.min(flagScale, 1);
  pen.group({ scale: flagScale / scale }, () => {
    pen.shape(outline).paint(`flag.${value}`);
    pen.text(letter, 12.5 + extra / 2, 9 + 0.36 * size, 'flag-text', { size });
  });
}

/**
 * Adds a rectangle with rounded corners to the pen's path. With the default radius, its ends are
 * semicircles.
 * @param {Pen} pen
 * @param {import('./pen.js').Box} box
 * @param {number} [r]
 */
export function addRoundedRect(pen, { x, y, width, height }, r = height / 2) {
  const right = x + width;
  const bottom = y + height;
  const controlOffset = 0.448 * r;
  return pen
    .move(x + r, y)
    .line(right - r, y)
    .curve(right - controlOffset, y, right, y + controlOffset, right, y + r)
    .line(right, bottom - r)
    .curve(right, bottom - controlOffset, right - controlOffset, bottom, right - r, bottom)
    .line(x + r, bottom)
    .curve(x + controlOffset, bottom, x, bottom - controlOffset, x, bottom - r)
    .line(x, y + r)
    .curve(x, y + controlOffset, x + controlOffset, y, x + r, y);
}

/**
 * Draws the commander's crown at the pen's origin.
 * @param {Pen} pen
 */
export function drawCrown(pen) {
  pen.shape(CROWN_OUTLINE).paint('crown');
}

/**
 * Draws the mask that marks a Byzantine node, at the pen's origin.
 * @param {Pen} pen
 */
export function drawMask(pen) {
  pen.shape(MASK_OUTLINE).paint('mask');
  pen.shape(MASK_EYES).paint('figure-ink');
  pen.shape(MASK_MOUTH).paint('mask-line');
}

/**
 * Adds the shape of a value to the pen's path, centred at (x, y) with radius `r`.
 * @param {Pen} pen
 * @param {ValueStyle['shape']} shape
 * @param {number} x
 * @param {number} y
 * @param {number} r
 */
export function addShape(pen, shape, x, y, r) {
  const corners = SHAPE_CORNERS[shape];
  pen.move(x + r * corners[0][0], y + r * corners[0][1]);
  for (let i = 1; i < corners.length; i++) pen.line(x + r * corners[i][0], y + r * corners[i][1]);
  return pen.close();
}

/**
 * Draws the shape that stands for a value, by default in the value's colour.
 * @param {Pen} pen
 * @param {string} value
 * @param {number} x
 * @param {number} y
 * @param {number} r half the width of the shape, in px
 */
export const drawValueSymbol = (pen, value, x, y, r, style = `dot.${value}`) =>
  addShape(pen, valueStyle(value).shape, x, y, r).paint(style);

/**
 * Draws a diagonal cross around the origin.
 * @param {Pen} pen
 * @param {number} r half its width, in px
 * @param {string} style
 * @param {import('./pen.js').StyleOverrides} [overrides]
 */
export const drawCross = (pen, r, style, overrides) =>
  pen.move(-r, -r).line(r, r).move(r, -r).line(-r, r).paint(style, overrides);

/**
 * Adds a box to the pen's path.
 * @param {Pen} pen
 * @param {Box} box
 */
export const addRect = (pen, { x, y, width, height }) => pen.rect(x, y, width, height);

/**
 * Draws a text so that its capital letters are centred vertically on a point.
 * @param {Pen} pen
 * @param {string} text
 * @param {import('./pen.js').Point} at
 * @param {string} style
 * @param {number} [size]
 */
export const drawCenteredText = (pen, text, { x, y }, style, size = FONT_SIZE_MIN) =>
  pen.text(text, x, y + 0.36 * size, style, { size });

/**
 * Adds a diagonal stroke through the origin to the pen's path. It marks an offline node.
 * @param {Pen} pen
 * @param {number} r half of its width, in px
 */
export const addSlash = (pen, r) => pen.move(-r, r).line(r, -r);
