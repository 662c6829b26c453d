// Draws the messages in the space-time diagram. Each message is an arrow in the colour of its
// value. Lies and altered messages are dashed, lost messages end in a cross, and withheld messages
// are dotted.

import { max, sort } from 'd3-array';
import { addPath, drawArrow } from '../../draw/arrow.js';
import { addShape, addRoundedRect } from '../../draw/glyphs.js';
import { estimateTextWidth } from '../../draw/pen.js';
import { pointBetween } from '../../draw/points.js';
import { boxAround, overlaps, placeLabel, FONT_SIZE_MIN } from '../../draw/text-layout.js';
import { messageLabel, valueStyle } from '../../draw/values.js';
import { t } from '../../i18n/index.js';
import { isClient } from '../../trace/client-commands.js';
import { finalOutcome } from '../../trace/messages.js';
import { sentValue } from '../../trace/votes.js';
import { clamp } from '../../trace/clamp.js';
import { halfThickness } from './history.js';
import { boxAt, toDiagramCoordinates, pointAt } from './layout.js';
import { findPhases } from './phases.js';
import { focusedIds, lastDrawnTick } from './scene.js';

/** @import { Box, Pen, Point } from '../../draw/pen.js' */
/** @import { Trace } from '../../trace/decode.js' */
/** @import { SpacetimeLayout } from './layout.js' */
/** @import { SpacetimeScene } from './scene.js' */

/** @typedef {{ from: Point, to: Point }} Line */

/**
 * The space-time diagram draws no message arrows if more than this many would be visible at once,
 * because they could not be told apart.
 */
export const ARROWS_MAX = 700;
/**
 * The space-time diagram draws lifelines and arrows only if the strip (lane) that each node gets is
 * at least this wide, in px.
 */
export const LANE_WIDTH_MIN = 3;
/**
 * With more than `THICK_ARROWS_MAX` visible arrows, all are drawn thin. With more than
 * `SCALED_ARROWS_MAX`, they no longer get thicker in an enlarged picture.
 */
const THICK_ARROWS_MAX = 150;
const SCALED_ARROWS_MAX = 40;
const WITHHELD_MESSAGES_MAX = 200;
const LABELS_MAX = 24;
const LABEL_HEIGHT = 16;
/**
 * Where along a message's arrow its label may be placed when a lesson emphasizes its node,
 * as fractions of the arrow's length, the best first.
 */
const LABEL_FRACTIONS = [0.5, 0.65, 0.35, 0.8, 0.2];
const ARROW_OPACITY = { future: 0.22, unrelated: 0.4, aside: 0.2, failed: 0.6 };
const ARROW_WIDTH = { thin: 0.7, usual: 1, lie: 1.6, highlighted: 2.2 };
/**
 * Where the arrow of an undelivered message ends, as a fraction of its length: for a lost message,
 * for one that the receiver did not accept, and for a withheld one.
 */
const UNDELIVERED_END = { lost: 0.3, other: 0.9, withheld: 0.82 };
/** How far apart two arrows with the same ends and different values lie, in px. */
const PARALLEL_ARROW_GAP = 5;

/**
 * Estimates the number of arrows in the visible part of the space-time diagram, without building a
 * list of the messages.
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 * @returns {number} roughly how many messages are in flight during the visible window
 */
export const estimateArrowCount = (scene, layout) =>
  Math.max(
    0,
    scene.index.messageCounts(lastDrawnTick(scene, layout)).departed -
      scene.index.messageCounts(layout.from).arrived,
  );

/**
 * Lists the messages in the visible part of the space-time diagram.
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 * @returns {number[] | null} the messages to draw as arrows; null if there are too many or the
 *   lanes are too narrow
 */
export function visibleMessages(scene, layout) {
  if (estimateArrowCount(scene, layout) > 2 * ARROWS_MAX || layout.lane < LANE_WIDTH_MIN)
    return null;
  const ids = scene.index.inFlightDuring(layout.from, lastDrawnTick(scene, layout));
  return ids.length > ARROWS_MAX ? null : ids;
}

/**
 * The line of a message, from the sender's lifeline to the receiver's.
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 * @param {number} id
 * @returns {Line}
 */
export function messageLine({ trace }, layout, id) {
  const { messages } = trace;
  const departed = messages.departed[id];
  const arrived = messages.arrived[id];
  // When the diagram shows a run that the checker found, several of its numbered steps can share a
  // tick, but are drawn at different positions. Attach the message to the step that mentions it.
  const stepAt = (/** @type {number} */ tick) =>
    layout.steps.find((step) => step.message === id && step.tick === tick)?.along;
  const start = stepAt(departed) ?? layout.along(departed);
  const overshoot = isUnfinished(trace, id) ? layout.padding : 0;
  const end = stepAt(arrived) ?? layout.firstAlong(arrived) + overshoot;
  // A client's requests are drawn as bars on its lifeline, so its messages start and end at the
  // edge of those bars.
  const across = (/** @type {number} */ node) =>
    layout.across(node) - (isClient(trace.header, node) ? halfThickness(layout) : 0);
  return {
    from: pointAt(layout, start, across(messages.from[id])),
    to: pointAt(layout, end, across(messages.to[id])),
  };
}

/**
 * Whether a message is in flight when the run ends.
 * @param {Trace} trace
 * @param {number} id
 */
export const isUnfinished = ({ header, messages }, id) =>
  header.outcomes[messages.outcome[id]] === 'cut' && messages.arrived[id] >= header.ticks;

/**
 * Returns the reason why a message was not delivered in time, such as `lost`. Returns null if the
 * message was delivered, was withheld, or is still in flight when the run ends.
 * @param {Trace} trace
 * @param {number} id
 * @returns {string | null}
 */
export function deliveryFailure(trace, id) {
  const outcome = finalOutcome(trace, id);
  if (isUnfinished(trace, id)) return null;
  return ['delivered', 'pending', 'withheld'].includes(outcome) ? null : outcome;
}

/**
 * @param {SpacetimeScene} scene
 * @param {number} id
 */
const isSelected = (scene, id) => focusedIds(scene, 'message').includes(id);

/**
 * Whether a message, its sender or its receiver is selected.
 * @param {SpacetimeScene} scene
 * @param {number} id
 */
function touchesSelection(scene, id) {
  const ends = [scene.trace.messages.from[id], scene.trace.messages.to[id]];
  return isSelected(scene, id) || focusedIds(scene, 'node').some((node) => ends.includes(node));
}

/**
 * Returns true if a lesson emphasizes one node in the space-time diagram, and that node neither
 * sends nor receives this message.
 * @param {SpacetimeScene} scene
 * @param {number} id
 */
const isOutsideEmphasis = ({ emphasis, trace: { messages } }, id) =>
  emphasis !== undefined && ![null, messages.from[id], messages.to[id]].includes(emphasis.node);

/**
 * @param {SpacetimeScene} scene
 * @param {number} id
 * @returns {number}
 */
function messageOpacity(scene, id) {
  if (scene.counterexampleMessages?.size)
    return scene.counterexampleMessages.has(id) || isSelected(scene, id)
      ? 1
      : ARROW_OPACITY.unrelated;
  if (scene.trace.messages.departed[id] > scene.now) return ARROW_OPACITY.future;
  if (isOutsideEmphasis(scene, id) && !touchesSelection(scene, id)) return ARROW_OPACITY.aside;
  const hasFocus = scene.selection !== null || scene.hover !== null;
  return hasFocus && !touchesSelection(scene, id) ? ARROW_OPACITY.unrelated : 1;
}

/**
 * @param {SpacetimeScene} scene
 * @param {number} id
 * @returns {{ value: string | null, hue: string }}
 */
function messageAppearance({ run, trace }, id) {
  const value = sentValue(trace, id);
  return run.ui.spacetime?.messageOf(trace, id) ?? { value, hue: value ?? 'u' };
}

/**
 * Draws the arrows of messages, with lies and selected messages on top.
 * @param {Pen} pen
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 * @param {number[]} ids
 * @param {Box[]} tallies the boxes of the vote counts. An arrow that points into one ends at its
 *   edge
 */
export function drawMessages(pen, scene, layout, ids, tallies) {
  const { from, to, departed, arrived } = scene.trace.messages;
  const isEmphasized = (/** @type {number} */ id) =>
    scene.index.carriesFalseValue(id) || touchesSelection(scene, id);
  const width =
    ids.length > THICK_ARROWS_MAX
      ? ARROW_WIDTH.thin
      : ARROW_WIDTH.usual * (ids.length > SCALED_ARROWS_MAX ? 1 : layout.scale);
  /**
   * The colour of the first arrow between each pair of points. An arrow of another colour between
   * the same points is shifted aside.
   * @type {Map<string, string>}
   */
  const hues = new Map();
  for (const id of sort(ids, isEmphasized)) {
    const ends = `${from[id]} ${to[id]} ${departed[id]} ${arrived[id]}`;
    const { hue } = messageAppearance(scene, id);
    if (!hues.has(ends)) hues.set(ends, hue);
    const shift = hues.get(ends) === hue ? 0 : PARALLEL_ARROW_GAP * layout.scale;
    const group = { ...pointAt(layout, 0, shift), opacity: messageOpacity(scene, id) };
    pen.group({ ...group, data: { message: id } }, () =>
      drawMessage(pen, scene, layout, { id, width, tallies }),
    );
  }
}

/**
 * Returns where to put an arrow's head, as a fraction of its line, so that the head is not hidden
 * by a box with a vote count at the receiver.
 * @param {Line} line
 * @param {Box[]} tallies
 * @param {number} r the radius of the head
 * @returns {number}
 */
function headFraction({ from, to }, tallies, r) {
  const dx = Math.abs(to.x - from.x);
  const dy = Math.abs(to.y - from.y);
  const box = tallies.find((tallyBox) => overlaps(tallyBox, boxAround(to, 1)));
  const coveredFraction = box ? Math.min(box.width / 2 / dx, box.height / 2 / dy) : 0;
  return Math.max(0, 1 - coveredFraction - r / (Math.hypot(dx, dy) || 1));
}

/**
 * The fraction of a line that lies before the playhead. It can be below 0 or above 1.
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 * @param {Line} line
 */
function elapsedFraction({ now }, layout, { from, to }) {
  const first = toDiagramCoordinates(layout, from).along;
  const last = toDiagramCoordinates(layout, to).along;
  return (layout.along(now) - first) / Math.max(last - first, Number.EPSILON);
}

/**
 * @param {Pen} pen
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 * @param {{ id: number, width: number, tallies: Box[] }} arrow
 */
function drawMessage(pen, scene, layout, { id, width, tallies }) {
  const { departed, arrived } = scene.trace.messages;
  const line = messageLine(scene, layout, id);
  const { value, hue } = messageAppearance(scene, id);
  const failure = deliveryFailure(scene.trace, id);
  const r = clamp(layout.lane * 0.16, 2.4, 4.6 * layout.scale);
  const failedAt = failure === 'lost' ? UNDELIVERED_END.lost : UNDELIVERED_END.other;
  const endFraction = failure ? failedAt : headFraction(line, tallies, r);
  const hasArrived = scene.now >= arrived[id] && !isUnfinished(scene.trace, id);
  const elapsed = hasArrived ? 1 : elapsedFraction(scene, layout, line);
  const isInFlight = departed[id] <= scene.now && elapsed < endFraction;
  const end = pointBetween(
    line.from,
    line.to,
    scene.isOnStage ? clamp(elapsed, 0, endFraction) : endFraction,
  );
  const drawnLine = { from: line.from, to: end };
  const { shape } = valueStyle(value ?? 'u');

  if (isSelected(scene, id)) addPath(pen, drawnLine).paint('relay-path', { width: 7 });
  const carriesFalseValue = scene.index.carriesFalseValue(id);
  const isHighlighted = isSelected(scene, id) || scene.counterexampleMessages?.has(id);
  const minWidth = isHighlighted
    ? ARROW_WIDTH.highlighted
    : carriesFalseValue
      ? ARROW_WIDTH.lie * layout.scale
      : 0;
  const hasTip = !(isInFlight && scene.isOnStage) && !isUnfinished(scene.trace, id);
  const tip = failure ? 'lost' : shape;
  pen.group({ opacity: failure && !isInFlight && !isHighlighted ? ARROW_OPACITY.failed : 1 }, () =>
    drawArrow(pen, drawnLine, `${carriesFalseValue ? 'ride-lie' : 'ride'}.${hue}`, {
      width: Math.max(width, minWidth),
      tip: hasTip ? tip : null,
      r,
    }),
  );
  const { x, y } = pointBetween(line.from, line.to, elapsed);
  if (isInFlight && elapsed > 0) addShape(pen, shape, x, y, r).paint(`dot.${hue}`);
}

/**
 * Draws a dotted arrow for each message that a Byzantine node did not send.
 * @param {Pen} pen
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 */
export function drawWithheld(pen, scene, layout) {
  const { from, to, queued } = scene.trace.messages;
  const until = lastDrawnTick(scene, layout);
  for (const id of scene.index
    .withheld(until, until - layout.from + 1)
    .slice(0, WITHHELD_MESSAGES_MAX)) {
    const step = layout.steps.find(({ message }) => message === id);
    const start = pointAt(layout, step?.along ?? layout.along(queued[id]), layout.across(from[id]));
    const end = pointAt(layout, 10, (to[id] - from[id]) * layout.lane * UNDELIVERED_END.withheld);
    const opacity = queued[id] > scene.now ? ARROW_OPACITY.future : 1;
    pen.group({ ...start, opacity, data: { message: id } }, () => {
      pen.move(0, 0).line(end.x, end.y).paint('silence');
      pen.ellipse(end.x, end.y, 3).paint('silence');
    });
  }
}

/**
 * Labels the highlighted arrows: those of the selected node or message, or those that the steps of a
 * counterexample mention.
 * @param {Pen} pen
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 * @param {number[]} ids
 */
export function drawLabels(pen, scene, layout, ids) {
  const { counterexampleMessages } = scene;
  const isMain = (/** @type {number} */ id) =>
    counterexampleMessages?.size ? counterexampleMessages.has(id) : touchesSelection(scene, id);
  const selectedIds = ids.filter((id) => isSelected(scene, id));
  const others = ids.filter((id) => !isSelected(scene, id));
  const area = labelArea(layout);
  /** @type {Box[]} */
  const occupiedBoxes = [];
  for (const id of [...selectedIds, ...others.filter(isMain)]) {
    if (occupiedBoxes.length === LABELS_MAX) break;
    const line = messageLine(scene, layout, id);
    const drawnFraction = scene.isOnStage ? clamp(elapsedFraction(scene, layout, line), 0, 1) : 1;
    const middle = pointBetween(line.from, line.to, drawnFraction / 2);
    if (!overlaps(area, boxAround(middle, 1)) && !isSelected(scene, id)) continue;
    const text = arrowLabel(scene, id, isSelected(scene, id));
    if (!text) continue;
    const box = labelBox(text, middle, layout, 1);
    if (!placeLabel([box], occupiedBoxes)) continue;
    drawLabel(pen, text, box, scene.index.carriesFalseValue(id) ? 'label-lie' : 'label-strong');
  }
}

/**
 * Labels the arrows of the node that a lesson emphasizes. Important incoming messages, such as
 * proofs, take priority over the values that the node has sent last. No label is drawn twice.
 * @param {Pen} pen
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 * @param {Box[]} occupiedBoxes the boxes that vote counts and captions already occupy
 */
export function drawKeyLabels(pen, scene, layout, occupiedBoxes) {
  const { run, trace, now, emphasis } = scene;
  const { from, to, departed } = trace.messages;
  const sent = findPhases(run)
    .flatMap(({ ids = [] }) => ids)
    .filter(
      (id) => layout.from <= departed[id] && departed[id] < now && !deliveryFailure(trace, id),
    );
  const keyLabelOf = (/** @type {number} */ id) => run.ui.spacetime?.keyLabel(run, id, now);
  const received = sent.filter((id) => to[id] === emphasis?.node && keyLabelOf(id));
  const sentByNode = sent.filter(
    (id) => from[id] === emphasis?.node && messageAppearance(scene, id).value && !keyLabelOf(id),
  );
  const latest = max(sentByNode, (id) => departed[id]);
  const drawnTexts = new Set();
  for (const id of [...received, ...sentByNode.filter((id) => departed[id] === latest)]) {
    const text = keyLabelOf(id) ?? messageLabel(trace, id);
    const line = messageLine(scene, layout, id);
    const places = LABEL_FRACTIONS.filter(
      (fraction) => fraction < elapsedFraction(scene, layout, line),
    ).map((fraction) =>
      labelBox(text, pointBetween(line.from, line.to, fraction), layout, layout.scale),
    );
    const box = !drawnTexts.has(text) && placeLabel(places, occupiedBoxes);
    if (!box) continue;
    drawnTexts.add(text);
    drawLabel(pen, text, box, 'label-strong');
    if (keyLabelOf(id)) addRoundedRect(pen, box, 3).paint('selected', { width: 1.5 });
  }
}

/**
 * The area of the picture in which labels may be placed.
 * @param {SpacetimeLayout} layout
 */
const labelArea = (layout) => boxAt(layout, layout.time, { start: 0, end: layout.lanes.end });

/**
 * @param {string} text
 * @param {Point} at
 * @param {SpacetimeLayout} layout
 * @param {number} scale
 */
function labelBox(text, at, layout, scale) {
  const area = labelArea(layout);
  const half = estimateTextWidth(text, scale * FONT_SIZE_MIN, 600) / 2 + 4;
  const x = clamp(at.x, area.x + half + 2, layout.size.width - half - 2);
  const y = clamp(at.y, area.y + 12, area.y + area.height - 8);
  return boxAround({ x, y: y - 1 }, half, (scale * LABEL_HEIGHT) / 2);
}

/**
 * @param {Pen} pen
 * @param {string} text
 * @param {Box} box
 * @param {string} style
 */
function drawLabel(pen, text, { x, y, width, height }, style) {
  const size = (FONT_SIZE_MIN * height) / LABEL_HEIGHT;
  pen.rect(x, y, width, height).paint('label-plate');
  pen.text(text, x + width / 2, y + height / 2 + 0.375 * size, style, { size });
}

/**
 * @param {SpacetimeScene} scene
 * @param {number} id
 * @param {boolean} isDetailed
 * @returns {string}
 */
function arrowLabel({ trace, index }, id, isDetailed) {
  const { messages } = trace;
  // Blocks and control messages carry no value.
  const hasLabel = trace.header.program || sentValue(trace, id) !== null;
  const value = hasLabel ? messageLabel(trace, id) : '';
  if (!isDetailed) return value;
  const path = [...index.relayPath(id), messages.to[id]].join(' › ');
  const content = hasLabel ? `${path}: ${value}` : path;
  const failure = deliveryFailure(trace, id);
  if (failure !== null) return `${content}, ${t(`spacetime-failures.${failure}`)}`;
  const held = messageLabel(trace, id, messages.held[id]);
  return index.isLie(id) ? `${path}: ${t('spacetime-lie', { held, value })}` : content;
}
