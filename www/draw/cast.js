// Draws the people on the stage. Voters, miners, generals and the merchant are all assembled from
// the shapes in cast-shapes.js.

import { PARTS } from './cast-shapes.js';
import { drawCrown, drawMask } from './glyphs.js';
import { addStyles, RED } from './styles.js';

/** @import { Pen } from './pen.js' */

/**
 * @typedef {object} Person
 * @property {number} id the node, which selects one of three heads
 * @property {'voter' | 'miner' | 'general' | 'commander' | 'merchant'} role a voter and the merchant
 *   end at the hips
 * @property {string} coat the letter of the value whose colour it has, or `RED`
 * @property {string} [leftCoat] that of a voter's left half, if it differs
 * @property {'calm' | 'cheated'} [mood]
 * @property {boolean} [isMasked]
 * @property {boolean} [isCrashed] true for an empty outline
 */

/** The centre of the face is this far above the feet, at scale 1. */
export const FACE_HEIGHT = 88;
/** A box that contains any person, at scale 1. */
const PERSON_BOX = { x: -38, y: -110, width: 76, height: 112 };
const HEADS = /** @type {const} */ (['shortHair', 'longHair', 'beard']);

// The colours of faces and outlines are the same in both themes. Dark hair and boots get a rim instead.
addStyles({
  coat: { fill: 'value', stroke: 'figure-ink' },
  'coat-shade': { fill: 'figure-ink', opacity: 0.25 },
  'coat-trim': { stroke: 'brass', width: 1.1 },
  linen: { fill: 'figure-white', stroke: 'figure-ink', width: 0.7 },
  brass: { fill: 'brass', stroke: 'figure-ink', width: 0.9 },
  skin: { fill: 'skin', stroke: 'figure-ink', width: 0.9 },
  lips: { fill: 'skin' },
  hair: { fill: 'figure-ink', stroke: 'ink', width: 0.7 },
  beard: { fill: 'beard', stroke: 'figure-ink', width: 0.5 },
  eyes: { stroke: 'figure-ink', width: 1.9 },
  'figure-line': { stroke: 'figure-ink', width: 0.7 },
  'envelope-flap': { stroke: 'surface', width: 1.6 },
  'figure-outline': { stroke: 'ink-2', width: 1.4 },
});

/**
 * Draws one of the shapes in `PARTS`, such as a coat or a helmet, at the pen's origin.
 * @param {Pen} pen
 * @param {keyof typeof PARTS} name
 * @param {string} [colour] a value's letter, to use that value's colour, or `RED`
 */
export function drawPart(pen, name, colour = 'u') {
  for (const [style, outline] of PARTS[name]) pen.shape(outline).paint(`${style}.${colour}`);
}

/**
 * @param {Pen} pen
 * @param {Person} person
 */
function drawHead(pen, { id, role, coat, mood = 'calm', isMasked }) {
  if (isMasked) {
    drawPart(pen, 'ribbon', RED);
    pen.group({ y: -0.5, scale: 1.14 }, drawMask);
  } else {
    drawPart(pen, HEADS[id % HEADS.length]);
    drawPart(pen, `${mood}Face`);
  }
  if (role === 'miner') pen.group({ y: isMasked ? -2 : 0 }, () => drawPart(pen, 'helmet', coat));
  if (role === 'commander') pen.group({ y: -7.6 }, drawCrown);
}

/**
 * @param {Pen} pen
 * @param {Person} person
 */
function drawBody(pen, person) {
  const { role, coat, leftCoat, mood = 'calm', isCrashed } = person;
  const isShort = role === 'voter' || role === 'merchant';
  if (isCrashed) return drawPart(pen, isShort ? 'shortOutline' : 'outline');
  drawPart(pen, isShort ? 'shortCoat' : 'coat', coat);
  if (leftCoat) drawPart(pen, 'leftOfShortCoat', leftCoat);
  drawPart(pen, 'collar', leftCoat ? 'u' : coat);
  pen.group({ y: -FACE_HEIGHT }, () => drawHead(pen, person));
  drawPart(pen, `${mood}Arm`, coat);
  pen.group({ flip: true }, () => drawPart(pen, `${mood}Arm`, leftCoat ?? coat));
  if (role === 'general' || role === 'commander') drawPart(pen, 'sash');
}

/**
 * Draws a person, 100 px high, standing at the pen's origin. The caller must draw any letter or
 * number on the coat.
 * @param {Pen} pen
 * @param {Person} person
 */
export function drawPerson(pen, person) {
  const { id, role, coat, leftCoat, mood = 'calm', isMasked, isCrashed } = person;
  const key = [id % HEADS.length, role, coat, leftCoat, mood, isMasked, isCrashed].join();
  pen.group({ data: { person: role, mood } }, () =>
    pen.cached(key, PERSON_BOX, (bitmapPen) => drawBody(bitmapPen, person)),
  );
}
