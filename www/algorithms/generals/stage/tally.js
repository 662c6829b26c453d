// Draws the indicators next to a camp: stacked bricks for the votes that its general has counted,
// and scrolls for the messages that wait for its messenger.

import { glyph } from '../../../draw/figures.js';
import { clamp } from '../../../trace/clamp.js';
import { CAMP } from './layout.js';
import { textWidth } from '../../../draw/pen.js';
import { TEXT_MIN } from '../../../draw/text-layout.js';
import { valueStyle, shownOrder } from '../../../draw/values.js';
import { highlightOf } from '../../../views/stage/scene.js';
import { votesOf } from '../votes.js';

/** @import { Camp, Ring } from './layout.js' */
/** @import { Pen } from '../../../draw/pen.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */

const BRICKS = 16;
/**
 * The counts of votes and queued messages are written beside the generals' camps only if the camps
 * are drawn at least at this scale.
 */
const NUMBERS_FROM = 0.5;
/**
 * Messages that wait for a general's messenger are drawn as scrolls, this far from the centre of
 * the camp, in px at scale 1.
 */
const QUEUE_AT = 66;
/** The box around five scrolls, at scale 1. */
const QUEUE_BOX = Object.freeze({ x: -9, y: -32, width: 18, height: 34 });
const BRICK = { width: 14, height: 4.4, gap: 1.3 };

/**
 * Votes are drawn as a stack of bricks beside each general's camp. Returns how many votes one brick
 * represents, which is the same for all camps throughout a run.
 * @param {Scene} scene
 * @returns {number}  1, 2, 5, 10, 20, 50, ...
 */
export const votesPerBrick = ({ trace }) => niceStep(votesOf(trace).most / BRICKS);

/**
 * Draws the votes that a general has counted, beside its camp: a column of bricks for each order,
 * with the numbers below.
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {Ring} layout
 * @param {Camp} camp
 */
export function drawTally(pen, scene, layout, { id, x, y, side }) {
  const { values } = scene.trace.header;
  const { tally, most } = votesOf(scene.trace);
  const counts = tally(scene.now, id);
  const decided = scene.index.decision(scene.now, id) !== null;
  const order = shownOrder(values);
  const step = (BRICK.width + 4) * layout.scale;
  const middle = x + side * CAMP.tallyOffset * layout.scale;
  const left = middle - (step * (order.length - 1)) / 2;
  const foot = y + 2;
  pen
    .move(middle - step, foot)
    .line(middle + step, foot)
    .paint('shelf');
  order.forEach((value, i) => {
    const at = left + i * step;
    drawColumn(
      pen,
      `brick.${values[value]}`,
      { x: at, y: foot - 1, scale: layout.scale },
      counts[value] / votesPerBrick(scene),
    );
    glyph(pen, valueStyle(values[value]).shape, at, foot + 5.5, 2.8);
    pen.paint(`dot.${values[value]}`);
  });
  const score = order.map((value) => counts[value]);
  const width = 2 * (layout.gap - (CAMP.half + CAMP.tallyOffset) * layout.scale);
  if (!hasNumbers(scene, layout, id, `${most} < ${most}`, width)) return;
  drawScore(pen, { x: middle, y: foot + 20 }, score, decided);
}

/**
 * Returns true if a general's counts of votes or queued messages are written beside its camp. If
 * the numbers would touch the next camp, only a highlighted camp shows them.
 * @param {Scene} scene
 * @param {Ring} layout
 * @param {number} id
 * @param {string} text the longest text that a camp may show
 * @param {number} width the available width, in px
 * @returns {boolean}
 */
function hasNumbers(scene, { scale }, id, text, width) {
  return (
    (scale >= NUMBERS_FROM && textWidth(text, TEXT_MIN, 700) <= width) ||
    highlightOf(scene, 'node', id) !== null
  );
}

/**
 * The width available for the name under a camp, in px. It is limited by the numbers beside the
 * name, or else by the neighbours' names.
 * @param {Scene} scene
 * @param {Ring} layout
 * @returns {number}
 */
export function nameWidth({ trace }, { scale, gap }) {
  if (scale < NUMBERS_FROM) return Math.max(128 * scale, 0.7 * gap);
  const half = 11 + textWidth(String(votesOf(trace).most), TEXT_MIN, 700);
  return Math.min(128 * scale, 2 * (CAMP.tallyOffset * scale - half));
}

/**
 * @param {Pen} pen
 * @param {string} style
 * @param {{x: number, y: number, scale: number}} foot
 * @param {number} bricks the number of bricks, which may be fractional
 */
function drawColumn(pen, style, { x, y, scale }, bricks) {
  if (bricks === 0) return;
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
 * @param {Pen} pen
 * @param {{x: number, y: number}} at
 * @param {number[]} counts the counts of the two columns
 * @param {boolean} decided true to show a comparison sign between the counts
 */
function drawScore(pen, { x, y }, [first, second], decided) {
  const sign = !decided ? '·' : first > second ? '>' : first < second ? '<' : '=';
  const style = decided ? 'count-strong' : 'count';
  pen.text(String(first), x - 7, y, `${style}-end`);
  pen.text(sign, x, y, style);
  pen.text(String(second), x + 7, y, `${style}-start`);
}

/**
 * Draws the messages that a general has not sent yet because its messenger is away, as scrolls on
 * the side of the camp opposite the vote counts.
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {Ring} layout
 * @param {Camp} camp
 */
export function drawQueue(pen, scene, layout, { id, x, y, side }) {
  const { count } = scene.index.waiting(scene.now, id);
  if (count === 0) return;
  const at = x - side * QUEUE_AT * layout.scale;
  const shown = Math.min(count, 5);
  pen.group({ x: at, y: y + 2, scale: Math.max(0.5, layout.scale) }, () =>
    pen.cached(`queue ${shown}`, QUEUE_BOX, (pen) => drawScrolls(pen, shown)),
  );
  const width = layout.gap - 2 * QUEUE_AT * layout.scale - 8;
  if (hasNumbers(scene, layout, id, String(scene.index.mostHeard), width)) {
    pen.text(String(count), at, y + 16, 'count');
  }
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
 * @param {number} least
 * @returns {number}
 */
function niceStep(least) {
  let step = 1;
  for (let i = 0; step < least; i++) step *= i % 3 === 1 ? 2.5 : 2;
  return step;
}
