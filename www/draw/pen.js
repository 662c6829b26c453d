// Defines `Pen`, the drawing interface that all pictures use. A pen collects a path and paints it
// in a named style. canvas.js and svg.js implement the interface, so the same drawing code works
// for both.

import { memoize } from '../trace/memoize.js';

/**
 * @typedef {Object} GroupOptions
 * @property {number} [x]
 * @property {number} [y]
 * @property {number} [scale]
 * @property {boolean} [flip] true mirrors the group's content from left to right
 * @property {number} [opacity]
 * @property {Record<string, string | number>} [data] `data-*` attributes that identify what the
 *   group shows, such as a node
 */
/**
 * @typedef {Object} StyleOverrides overrides of a style for one call
 * @property {number} [size]   the size of text, instead of the style's
 * @property {number} [width]  the width of the stroke, instead of the style's
 * @property {string} [fill]   the colour token of text, instead of the style's
 */
/** @typedef {{x: number, y: number}} Point */
/** @typedef {{width: number, height: number}} Size */
/** @typedef {Point & Size} Box */
/** @typedef {Point & {rx: number, ry: number}} Ellipse */
/**
 * @typedef {Object} Pen
 * @property {(x: number, y: number) => Pen} move
 * @property {(x: number, y: number) => Pen} line
 * @property {(x1: number, y1: number, x2: number, y2: number, x: number, y: number) => Pen} curve
 * @property {(x1: number, y1: number, x: number, y: number) => Pen} bend a quadratic curve, with
 *   one control point
 * @property {(x: number, y: number, rx: number, ry?: number) => Pen} ellipse
 * @property {(x: number, y: number, width: number, height: number) => Pen} rect
 * @property {() => Pen} close closes the path with a line to its start
 * @property {(outline: string) => Pen} shape  adds a path of absolute M, L, C, Q and Z commands
 * @property {(style: string, ink?: StyleOverrides) => void} paint  paints the path and starts a new
 *   one
 * @property {(text: string, x: number, y: number, style: string, ink?: StyleOverrides) => void}
 *   text
 * @property {(options: GroupOptions, body: (pen: Pen) => void) => void} group
 * @property {(key: string, box: Box, body: (pen: Pen) => void) => void} cached draws a part that
 *   lies inside `box`. The same key must always give the same picture, because the pen may cache it
 *   as a bitmap
 */

/** Character widths in the font Inter, as fractions of the font size, slightly overestimated. */
const CHARACTER_WIDTHS = { narrow: 0.33, usual: 0.61, capital: 0.71, wide: 0.98 };
/** The width of bold text, relative to regular text. */
const BOLD_WIDTH_FACTOR = 1.07;

/** The width of a character, as a fraction of the font size. */
const characterWidth = memoize((/** @type {string} */ character) => {
  if (/[\sfijlrtI.,:;!'’·()[\]]/.test(character)) return CHARACTER_WIDTHS.narrow;
  if (/[mwMW%…\u2e80-\u{10ffff}]/u.test(character)) return CHARACTER_WIDTHS.wide;
  return /\p{Lu}/u.test(character) ? CHARACTER_WIDTHS.capital : CHARACTER_WIDTHS.usual;
});

/**
 * Estimates the width of a text in px. It does not measure the font, so that layouts are the same
 * on every machine, and before and after the web font has loaded.
 * @param {string} text
 * @param {number} size
 * @param {number} [weight]
 * @returns {number}
 */
export function estimateTextWidth(text, size, weight = 400) {
  let width = 0;
  for (const character of text) width += characterWidth(character);
  return width * size * (weight > 500 ? BOLD_WIDTH_FACTOR : 1);
}
