// Draws the nodes of a vote as people. Each stands in a disc, with its value on its coat and its
// number on a plate at the upper left.

import { drawPerson } from '../../../draw/cast.js';
import { drawCenteredText } from '../../../draw/glyphs.js';
import { estimateTextWidth } from '../../../draw/pen.js';
import { ORIGIN } from '../../../draw/points.js';
import { RED } from '../../../draw/styles.js';
import { boxAround, FONT_SIZE_MIN } from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';
import { PLATE_HEIGHT } from '../../../views/stage/dots/layout.js';
import { DEFAULT_LOOK, heldValueName } from '../../../views/stage/dots/nodes.js';
import { isByzantine, isCrashed } from '../../../views/stage/scene.js';
import { shownLies } from '../turns.js';

/** @import { Person } from '../../../draw/cast.js' */
/** @import { Pen } from '../../../draw/pen.js' */
/** @import { DotLayout } from '../../../views/stage/dots/layout.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */

/** The smallest radius of a disc with a person, in px. */
const RADIUS_MIN = { oneDigit: 23, twoDigits: 27 };
/** Among more nodes, faces would hide the regions of the values. */
const VOTERS_MAX = 16;
/** The middle of a coat is this far below the centre of its disc, in radii. */
const CHEST = 0.46;
/**
 * The font size of a node's number, and how far its plate ends left of the disc's centre and lies
 * above it, all in radii. `sizeMin` is in px.
 */
const NUMBER = { size: 0.54, sizeMin: 15, gap: 0.33, up: 0.55 };

/**
 * Returns the smallest disc radius at which nodes are drawn as people, in px. Returns `Infinity` if
 * they cannot be drawn as people at any size. For example, custom names would not fit beside a
 * head.
 * @param {Scene} scene
 */
export function voterRadiusMin({ hasPeople, names, trace }) {
  if (!hasPeople || names.length > 0 || trace.header.n > VOTERS_MAX) return Infinity;
  return trace.header.n > 10 ? RADIUS_MIN.twoDigits : RADIUS_MIN.oneDigit;
}

/**
 * Returns the layout fields that change when nodes are drawn as people, such as the positions of
 * their numbers.
 * @param {Scene} scene
 * @param {DotLayout} network
 */
export function layOutVoters({ hasIds }, { nodes, r }) {
  const size = Math.max(NUMBER.sizeMin, NUMBER.size * r);
  const height = PLATE_HEIGHT * size;
  const names = nodes.map(({ x, y }, id) => {
    const text = String(id);
    const width = Math.max(height, estimateTextWidth(text, size, 700) + 2);
    const left = x - NUMBER.gap * r - width;
    return { x: left, y: y - NUMBER.up * r - height / 2, width, height, text, fits: hasIds, size };
  });
  return { cross: { y: CHEST * r, r: r / 5 }, names, numeralSide: 1 };
}

/**
 * Draws a person to fit a disc of radius `r` around the pen's origin.
 * @param {Pen} pen
 * @param {number} r
 * @param {Omit<Person, 'role'>} person
 */
const drawBust = (pen, r, person) =>
  pen.group({ y: 1.65 * r, scale: r / 40 }, () => drawPerson(pen, { ...person, role: 'voter' }));

/**
 * @param {Pen} pen
 * @param {number} r
 * @param {Omit<Person, 'role' | 'coat'>} person
 * @param {string[]} values on the coat, one for each half or one for both
 */
function drawVoter(pen, r, person, values) {
  const colour = person.isMasked ? RED : (values[0] ?? 'u');
  const [leftCoat, coat = colour] = values.length > 1 ? values : [];
  pen.ellipse(0, 0, r).paint(person.isCrashed ? 'command-open' : 'surface');
  if (person.isCrashed) return drawBust(pen, r, { ...person, coat });
  pen.ellipse(0, 0, r).paint(`voter-tint.${colour}`);
  drawBust(pen, r, { ...person, coat, leftCoat });
  pen.ellipse(0, 0, r).paint(`voter-rim.${colour}`);
  const size = Math.max(FONT_SIZE_MIN, (leftCoat ? 0.45 : 0.72) * r);
  values.forEach((value, i) => {
    const at = { x: 0.82 * size * (i - (values.length - 1) / 2), y: CHEST * r };
    drawCenteredText(pen, valueStyle(value).letter, at, 'disc-letter', size);
  });
}

/** @type {import('../../../views/stage/dots/nodes.js').NodeLook} */
export const VOTER_LOOK = {
  ...DEFAULT_LOOK,
  showsMasks: true,
  disc(pen, frame, id) {
    const { r } = frame.layout;
    const isMasked = isByzantine(frame, id);
    const isDown = isCrashed(frame, id);
    const values = isMasked ? shownLies(frame, id) : [heldValueName(frame, id) ?? []].flat();
    const key = ['voter', id, r, values, isMasked, isDown].join();
    pen.cached(key, boxAround(ORIGIN, r + 2), (pen) =>
      drawVoter(pen, r, { id, isMasked, isCrashed: isDown }, values),
    );
  },
};
