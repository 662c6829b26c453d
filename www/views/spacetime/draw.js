// Draws the space-time diagram: a lifeline for each node, a band for each round, and an arrow for
// each message. Lies are dashed, lost messages are crossed out, and withheld ones are dotted.

import { cross, glyph } from '../../draw/figures.js';
import { textWidth } from '../../draw/pen.js';
import { boxAround, overlap, wrapText } from '../../draw/text-layout.js';
import { fittedValue, messageLabel, valueStyle } from '../../draw/values.js';
import { t } from '../../i18n/index.js';
import { programKindOf } from '../../trace/fields.js';
import { valueName } from '../../trace/votes.js';
import { timeText } from '../../ui/names.js';

/** @import { Box, Pen } from '../../draw/pen.js' */
/** @import { Target } from '../../store/state.js' */
/** @import { Trace } from '../../trace/decode.js' */
/** @import { Index } from '../../trace/trace-index.js' */
/** @import { SpacetimeLayout } from './layout.js' */

/**
 * @typedef {Object} SpacetimeScene
 * @property {Trace} trace
 * @property {Index} index
 * @property {number} now
 * @property {Target | null} selection
 * @property {Target | null} hover
 * @property {Set<number>} [told] the messages in the sentences of a counterexample
 * @property {boolean} [many]     arrows are so close together that they must be thin
 */

/** With more arrows in the window, nobody could tell them apart. */
const ARROWS_MAX = 700;
/** Narrower lanes have no lifeline. */
const LANE_MIN = 3;
const BANDS_MAX = 400;
const MANY = 150;
/** The radius of a step's number. */
const STEP_RADIUS = 11;

/**
 * @param {Pen} pen
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 */
export function drawSpacetime(pen, scene, layout) {
  const ids = messagesIn(scene, layout);
  drawBands(pen, scene, layout);
  drawLifelines(pen, scene, layout);
  // If there are too many messages, only those of the selection are drawn.
  const shown = ids ?? focused(scene, 'message').filter((id) => id < scene.trace.messages.length);
  const many = shown.length > MANY;
  drawMessages(pen, { ...scene, many }, layout, shown);
  if (layout.lane >= LANE_MIN) {
    drawWithheld(pen, scene, layout);
    drawMarks(pen, scene, layout);
  }
  drawPlayhead(pen, scene, layout);
  drawLabels(pen, { ...scene, many }, layout, shown);
  drawSteps(pen, layout);
  drawHead(pen, scene, layout);
  drawFoot(pen, scene, layout, ids);
}

/** @param {SpacetimeScene} scene @param {SpacetimeLayout} layout
 * @returns {number} about how many messages are under way in the window */
function countIn({ index }, { from, until }) {
  return Math.max(0, index.counts(until).departed - index.counts(from).arrived);
}

/**
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 * @returns {number[] | null}  the messages to draw as arrows; null where they are too many
 */
export function messagesIn(scene, layout) {
  if (countIn(scene, layout) > 2 * ARROWS_MAX || layout.lane < LANE_MIN) return null;
  const ids = scene.index.inFlightDuring(layout.from, layout.until);
  return ids.length > ARROWS_MAX ? null : ids;
}

/** @param {SpacetimeScene} scene @param {Target['kind']} kind
 * @returns {number[]} the nodes or messages that are selected or under the pointer */
const focused = ({ selection, hover }, kind) =>
  [selection, hover].flatMap((target) => (target?.kind === kind ? target.id : []));

/** @param {Pen} pen @param {SpacetimeScene} scene @param {SpacetimeLayout} layout */
function drawBands(pen, { index }, layout) {
  const bands = index.roundBands();
  const visible = bands.filter(({ from, to }) => to >= layout.from && from <= layout.until);
  if (visible.length > BANDS_MAX) return;
  let free = -Infinity;
  for (const { round, from, to } of visible) {
    const next = bands[bands.findIndex((band) => band.round === round) + 1];
    const [top, end] = [layout.y(from), layout.y(Math.max(from, next ? next.from : to))];
    if (round % 2 === 0) {
      pen.rect(0, top, layout.size.width, Math.max(end - top, 1)).paint('band-even');
    }
    if (top < free) continue;
    const label = Math.max(top + 13, layout.head + 13);
    if (label > end + 2) continue;
    pen.text(t('spacetime-round', { round }), 6, label, 'band-text');
    free = label + 2;
  }
}

/** Draws the lifelines, and highlights those of the selected nodes.
 * @param {Pen} pen @param {SpacetimeScene} scene @param {SpacetimeLayout} layout */
function drawLifelines(pen, scene, { x, y, lane, head, foot, size, steps }) {
  const [{ n, ticks }, wide] = [scene.trace.header, Math.min(lane, 26)];
  for (const node of focused(scene, 'node').filter((id) => id < n))
    pen.rect(x(node) - wide / 2, head, wide, size.height - head - foot).paint('lane-near');
  if (lane < LANE_MIN) return;
  const top = Math.max(head, steps[0]?.y ?? y(0));
  const bottom = Math.min(size.height - foot, y(ticks) + 6);
  for (let node = 0; node < n; node++) {
    pen.move(x(node), top).line(x(node), bottom).paint('lifeline');
  }
}

/** Draws values, coin tosses and decisions on the lifelines.
 * @param {Pen} pen @param {SpacetimeScene} scene @param {SpacetimeLayout} layout */
function drawMarks(pen, { trace: { header, events }, index, now }, layout) {
  const r = Math.min(9, Math.max(4, layout.lane * 0.3));
  for (let node = 0; node < header.n; node++) {
    const marks = index.nodeEvents(node, layout.from, layout.until);
    if (marks.length > ARROWS_MAX) continue;
    for (const event of marks) {
      const kind = header.kinds[events.kind[event]];
      const value = valueName(header, events.value[event]);
      if (value === null || kind === 'silence') continue;
      const faint = events.time[event] > now;
      // The number of a step is on the lifeline, so its mark stands beside it.
      const step =
        layout.steps.find((one) => one.event === event) ??
        layout.steps.findLast((one) => one.node === node && one.tick === events.time[event]);
      const x = layout.x(node) + (step ? STEP_RADIUS + r + 3 : 0);
      const at = { x, y: step?.y ?? layout.firstY(events.time[event]), opacity: faint ? 0.3 : 1 };
      pen.group(at, () => drawMark(pen, kind, value, kind === 'decide' ? r : r * 0.62));
    }
  }
}

/** @param {Pen} pen @param {string} kind @param {string} value @param {number} r */
function drawMark(pen, kind, value, r) {
  if (kind === 'toss') pen.ellipse(0, 0, r).paint(`coin.${value}`);
  else if (kind === 'decide') {
    pen.rect(-r, -r, 2 * r, 2 * r).paint(`decided.${value}`);
    const { text, size } = fittedValue(value, 2 * r, r * 1.4);
    pen.text(text, 0, r * 0.5, 'flag-text', { size });
  } else glyph(pen, valueStyle(value).shape, 0, 0, r).paint(`dot.${value}`);
}

/** Writes the numbers of a counterexample's steps on the lifelines.
 * @param {Pen} pen @param {SpacetimeLayout} layout */
function drawSteps(pen, { steps, x }) {
  steps.forEach(({ node = null, y, isCurrent }, index) => {
    if (node === null) return;
    pen.ellipse(x(node), y, STEP_RADIUS).paint(isCurrent ? 'step-now' : 'step');
    pen.text(String(index + 1), x(node), y + 4, 'label-strong');
  });
}

/** @param {Pen} pen @param {SpacetimeScene} scene @param {SpacetimeLayout} layout */
function drawPlayhead(pen, { now }, { size, head, foot, y, steps }) {
  const at = steps.find((step) => step.isCurrent && step.tick === now)?.y ?? y(now);
  if (at < head - 1 || at > size.height - foot + 1) return;
  pen.move(0, at).line(size.width, at).paint('playhead', { width: 1.6 });
  pen.text(timeText(now), size.width - 6, at > head + 24 ? at - 5 : at + 14, 'now-text');
}

/** Draws the nodes above their lifelines. In narrow lanes, only some have their number.
 * @param {Pen} pen @param {SpacetimeScene} scene @param {SpacetimeLayout} layout */
function drawHead(pen, scene, { x, lane, head, size }) {
  pen.rect(0, 0, size.width, head).paint('ground-plain');
  pen.move(0, head).line(size.width, head).paint('ring');
  const r = Math.min(15, lane * 0.4);
  for (let node = 0; node < scene.trace.header.n; node++) {
    const isFocused = focused(scene, 'node').includes(node);
    if (r < 7 && node % Math.ceil(26 / lane) !== 0 && !isFocused) continue;
    pen.group({ x: x(node), y: head - r - 8, data: { node } }, () => {
      if (r < 7) pen.text(String(node), 0, 6, isFocused ? 'count-strong' : 'count');
      else drawNode(pen, scene, node, r);
    });
  }
}

/** @param {Pen} pen @param {SpacetimeScene} scene @param {number} node @param {number} r */
function drawNode(pen, scene, node, r) {
  const { trace, index, now } = scene;
  const value = valueName(trace.header, index.decision(now, node) ?? index.votes.held(now, node));
  if (focused(scene, 'node').includes(node))
    pen.ellipse(0, 0, r + 6).paint('selected', { width: 2 });
  if (index.faults.byzantine(now, node)) pen.ellipse(0, 0, r + 3).paint('byzantine-ring');
  pen.ellipse(0, 0, r).paint(value === null ? 'node' : `node-held.${value}`);
  const size = Math.min(13, r);
  pen.text(String(node), 0, size * 0.36, 'node-text', { size });
}

/** @param {Pen} pen @param {SpacetimeScene} scene @param {SpacetimeLayout} layout
 * @param {number[] | null} ids */
function drawFoot(pen, scene, layout, ids) {
  const { width, height } = layout.size;
  pen.rect(0, height - layout.foot, width, layout.foot).paint('ground-plain');
  const reason = layout.lane < LANE_MIN ? 'spacetime-lanes' : 'spacetime-too-many';
  const text = ids
    ? t('spacetime-each', { seen: ids.length, all: scene.trace.messages.length })
    : t(reason, { seen: countIn(scene, layout) });
  const lines = wrapText(text, width - 16, 12);
  const top = height - layout.foot / 2 + 5 - 7.5 * (lines.length - 1);
  lines.forEach((line, i) => pen.text(line, width / 2, top + 15 * i, 'graph-caption'));
}

const WITHHELD_MAX = 200;
const LABELS_MAX = 24;
/** Equal labels of kinds are at least this far apart in time, in pixels. */
const REPEAT_MIN = 90;
/** The opacity of future messages. */
const LATER = 0.22;

/** @typedef {{x1: number, y1: number, x2: number, y2: number}} Line */

/**
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 * @param {number} id
 * @returns {Line}  of a whole message
 */
export function lineOf({ trace: { messages } }, { x, y, firstY, steps }, id) {
  const [departed, arrived] = [messages.departed[id], messages.arrived[id]];
  // One tick may have several steps. A message leaves or arrives at the one that tells of it.
  const stepAt = (/** @type {number} */ tick) =>
    steps.find((step) => step.message === id && step.tick === tick);
  return {
    x1: x(messages.from[id]),
    y1: stepAt(departed)?.y ?? y(departed),
    x2: x(messages.to[id]),
    y2: stepAt(arrived)?.y ?? firstY(arrived),
  };
}

/** @param {SpacetimeScene} scene @param {number} id @returns {boolean} whether the message, its
 * sender or its receiver is selected */
function isNear(scene, id) {
  const ends = [scene.trace.messages.from[id], scene.trace.messages.to[id]];
  return isSelected(scene, id) || focused(scene, 'node').some((node) => ends.includes(node));
}

/** @param {SpacetimeScene} scene @returns {boolean} whether anything is selected */
const hasFocus = ({ selection, hover }) => selection !== null || hover !== null;

/** @param {SpacetimeScene} scene @param {number} id @returns {number} */
function opacityOf(scene, id) {
  if (scene.told?.size) return scene.told.has(id) || isSelected(scene, id) ? 1 : 0.4;
  if (scene.trace.messages.departed[id] > scene.now) return LATER;
  return hasFocus(scene) && !isNear(scene, id) ? 0.4 : 1;
}

/**
 * @param {Pen} pen @param {SpacetimeScene} scene @param {SpacetimeLayout} layout
 * @param {number[]} ids
 */
function drawMessages(pen, scene, layout, ids) {
  const isEmphasized = (/** @type {number} */ id) => scene.index.isLie(id) || isNear(scene, id);
  const ordered = [...ids.filter((id) => !isEmphasized(id)), ...ids.filter(isEmphasized)];
  for (const id of ordered) {
    const opacity = opacityOf(scene, id);
    pen.group({ opacity, data: { message: id } }, () => drawMessage(pen, scene, layout, id));
  }
}

/** @param {Pen} pen @param {SpacetimeScene} scene @param {SpacetimeLayout} layout
 * @param {number} id */
function drawMessage(pen, scene, layout, id) {
  const [{ header, messages }, tick] = [scene.trace, scene.now];
  const { x1, y1, x2, y2 } = lineOf(scene, layout, id);
  const value = valueName(header, messages.value[id]) ?? 'u';
  const selected = isSelected(scene, id);
  const isHighlighted = selected || scene.told?.has(id);
  if (selected) {
    pen.move(x1, layout.y(messages.queued[id])).line(x1, y1).paint('relay-path', { width: 5 });
    pen.move(x1, y1).line(x2, y2).paint('relay-path', { width: 7 });
  }
  pen.move(x1, y1).line(x2, y2);
  if (scene.index.isLie(id)) pen.paint(isHighlighted ? 'lie-strong' : 'lie');
  else pen.paint(`ride.${value}`, { width: isHighlighted ? 2 : scene.many ? 0.7 : 1.1 });
  const failure = failureOf(scene, id);
  if (failure !== null) {
    // A message that is on its way when the run ends is not lost.
    const isUnfinished = failure === 'cut' && messages.arrived[id] >= header.ticks;
    const at = { x: x2 - (x2 - x1) * 0.1, y: y2 - (y2 - y1) * 0.1 };
    if (!isUnfinished) pen.group(at, () => cross(pen, 4).paint('cut'));
    return;
  }
  const r = Math.max(2.4, Math.min(4.6, layout.lane * 0.16));
  const angle = Math.atan2(y2 - y1, x2 - x1);
  const { shape } = valueStyle(value);
  glyph(pen, shape, x2 - Math.cos(angle) * r, y2 - Math.sin(angle) * r, r).paint(`dot.${value}`);
  if (messages.departed[id] > tick || messages.arrived[id] <= tick) return;
  const x = x1 + ((x2 - x1) * (layout.y(tick) - y1)) / Math.max(y2 - y1, 0.001);
  pen.ellipse(x, layout.y(tick), r + 1.2).paint('halo', { width: 1.4 });
  glyph(pen, shape, x, layout.y(tick), r).paint(`dot.${value}`);
}

/** @param {SpacetimeScene} scene @param {number} id */
const isSelected = (scene, id) => focused(scene, 'message').includes(id);

/** Why the receiver did not get it, if so. @param {SpacetimeScene} scene @param {number} id
 * @returns {string | null} */
function failureOf({ trace: { header, messages } }, id) {
  const outcome = header.outcomes[messages.outcome[id]];
  return ['delivered', 'pending', 'withheld'].includes(outcome) ? null : outcome;
}

/** Draws a dotted arrow for each message that a Byzantine node did not send. @param {Pen} pen
 * @param {SpacetimeScene} scene @param {SpacetimeLayout} layout */
function drawWithheld(pen, { trace: { messages }, index, now }, layout) {
  const ids = index.withheld(layout.until, layout.until - layout.from + 1);
  for (const id of ids.slice(0, WITHHELD_MAX)) {
    const [x, queued] = [layout.x(messages.from[id]), messages.queued[id]];
    const y = layout.steps.find(({ message }) => message === id)?.y ?? layout.y(queued);
    const reach = (layout.x(messages.to[id]) - x) * 0.82;
    pen.group({ x, y, opacity: queued > now ? LATER : 1, data: { message: id } }, () => {
      pen.move(0, 0).line(reach, 10).paint('silence');
      pen.ellipse(reach, 10, 3).paint('silence');
    });
  }
}

/** Labels the messages of a counterexample, or else of the selection. Without a selection, or
 * around a counterexample, the other messages with a kind follow where there is room.
 * @param {Pen} pen @param {SpacetimeScene} scene @param {SpacetimeLayout} layout
 * @param {number[]} ids */
function drawLabels(pen, scene, layout, ids) {
  const { told, trace, now } = scene;
  const isMain = (/** @type {number} */ id) => (told?.size ? told.has(id) : isNear(scene, id));
  const selected = ids.filter((id) => isSelected(scene, id));
  const others = ids.filter((id) => !isSelected(scene, id));
  const kinds =
    scene.many || (hasFocus(scene) && !told?.size)
      ? []
      : others.filter(
          (id) => !isMain(id) && trace.messages.departed[id] <= now && programKindOf(trace, id),
        );
  /** @type {(Box & { text: string })[]} */
  const taken = [];
  for (const id of [...selected, ...others.filter(isMain), ...kinds]) {
    if (taken.length === LABELS_MAX) break;
    const { x1, y1, x2, y2 } = lineOf(scene, layout, id);
    const middleY = (y1 + y2) / 2;
    const visible = middleY > layout.head + 4 && middleY < layout.size.height - layout.foot;
    if (!visible && !isSelected(scene, id)) continue;
    const text = labelOf(scene, id, isSelected(scene, id));
    const half = textWidth(text, 11.5, 600) / 2 + 4;
    const middle = Math.min(Math.max((x1 + x2) / 2, half + 2), layout.size.width - half - 2);
    const y = Math.min(Math.max(middleY, layout.head + 12), layout.size.height - layout.foot - 8);
    const box = boxAround({ x: middle, y: y - 1 }, half, 8);
    const repeats = taken.some((one) => one.text === text && Math.abs(one.y - box.y) < REPEAT_MIN);
    if (taken.some((one) => overlap(one, box)) || (repeats && kinds.includes(id))) continue;
    taken.push({ ...box, text });
    pen.rect(box.x, box.y, box.width, box.height).paint('label-plate');
    pen.text(text, middle, y + 3.5, scene.index.isLie(id) ? 'label-lie' : 'label-strong');
  }
}

/** @param {SpacetimeScene} scene @param {number} id @param {boolean} whole @returns {string} */
function labelOf(scene, id, whole) {
  const [{ messages }, { index }] = [scene.trace, scene];
  const letter = (/** @type {number} */ value) => messageLabel(scene.trace, id, value);
  const value = letter(messages.value[id]);
  if (!whole) return value;
  const path = [...index.path(id), messages.to[id]].join(' › ');
  const failure = failureOf(scene, id);
  if (failure !== null) return `${path}: ${value}, ${t(`spacetime-failures.${failure}`)}`;
  const held = letter(messages.held[id]);
  return `${path}: ${index.isLie(id) ? t('spacetime-lie', { held, value }) : value}`;
}
