// The drawing interface of all pictures. A pen collects a path and paints it in a named style.
// canvas.js and svg.js implement it, and a drawing does not know which of them it uses.

/**
 * @typedef {Object} GroupOptions
 * @property {number} [x]
 * @property {number} [y]
 * @property {number} [scale]
 * @property {boolean} [flip]     mirrored left to right
 * @property {number} [opacity]
 * @property {Record<string, string | number>} [data]  data attributes that say what this part shows
 */
/**
 * @typedef {Object} Ink
 * @property {number} [size]   the size of text, instead of the style's
 * @property {number} [width]  the width of the stroke, instead of the style's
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
 * @property {(x1: number, y1: number, x: number, y: number) => Pen} bend  one control point
 * @property {(x: number, y: number, rx: number, ry?: number) => Pen} ellipse
 * @property {(x: number, y: number, width: number, height: number) => Pen} rect
 * @property {() => Pen} close  with a line to the start
 * @property {(outline: string) => Pen} shape  adds a path of absolute M, L, C, Q and Z commands
 * @property {(style: string, ink?: Ink) => void} paint  paints the path and starts a new one
 * @property {(text: string, x: number, y: number, style: string, ink?: Ink) => void} text
 * @property {(options: GroupOptions, body: () => void) => void} group
 * @property {(key: string, box: Box, body: (pen: Pen) => void) => void} cached  draws a part inside
 *   the box; it always looks the same for the same key, so a pen may keep its bitmap
 */

/** The width of an average character as a share of the font size, chosen a little too wide. */
const WIDE = 0.56;

/**
 * Estimates the width of a text. It does not measure the font, so that a layout is the same
 * everywhere.
 * @param {string} text
 * @param {number} size
 * @param {number} [weight]
 * @returns {number}
 */
export function textWidth(text, size, weight = 400) {
  return [...text].length * size * (weight > 500 ? WIDE * 1.12 : WIDE);
}
