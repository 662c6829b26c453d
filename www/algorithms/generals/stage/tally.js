// Draws the indicators next to a camp: stacked bricks for the votes that its general has counted,
// and scrolls for the messages that wait for its messenger.

import { drawValueSymbol } from '../../../draw/glyphs.js';
import { clamp } from '../../../trace/clamp.js';
import { CAMP_DIMENSIONS, tallyOffset } from './layout.js';
import { estimateTextWidth } from '../../../draw/pen.js';
import { FONT_SIZE_MIN } from '../../../draw/text-layout.js';
import { displayOrder } from '../../../draw/values.js';
import { highlightStyle } from '../../../views/stage/scene.js';
import { COMMANDER } from '../orders.js';
import { votesOf } from '../votes.js';

/** @import { Camp, Ring } from './layout.js' */
/** @import { Pen } from '../../../draw/pen.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */

/** The most bricks in a column. More would not fit into the room that the layout leaves. */
const BRICKS_MAX = 7;
/** Numbers are written beside the camps only if these have at least this scale. */
const NUMBERS_SCALE_MIN = 0.5;
/** Below this scale, counts with two digits would touch their own tents. */
const LONG_NUMBERS_SCALE_MIN = 0.62;
/**
 * The position of a camp's queue of unsent messages, and the baseline of its length, relative to the
 * foot of the camp, in px at scale 1. If the general is drawn, the queue is beside the flagpole, and
 * its length is written above the flag.
 */
const QUEUE = { x: 46, y: -44, numberY: -76 };
const QUEUE_AT_GENERAL = { x: -10, y: -44, numberY: -86 };
/** The box around five scrolls, at scale 1. */
const QUEUE_BOX = { x: -9, y: -32, width: 18, height: 34 };
const BRICK = { width: 14, height: 4.4, gap: 1.3 };

/**
 * Returns how many votes one brick represents in the stacks beside the camps. The number is the
 * same for all camps throughout a run.
 * @param {Scene} scene
 * @returns {number} 1, 2, 5, 10, 20, 50, ...
 */
export const votesPerBrick = ({ trace }) => roundUpToNiceNumber(votesOf(trace).max / BRICKS_MAX);

/**
 * Draws a general's votes as bricks, with one column per order. The numbers appear once the general
 * has decided. Nothing is drawn for an undecided general with only one vote, because its flag
 * already shows that vote.
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {Ring} layout
 * @param {Camp} camp
 */
export function drawTally(pen, scene, { scale, gap }, { id, tally: { x: middle, y } }) {
  const { values } = scene.trace.header;
  const { tally, max } = votesOf(scene.trace);
  const counts = tally(scene.now, id);
  const hasDecided = scene.index.decision(scene.now, id) !== null;
  if (counts[0] + counts[1] < (hasDecided ? 1 : 2)) return;
  const order = displayOrder(values);
  const step = (BRICK.width + 4) * scale;
  const room = 2 * (gap - CAMP_DIMENSIONS.half * scale - tallyOffset(scale));
  const fittingSize = room / estimateTextWidth(`${max} < ${max}`, 1, 700);
  const size =
    max < 10 ? clamp(Math.min(30 * scale, fittingSize), FONT_SIZE_MIN, 18) : FONT_SIZE_MIN;
  const foot = y - 3 - size;
  order.forEach((value, i) => {
    if (counts[value] === 0) return;
    const at = middle + (i - 0.5) * step;
    drawColumn(
      pen,
      `brick.${values[value]}`,
      { x: at, y: foot - 1, scale },
      counts[value] / votesPerBrick(scene),
    );
    drawValueSymbol(pen, values[value], at, foot + 5.5, 2.8);
  });
  // If the numbers would touch the next camp, only a highlighted camp shows them.
  const fits =
    scale >= (max < 10 ? NUMBERS_SCALE_MIN : LONG_NUMBERS_SCALE_MIN) && size <= fittingSize;
  if (!hasDecided || (!fits && !highlightStyle(scene, 'node', id))) return;
  const [first, second] = order.map((value) => counts[value]);
  const sign = first > second ? '>' : first < second ? '<' : '=';
  pen.text(`${first} ${sign} ${second}`, middle, y + 5, 'count-strong', {
    size,
  });
}

/**
 * @param {Pen} pen
 * @param {string} style
 * @param {{x: number, y: number, scale: number}} foot
 * @param {number} bricks the number of bricks, which may be fractional
 */
function drawColumn(pen, style, { x, y, scale }, bricks) {
  const width = BRICK.width * scale;
  const height = BRICK.height * scale;
  const step = (BRICK.height + BRICK.gap) * scale;
  for (let i = 0; i < bricks; i++) {
    const part = clamp(bricks - i, 0.2, 1);
    pen.rect(x - width / 2, y - i * step - height * part, width, height * part);
  }
  pen.paint(style);
}

/**
 * Draws the messages that a general has not sent yet because its messenger is away. Up to five are
 * shown as scrolls beside the flag, and a longer queue is also labelled with its length.
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {Ring & { hasPeople: boolean }} layout
 * @param {Camp} camp
 */
export function drawQueue(pen, scene, { scale, hasPeople }, camp) {
  const count = scene.index.queuedAtSender(scene.now, camp.id).length;
  if (count === 0) return;
  // Above the commander's flag, the length would cover its name.
  const offset = hasPeople && camp.id !== COMMANDER ? QUEUE_AT_GENERAL : QUEUE;
  const x = camp.x + offset.x * scale;
  const y = camp.y + offset.y * scale;
  const shownCount = Math.min(count, 5);
  pen.group({ x, y, scale: Math.max(0.5, scale) }, () =>
    pen.cached(`queue ${shownCount}`, QUEUE_BOX, (pen) => drawScrolls(pen, shownCount)),
  );
  if (count > shownCount && (scale >= NUMBERS_SCALE_MIN || highlightStyle(scene, 'node', camp.id)))
    pen.text(String(count), x - 8 * scale, camp.y + offset.numberY * scale, 'count-start');
}

/**
 * Draws a stack of scrolls at the pen's origin.
 * @param {Pen} pen
 * @param {number} count
 */
export function drawScrolls(pen, count) {
  for (let i = 0; i < count; i++) {
    const top = -8 - i * 5.5;
    pen.rect(-7, top, 14, 8.5).paint('scroll');
    pen
      .move(-7, top)
      .line(0, top + 5)
      .line(7, top)
      .paint('hairline');
  }
}

/**
 * Rounds up to the next of 1, 2, 5, 10, 20, and so on.
 * @param {number} min
 * @returns {number}
 */
function roundUpToNiceNumber(min) {
  let step = 1;
  for (let i = 0; step < min; i++) step *= i % 3 === 1 ? 2.5 : 2;
  return step;
}
