// Draws a vote as a coloured disc with its letter, or as its shape if a letter does not fit.

import { drawValueSymbol } from '../../../draw/glyphs.js';
import { FONT_SIZE_MIN } from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';

/** @import { Pen } from '../../../draw/pen.js' */

/**
 * Draws a vote as a disc of radius `r`, centred at (x, y).
 * @param {Pen} pen
 * @param {string} value
 * @param {number} x
 * @param {number} y
 * @param {number} r
 * @param {boolean} [isFlawed] adds a red ring, for a vote that is false, late or outdated
 */
export function drawVote(pen, value, x, y, r, isFlawed) {
  const size = Math.max(FONT_SIZE_MIN, 1.2 * r);
  if (isFlawed) pen.ellipse(x, y, r + 2).paint('flag-lie');
  if (2 * r <= size) return drawValueSymbol(pen, value, x, y, r);
  pen.ellipse(x, y, r).paint(`decided.${value}`);
  pen.text(valueStyle(value).letter, x, y + 0.35 * size, 'disc-letter', { size });
}
