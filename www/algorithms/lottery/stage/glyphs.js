// The small figures on the lottery's stage: die, wall, scissors and shop.

import { addRoundedRect } from '../../../draw/glyphs.js';
import { ORIGIN } from '../../../draw/points.js';
import { boxAround } from '../../../draw/text-layout.js';

/** @import { Pen } from '../../../draw/pen.js' */

/** The pips of each face of a die, as cells of a grid of three by three. */
const DIE_FACES = [[4], [0, 8], [0, 4, 8], [0, 2, 6, 8], [0, 2, 4, 6, 8], [0, 2, 3, 5, 6, 8]];
const STAR =
  'M 0 -8 L 2 -2.6 L 7.6 -2.4 L 3.2 1.1 L 4.7 6.6 L 0 3.4 L -4.7 6.6 L -3.2 1.1 L -7.6 -2.4 L -2 -2.6 Z';
/** The side of a die at scale 1, in px. */
export const DIE_SIDE = 20;

/**
 * Draws a die at the pen's origin.
 * @param {Pen} pen
 * @param {number | 'win'} face any non-negative integer selects one of the six faces; `win` draws a
 *   star
 */
export function drawDie(pen, face) {
  const shown = face === 'win' ? face : face % DIE_FACES.length;
  pen.cached(`die ${shown}`, boxAround(ORIGIN, DIE_SIDE / 2 + 1), (pen) => drawFace(pen, shown));
}

/**
 * @param {Pen} pen
 * @param {number | 'win'} face
 */
function drawFace(pen, face) {
  addRoundedRect(pen, boxAround(ORIGIN, DIE_SIDE / 2), 4).paint(
    face === 'win' ? 'die-won' : 'scroll',
  );
  if (face === 'win') return pen.shape(STAR).paint('surface');
  for (const cell of DIE_FACES[face])
    pen.ellipse(5 * (cell % 3) - 5, 5 * Math.floor(cell / 3) - 5, 1.7);
  pen.paint('gate');
}

/**
 * Fills a box with bricks.
 * @param {Pen} pen
 * @param {import('../../../draw/pen.js').Box} box
 */
export function drawWall(pen, { x, y, width, height }) {
  const rows = Math.round(height / 7);
  for (let row = 0; row < rows; row++) {
    const top = y + (row * height) / rows;
    const joint = (row % 2 === 0 ? 0.35 : 0.65) * width;
    pen.rect(x, top, joint, height / rows).rect(x + joint, top, width - joint, height / rows);
  }
  pen.paint('partition-wall');
}

/**
 * Draws scissors at the pen's origin.
 * @param {Pen} pen
 */
export function drawScissors(pen) {
  for (const side of [-1, 1])
    pen
      .ellipse(4 * side, 5, 2.5)
      .move(2.6 * side, 3)
      .line(-4 * side, -7.5);
  pen.paint('target');
}

/**
 * The merchant's shop.
 * @param {Pen} pen
 */
export function drawShop(pen) {
  pen.rect(-21, -30, 42, 30).paint('mark');
  pen.rect(-15, -19, 13, 10).paint('wall');
  pen.rect(5, -19, 10, 19).paint('gate');
  for (let i = 0; i < 5; i++) {
    const top = -20 + 8 * i;
    const low = -26 + 10.4 * i;
    const stripe = () =>
      pen
        .move(top, -46)
        .line(top + 8, -46)
        .line(low + 10.4, -30)
        .bend(low + 5.2, -21, low, -30)
        .close();
    stripe().paint(i % 2 === 0 ? 'awning-stripe' : 'surface');
    stripe().paint('awning');
  }
}
