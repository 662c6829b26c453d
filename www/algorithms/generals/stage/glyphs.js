// Draws the figures on the generals' stage: general, tents, banner, messenger and city. Each is
// drawn at scale 1 with its base at the origin, and the caller moves it into position with
// `pen.group`.

import { drawPerson, FACE_HEIGHT } from '../../../draw/cast.js';
import { drawFlag, FLAG_LEGIBLE_SCALE, flagExtension } from '../../../draw/glyphs.js';
import { RED } from '../../../draw/styles.js';

/** @import { Box, Pen } from '../../../draw/pen.js' */

/** The SVG paths of a tent: its outline, its shaded half and its opening. */
const TENT = 'M -25 0 Q -8 -14 0 -42 Q 8 -14 25 0 Z';
const TENT_SHADE = 'M 0 -42 Q 8 -14 25 0 L 9 0 Q 6 -22 0 -42 Z';
const TENT_OPENING = 'M -6.5 0 Q -1.5 -10 0 -24 Q 1.5 -10 6.5 0 Z';
const HORSE =
  'M -21 -27 C -16 -32 -8 -31 -1 -29.5 C 6 -29 11 -32 15 -36 C 19 -41 23 -46 29 -48.5 ' +
  'L 30 -53 L 33 -48.5 C 36 -46 39 -42 42 -38.5 C 43 -36.5 42 -34 39.5 -34 C 36.5 -34 34 -36.5 ' +
  '31.5 -37.5 C 29 -36 27.5 -32 26.5 -28 C 26 -25 25 -23 24 -21 C 29 -21.5 35 -19.5 38 -15.5 ' +
  'L 43.5 -14.5 L 45 -10.5 L 40 -11 L 35 -12.5 C 31 -15.5 26 -16 21 -15.5 L 27 -9 L 24.5 -1 ' +
  'L 20.5 0 L 21.5 -8 L 13.5 -14 C 6 -12.5 -3 -12.5 -9 -15 C -11 -11 -16 -9 -20 -8 L -26.5 0 ' +
  'L -30.5 0 L -26 -9.5 C -22.5 -12 -21 -14 -20.5 -17 C -23 -14.5 -27 -13.5 -31 -13 L -39 -6.5 ' +
  'L -42.5 -8 L -35 -16.5 C -30 -18 -26.5 -20 -25 -24 C -31 -27 -36 -24 -42 -17 ' +
  'C -41 -26 -33 -33 -21 -27 Z';
const HORSEMAN =
  'M -6 -28 C -8 -36 -6 -44 -1 -49 C 3 -51 7 -49 8 -45 L 14 -38 L 13 -35.5 L 6 -40 ' +
  'C 6 -35 7 -31 9 -27 L 7 -17 L 3.5 -17 L 3 -26 Z ' +
  'M -3 -47 C -10 -44 -15 -38 -22 -37 C -17 -34 -10 -33 -5 -36 Z';

/** The bounding box of a horse with its rider. */
export const HORSE_BOX = { x: -46, y: -62, width: 94, height: 66 };
/** A general stands at this place of its camp, and is this much smaller than a person of the cast. */
const GENERAL = { x: -30, y: 7, scale: 0.75 };
/** The centre of the general's face, relative to its camp. */
export const FACE = { x: GENERAL.x, y: GENERAL.y - FACE_HEIGHT * GENERAL.scale };
/** Below this scale, a camp is drawn without its general, and a crown or a mask shows the role. */
export const GENERAL_SCALE_MIN = 0.5;
/** Below this scale, `drawFlag` leaves out the letter, and lets the flag shrink with its camp. */
const LETTERED_FLAG_SCALE_MIN = 0.4;

/**
 * Draws a general in front of its tent.
 * @param {Pen} pen
 * @param {{ id: number, isCommander: boolean, isTraitor: boolean, isCrashed?: boolean }} general
 */
export function drawGeneral(pen, { id, isCommander, isTraitor, isCrashed }) {
  const role = isCommander ? 'commander' : 'general';
  pen.group(GENERAL, () =>
    drawPerson(pen, { id, role, coat: isTraitor ? RED : 'u', isMasked: isTraitor, isCrashed }),
  );
}

/**
 * Draws a camp's tents: three, or only one.
 * @param {Pen} pen
 * @param {'tents' | 'tent'} form
 */
export function drawTents(pen, form) {
  pen.ellipse(0, 3, form === 'tents' ? 50 : 30, 9).paint('ground');
  if (form === 'tents') {
    pen.group({ x: -26, y: 1, scale: 0.66 }, drawTent);
    pen.group({ x: 26, y: 1, scale: 0.66, flip: true }, drawTent);
  }
  pen.group({ y: 4 }, drawTent);
}

/** @param {Pen} pen */
function drawTent(pen) {
  pen.move(-25, 0).line(-31, 2).move(25, 0).line(31, 2).paint('rope');
  pen.shape(TENT).paint('canvas');
  pen.shape(TENT_SHADE).paint('ground');
  pen.shape(TENT).paint('ink-line');
  pen.shape(TENT_OPENING).paint('opening');
  pen.move(0, -42).line(-2, -47).move(0, -42).line(2, -47).paint('rope');
}

/**
 * Draws a camp's flagpole. The flag is furled if there is no value.
 * @param {Pen} pen
 * @param {string | null} value the value that the flag shows, if there is one
 * @param {number} scale the pen's current scale
 */
export function drawBanner(pen, value, scale) {
  pen.move(0, -38).line(0, -82).paint('pole');
  if (value !== null) pen.group({ x: 0.8, y: -82 }, () => drawFlag(pen, value, scale));
  else pen.shape('M 0 -82 Q 4 -76 2 -70 Q 0 -66 1 -62').paint('furled');
}

/**
 * Returns the room for a camp's flag, if the names of the values make it longer than usual. Otherwise
 * the flag stays above the tents, and this box has no width.
 * @param {string[]} values all that the flag may show
 * @param {number} scale of the camp
 * @returns {Box} in px, relative to the foot of the camp
 */
export function longFlagBox(values, scale) {
  const extension = Math.max(...values.map(flagExtension));
  const flagScale = scale < LETTERED_FLAG_SCALE_MIN ? scale : Math.max(scale, FLAG_LEGIBLE_SCALE);
  const width = extension > 0 ? (34 + extension) * flagScale : 0;
  return { x: 0, y: -82 * scale, width, height: 18 * flagScale };
}

/**
 * Draws a messenger riding to the right.
 * @param {Pen} pen
 * @param {string} style
 */
export function drawRider(pen, style) {
  pen.shape(HORSE).shape(HORSEMAN).ellipse(4, -54.5, 5.2).paint(style);
}

const DOME = 'M -15 -52 C -15 -74 -6 -76 0 -80 C 6 -76 15 -74 15 -52 Z';
const GATE = 'M -11 0 L -11 -13 C -11 -24 11 -24 11 -13 L 11 0 Z';

/**
 * Draws the walled city, with its gate at the origin.
 * @param {Pen} pen
 */
export function drawCity(pen) {
  pen.ellipse(0, 2, 104, 13).paint('ground');
  drawTower(pen, -34, -30, 22, 40);
  drawTower(pen, 34, -30, 22, 36);
  drawRoof(pen, -54, -30, 16, 22);
  drawRoof(pen, 55, -30, 15, 20);
  pen.rect(-16, -52, 32, 26).paint('wall');
  pen.shape(DOME).paint('wall');
  for (const x of [-9, 0, 9]) pen.move(x, -46).line(x, -36);
  pen.paint('hairline');
  pen.move(0, -80).line(0, -93).move(-4, -88.5).line(4, -88.5).paint('cross');
  pen.rect(-68, -30, 136, 30).paint('wall');
  drawBattlements(pen, -64, -30, 13, 10.6);
  drawTower(pen, -80, 0, 26, 52);
  drawTower(pen, 80, 0, 26, 52);
  pen.shape(GATE).paint('gate');
}

/**
 * @param {Pen} pen
 * @param {number} x
 * @param {number} foot
 * @param {number} width
 * @param {number} height
 */
function drawTower(pen, x, foot, width, height) {
  pen.rect(x - width / 2, foot - height, width, height).paint('wall');
  const teeth = 3;
  const step = width / (teeth - 0.5);
  drawBattlements(pen, x - width / 2, foot - height, teeth, step);
  pen
    .move(x, foot - height + 11)
    .line(x, foot - height + 19)
    .paint('hairline');
}

/**
 * @param {Pen} pen
 * @param {number} x
 * @param {number} y
 * @param {number} teeth
 * @param {number} step
 */
function drawBattlements(pen, x, y, teeth, step) {
  for (let i = 0; i < teeth; i++) pen.rect(x + i * step, y - 6, step / 2, 6);
  pen.paint('wall');
}

/**
 * @param {Pen} pen
 * @param {number} x
 * @param {number} foot
 * @param {number} width
 * @param {number} height
 */
function drawRoof(pen, x, foot, width, height) {
  const half = width / 2;
  const eaves = foot - height * 0.55;
  pen
    .rect(x - half, eaves, width, height * 0.55)
    .move(x - half - 3, eaves)
    .line(x, foot - height)
    .line(x + half + 3, eaves)
    .close()
    .paint('wall');
}
