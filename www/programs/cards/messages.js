// Draws the messages between cards. Each has a label that shows its kind and main fields, or is a dot
// if the label does not fit. A cross marks a lost message.

import { addPath } from '../../draw/arrow.js';
import { drawCross, addRoundedRect } from '../../draw/glyphs.js';
import { estimateTextWidth } from '../../draw/pen.js';
import {
  boxAround,
  boxCenter,
  overlaps,
  placeLabel,
  FONT_SIZE_MIN,
} from '../../draw/text-layout.js';
import { KIND_LENGTH_MAX, messageLabel, valueStyle } from '../../draw/values.js';
import { t } from '../../i18n/index.js';
import { clamp } from '../../trace/clamp.js';
import { recordedOutcome } from '../../trace/decode.js';
import { truncate, programMessageKind } from '../../trace/fields.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { baseSpeed } from '../../trace/playback-speed.js';
import { nodeLabel } from '../../ui/names.js';
import { transitProgress, reachedFraction, routeOf } from '../../views/stage/messages.js';
import { messageContent, cardFormat } from './content.js';
import { boxesIncludingTags } from './layout.js';
import { drawEntry, tagBoxes } from './nodes.js';

/** @import { Box, Pen } from '../../draw/pen.js' */
/** @import { Message } from '../../views/stage/messages.js' */
/** @import { Route } from '../../views/stage/route.js' */
/** @import { Scene } from '../../views/stage/scene.js' */
/** @import { CardFrame, CardLayout } from './layout.js' */

/** The dimensions of a message label, in px. */
const LABEL_DIMENSIONS = { height: 22, start: 5, answer: 14, entry: 29 };
const ENTRIES_MAX = 2;
/**
 * On a stage at least this wide, in px, a message's label spells out "term 2" (or view, or ballot)
 * instead of only the number.
 */
const EPOCH_NAME_WIDTH_MIN = 800;
/** The radius of the mark of a lost message. */
const LOSS_MARK_RADIUS = 7.5;
/**
 * If the mark of a lost message would overlap something, it is moved along the message's route by
 * these fractions of the route, in order.
 */
const LOSS_SHIFTS = [0, 0.04, -0.04, 0.08, -0.08, 0.16, -0.16, 0.3];
const ROUTE_SAMPLES = Array.from({ length: 25 }, (_, i) => (i + 1) / 26);
/**
 * A message's label normally moves only along the part of its route where it covers no card. If
 * that part is a smaller fraction of the route than this, the label would seem to stand still, so
 * it uses the whole route.
 */
const UNCOVERED_SPAN_MIN = 0.1;
/** How long a loss stays marked after the message would have arrived, in real ms at speed 1x. */
const LOSS_MS = 600;

/**
 * Computes the text and width of a message's label. If the nodes have logs, the label omits the
 * term, view or ballot number, because its colour already shows that.
 * @param {Scene} scene
 * @param {CardLayout} layout
 * @param {number} id
 */
function createLabel({ trace, index, names }, { size }, id) {
  const content = messageContent(trace, id);
  const { hasLog, epochName } = cardFormat(trace);
  const { epoch, proven, earlier, value } = content;
  const signers = index.signers(id).map((node) => nodeLabel(names, node));
  const text = [
    earlier ? truncate(programMessageKind(trace, id), KIND_LENGTH_MAX) : messageLabel(trace, id),
    proven && t('stage-proof', { value: valueStyle(proven).letter }),
    !hasLog &&
      !proven &&
      epoch !== null &&
      `(${size.width >= EPOCH_NAME_WIDTH_MIN && epochName ? `${epochName} ` : ''}${epoch})`,
    earlier &&
      value &&
      `· ${truncate(earlier.name, KIND_LENGTH_MAX)} ${valueStyle(value).letter} (${earlier.epoch})`,
    signers.join('·'),
  ]
    .filter(Boolean)
    .join(' ');
  const entries = content.entries.slice(-ENTRIES_MAX);
  const textEnd = LABEL_DIMENSIONS.start + estimateTextWidth(text, FONT_SIZE_MIN, 700) + 8;
  const extraWidth =
    (content.answer === null ? 0 : LABEL_DIMENSIONS.answer) +
    entries.length * LABEL_DIMENSIONS.entry;
  return { ...content, text, entries, textEnd, width: textEnd + extraWidth + 8 };
}

/**
 * For each layout, caches two things by message id: the message's label, and the part of its route
 * on which the label covers no card.
 * @type {(layout: CardLayout) => {labels: ReturnType<typeof createLabel>[], spans: number[][]}}
 */
const labelCache = memoizeWeak(() => ({ labels: [], spans: [] }));

/**
 * @param {Scene} scene
 * @param {CardLayout} layout
 * @param {number} id
 */
const cachedLabel = (scene, layout, id) =>
  (labelCache(layout).labels[id] ??= createLabel(scene, layout, id));

/**
 * A message that is drawn as a dot has the colour of its label.
 * @param {Scene} scene
 * @param {number} id
 */
export const dotContent = ({ trace }, id) => ({
  content: 'value',
  value: messageContent(trace, id).hue,
});

/**
 * The box of a message's label, kept within the stage's width.
 * @param {Scene} scene
 * @param {CardLayout} layout
 * @param {Pick<Message, 'id' | 'x' | 'y'>} message
 * @returns {Box}
 */
export function messageBox(scene, layout, { id, x, y }) {
  const half = cachedLabel(scene, layout, id).width / 2;
  // Shift the label of a message that a partition stops, to leave space for its cross.
  const sidewaysShift =
    reachedFraction(scene, id) < 1 ? Math.sign(layout.size.height / 2 - y) * 19 : 0;
  const center = { x: Math.max(half, Math.min(x, layout.size.width - half)), y: y + sidewaysShift };
  return boxAround(center, half, LABEL_DIMENSIONS.height / 2);
}

/**
 * Returns the start and end, as fractions, of the part of a message's route on which its label
 * covers no card. If that part is too short, returns the whole route.
 * @param {Scene} scene
 * @param {CardLayout} layout
 * @param {number} id
 */
function uncoveredRouteSpan(scene, layout, id) {
  const { at } = routeOf(scene, layout, id);
  const freeFractions = ROUTE_SAMPLES.filter((fraction) => {
    const label = messageBox(scene, layout, { id, ...at(fraction) });
    return !layout.boxes.some((box) => overlaps(box, label));
  });
  const span = [freeFractions[0], freeFractions[freeFractions.length - 1]];
  return span[1] - span[0] >= UNCOVERED_SPAN_MIN ? span : [0, 1];
}

/**
 * Returns how far along its route a message is drawn, from 0 to 1. The message moves at constant
 * speed along the part of the route that no card covers, unless a partition stops it.
 * @param {Scene} scene
 * @param {CardLayout} layout
 * @param {number} id
 */
export function routeFraction(scene, layout, id) {
  const [start, end] = (labelCache(layout).spans[id] ??= uncoveredRouteSpan(scene, layout, id));
  return Math.min(start + (end - start) * transitProgress(scene, id), reachedFraction(scene, id));
}

/**
 * @param {Scene} scene
 * @param {CardLayout} layout
 * @param {number} id
 */
function isStopped(scene, layout, id) {
  const reach = reachedFraction(scene, id);
  return reach < 1 && routeFraction(scene, layout, id) >= reach;
}

/**
 * @param {Pen} pen
 * @param {boolean} isYes
 */
function drawAnswer(pen, isYes) {
  if (isYes) pen.move(-4, 0).line(-1, 3.5).line(4.5, -4).paint('answer-yes');
  else drawCross(pen, 3.5, 'undelivered');
}

/**
 * Draws a message's label, with its log entries and its yes-or-no answer.
 * @param {Pen} pen
 * @param {CardFrame} frame
 * @param {Message} message
 * @param {Box} box
 */
export function drawMessage(pen, frame, { id, carriesFalseValue, isHighlighted }, box) {
  const { hue, text, textEnd, answer, entries, width } = cachedLabel(frame, frame.layout, id);
  pen.group({ x: box.x, y: boxCenter(box).y }, () => {
    const outline = (margin = 0) =>
      addRoundedRect(
        pen,
        boxAround({ x: width / 2, y: 0 }, width / 2 + margin, LABEL_DIMENSIONS.height / 2 + margin),
      );
    if (isHighlighted) outline(4).paint('halo');
    outline().paint(carriesFalseValue ? 'message-lie' : `message.${hue}`);
    pen.text(text, (LABEL_DIMENSIONS.start + textEnd) / 2, 4.2, `value-text.${hue}`);
    entries.forEach((entry, i) => {
      const cell = {
        x: textEnd + 2 + i * LABEL_DIMENSIONS.entry,
        y: -8,
        width: LABEL_DIMENSIONS.entry - 3,
        height: 16,
      };
      drawEntry(pen, cell, entry, false);
    });
    if (answer !== null) pen.group({ x: width - 13 }, () => drawAnswer(pen, answer));
  });
}

/**
 * Draws a dotted line for each message that was just lost, up to where the message has stopped.
 * @param {Pen} pen
 * @param {CardFrame} frame
 */
export function drawLostRoutes(pen, frame) {
  for (const { id, route } of placeLossMarks(frame, frame.layout)) {
    const reach = reachedFraction(frame, id);
    addPath(pen, reach < 1 ? { from: route.from, to: route.at(reach) } : route).paint(
      'link-closed',
    );
  }
}

/**
 * Draws the mark of a lost message at the pen's origin.
 * @param {Pen} pen
 */
export function drawLoss(pen) {
  pen.ellipse(0, 0, LOSS_MARK_RADIUS).paint('plate.t');
  drawCross(pen, 3, 'bar-edge');
}

/**
 * Places the marks for messages that were just lost, or missed by a crashed node. The marks avoid
 * each other and the cards' tags.
 * @param {Scene} scene
 * @param {CardLayout} layout
 */
export function placeLossMarks(scene, layout) {
  const { trace, index, now } = scene;
  const { to } = trace.messages;
  /** @type {{id: number, route: Route, box: Box}[]} */
  const marks = [];
  for (const id of index.inFlightDuring(now - LOSS_MS * baseSpeed(trace), now)) {
    if (!['lost', 'missed', 'rejected'].includes(recordedOutcome(trace, id))) continue;
    if (transitProgress(scene, id) < 1 && !isStopped(scene, layout, id)) continue;
    const route = routeOf(scene, layout, id);
    const reach = reachedFraction(scene, id);
    const card = boxesIncludingTags(layout)[to[id]];
    const isClear = (/** @type {number} */ fraction) =>
      !overlaps(card, boxAround(route.at(fraction), 5));
    const end = reach < 1 ? reach : (ROUTE_SAMPLES.findLast(isClear) ?? 1);
    const boxes = LOSS_SHIFTS.map((shift) =>
      boxAround(route.at(clamp(end + shift, 0, 1)), LOSS_MARK_RADIUS),
    );
    const others = [
      ...layout.boxes,
      ...tagBoxes(scene, layout),
      ...marks.filter((mark) => mark.route !== route).map(({ box }) => box),
    ];
    const box = placeLabel(boxes, others);
    if (box) marks.push({ id, route, box });
  }
  return marks;
}

/**
 * Draws the marks of the messages that were just lost.
 * @param {Pen} pen
 * @param {CardFrame} frame
 */
export function drawLosses(pen, frame) {
  for (const { id, box } of placeLossMarks(frame, frame.layout))
    pen.group({ ...boxCenter(box), data: { undelivered: id } }, drawLoss);
}
