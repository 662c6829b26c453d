// Draws the nodes of a vote as people. Each stands in a disc, with its value on its coat and its
// number beside its head.

import { drawPerson } from '../../../draw/cast.js';
import { drawCenteredText } from '../../../draw/glyphs.js';
import { ORIGIN } from '../../../draw/points.js';
import { RED } from '../../../draw/styles.js';
import { boxAround, FONT_SIZE_MIN } from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';
import { DEFAULT_LOOK, heldValueName } from '../../../views/stage/dots/nodes.js';
import { isByzantine, isCrashed } from '../../../views/stage/scene.js';
import { lastSentValues } from '../turns.js';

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
 * The radius from which the discs hold people, in px. A name does not fit beside a head.
 * @param {Scene} scene
 */
export function voterRadiusMin({ hasPeople, names, trace }) {
  if (!hasPeople || names.length > 0 || trace.header.n > VOTERS_MAX) return Infinity;
  return trace.header.n > 10 ? RADIUS_MIN.twoDigits : RADIUS_MIN.oneDigit;
}

/**
 * What people change in a layout.
 * @param {Scene} scene
 * @param {DotLayout} network
 */
export function layOutVoters({ hasIds }, { nodes, r }) {
  return {
    cross: { y: CHEST * r, r: r / 5 },
    names: nodes.map(({ x, y }, id) => ({
      ...boxAround({ x: x - 0.6 * r, y: y - 0.33 * r }, 7),
      text: String(id),
      fits: hasIds,
      size: Math.max(FONT_SIZE_MIN, 0.34 * r),
    })),
  };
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
    const values = isMasked
      ? lastSentValues(frame.run, frame.now, id).slice(0, 2)
      : [heldValueName(frame, id) ?? []].flat();
    const key = ['voter', id, r, values, isMasked, isDown].join();
    pen.cached(key, boxAround(ORIGIN, r + 2), (pen) =>
      drawVoter(pen, r, { id, isMasked, isCrashed: isDown }, values),
    );
  },
};
