// Draws a vote as a coloured disc with its letter.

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
  pen.ellipse(x, y, r).paint(`decided.${value}`);
  if (isFlawed) pen.ellipse(x, y, r + 3).paint('flag-lie');
  const size = Math.max(FONT_SIZE_MIN, 1.2 * r);
  if (2 * r > size) pen.text(valueStyle(value).letter, x, y + 0.35 * size, 'disc-letter', { size });
}
