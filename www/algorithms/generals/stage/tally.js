// Draws the indicators next to a camp: the votes that its general has counted, and scrolls for the
// messages that wait for its messenger.

import { valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { clamp } from '../../../trace/clamp.js';
import { CAMP_DIMENSIONS, tallyOffset } from './layout.js';
import { estimateTextWidth } from '../../../draw/pen.js';
import { FONT_SIZE_MIN } from '../../../draw/text-layout.js';
import { highlightStyle } from '../../../views/stage/scene.js';
import { COMMANDER } from '../orders.js';
import { votesOf } from '../votes.js';

/** @import { Camp, Ring } from './layout.js' */
/** @import { Pen } from '../../../draw/pen.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */

/** The length of a queue is written only beside camps that have at least this scale. */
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

/**
 * Writes the votes by which a general has decided, such as "2 > 1", below the letters of their orders
 * or the words "a tie".
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {Ring} layout
 * @param {Camp} camp
 */
export function drawTally(pen, scene, { scale, gap }, { id, tally: { x, y } }) {
  if (scene.index.decision(scene.now, id) === null) return;
  const { tally, max } = votesOf(scene.trace);
  const room = 2 * (gap - CAMP_DIMENSIONS.half * scale - tallyOffset(scale));
  const fittingSize = room / estimateTextWidth(`${max} < ${max}`, 1, 700);
  const size =
    max < 10 ? clamp(Math.min(30 * scale, fittingSize), FONT_SIZE_MIN, 18) : FONT_SIZE_MIN;
  // If the numbers would touch the next camp, only a highlighted camp shows them.
  const fits = (max < 10 || scale >= LONG_NUMBERS_SCALE_MIN) && size <= fittingSize;
  if (!fits && !highlightStyle(scene, 'node', id)) return;
  const [r, a] = tally(scene.now, id);
  const above = y + 3 - size;
  if (a === r) pen.text(t('stage-tie'), x, above, 'count-strong', { size: FONT_SIZE_MIN });
  else
    for (const [value, side] of Object.entries({ a: -1, r: 1 }))
      pen.text(valueStyle(value).letter, x + side * 0.9 * size, above, `order-text.${value}`);
  pen.text(`${a} ${a > r ? '>' : a < r ? '<' : '='} ${r}`, x, y + 5, 'count-strong', { size });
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
    pen.text(String(count), x - 8 * scale, camp.y + offset.numberY * scale, 'legend');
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
