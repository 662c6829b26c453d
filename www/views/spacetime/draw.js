// Draws the space-time diagram, which has a lifeline for each node, a band for each phase or round,
// and an arrow for each message. This module also finds the node or message under the pointer.

import { least, range } from 'd3-array';
import { addPath, distanceToSegment } from '../../draw/arrow.js';
import { drawCrown, drawCross, drawMask, addRect, addRoundedRect } from '../../draw/glyphs.js';
import { estimateTextWidth } from '../../draw/pen.js';
import {
  boxAround,
  identifierParts,
  shortenToFit,
  placeLabel,
  FONT_SIZE_MIN,
  wrapText,
} from '../../draw/text-layout.js';
import { t } from '../../i18n/index.js';
import { groupItems, itemsUpTo } from '../../trace/binary-search.js';
import { isClient } from '../../trace/client-commands.js';
import { eventKind } from '../../trace/decode.js';
import { eventsByKind } from '../../trace/events-by-kind.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { finalOutcome } from '../../trace/messages.js';
import { valueName } from '../../trace/votes.js';
import { clamp } from '../../trace/clamp.js';
import { joinSentences } from '../../ui/events.js';
import { customNames, shortLabel, timeText } from '../../ui/names.js';
import {
  estimateArrowCount,
  drawMessages,
  drawKeyLabels,
  drawLabels,
  drawWithheld,
  LANE_WIDTH_MIN,
  messageLine,
  visibleMessages,
} from './arrows.js';
import { drawHistory } from './history.js';
import { boxAt, NAME_ROW, NAME_ROWS, toDiagramCoordinates, pointAt } from './layout.js';
import { drawMarks, drawNotes, drawSteps, placeNotes } from './marks.js';
import { shadedBands } from './phases.js';
import { focusedIds, spacetimeFormat, lastDrawnTick } from './scene.js';

/** @import { Box, Pen, Point } from '../../draw/pen.js' */
/** @import { Target } from '../../store/state.js' */
/** @import { SpacetimeLayout, Span } from './layout.js' */
/** @import { Phase } from './phases.js' */
/** @import { SpacetimeScene } from './scene.js' */

const BANDS_MAX = 400;
/** The font size of a phase's name at scale 1. */
const NAME_SIZE = FONT_SIZE_MIN;
/** The room in px that a line of a phase's name leaves free, because its font is bold. */
const NAME_MARGIN = 10;
/**
 * The radius of a node at scale 1, in px. Below `minRadius`, a node is drawn as its number only.
 */
const NODE_SIZE = { maxRadius: 14, minRadius: 8, gap: 8 };
/**
 * The width of a lifeline's highlight in px, which is also the minimum distance between node
 * numbers.
 */
const LANE_HIGHLIGHT_WIDTH = 26;
/** How close the pointer must be to an arrow to hit it, in px. */
const HIT_DISTANCE = 7;

/**
 * Draws the visible window of the space-time diagram.
 * @param {Pen} pen
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 */
export function drawSpacetime(pen, scene, layout) {
  const ids = visibleMessages(scene, layout);
  // If there are too many messages, only those of the selection are drawn.
  const isSent = (/** @type {number} */ id) =>
    id < scene.trace.messages.length && finalOutcome(scene.trace, id) !== 'withheld';
  const drawnIds = ids ?? focusedIds(scene, 'message').filter(isSent);
  const notes = ids ? placeNotes(scene, layout) : { tallies: [], captions: [] };
  const tallyBoxes = notes.tallies.map(({ box }) => box);
  drawBands(pen, scene, layout);
  drawLifelines(pen, scene, layout);
  drawPlayhead(pen, scene, layout);
  drawMessages(pen, scene, layout, drawnIds, tallyBoxes);
  if (layout.lane >= LANE_WIDTH_MIN) {
    drawWithheld(pen, scene, layout);
    drawMarks(pen, scene, layout);
    drawHistory(pen, scene, layout);
  }
  drawNodeHeader(pen, scene, layout);
  drawNotes(pen, notes, layout);
  if (scene.emphasis && focusedIds(scene, 'message').length === 0)
    drawKeyLabels(pen, scene, layout, [...tallyBoxes, ...notes.captions.map(({ box }) => box)]);
  else drawLabels(pen, scene, layout, drawnIds);
  drawSteps(pen, layout);
  if (!scene.isOnStage) drawFooter(pen, scene, layout, ids);
}

/**
 * Returns the range of px, perpendicular to the time axis, that all nodes' lifelines and the names
 * of the phases occupy.
 * @param {SpacetimeLayout} layout
 * @returns {Span}
 */
function crossSpan({ isSideways, lanes, scale, size }) {
  if (!isSideways) return { start: 0, end: size.width };
  const row = scale * NAME_ROW;
  return { start: lanes.start - row * NAME_ROWS.above, end: lanes.end + row * NAME_ROWS.below };
}

/**
 * Shades every second phase or round, and labels each with its name where there is room.
 * @param {Pen} pen
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 */
function drawBands(pen, scene, layout) {
  const bands = shadedBands(scene.run);
  const last = lastDrawnTick(scene, layout);
  const isVisible = (/** @type {Phase} */ { from, until }) => until >= layout.from && from <= last;
  if (bands.filter(isVisible).length > BANDS_MAX) return;
  let count = 0;
  let end = -1;
  for (const band of bands) {
    // Phases at the same time share one band.
    if (band.from < end) continue;
    end = band.until;
    count += 1;
    if (count % 2 === 1 || !isVisible(band)) continue;
    const along = { start: layout.along(band.from), end: layout.along(band.until) };
    addRect(pen, boxAt(layout, along, crossSpan(layout))).paint('ground');
  }
  /** @type {Box[]} */
  const occupiedBoxes = [];
  for (const band of bands.filter(isVisible)) {
    const lines = nameLines(band, layout);
    const box = placeLabel(nameBoxes(band, lines.length, layout), occupiedBoxes);
    if (!box) continue;
    const size = layout.scale * NAME_SIZE;
    for (const [i, line] of lines.entries()) {
      const text = shortenToFit(line, box.width, size, 600);
      pen.text(text, box.x + box.width / 2, box.y + size + i * NAME_ROW, 'band-text', { size });
    }
  }
}

/**
 * Breaks the name of a phase into lines, if it has to fit beside the lanes.
 * @param {Phase} band
 * @param {SpacetimeLayout} layout
 */
const nameLines = ({ name }, { isSideways, lanes }) =>
  isSideways ? [name] : wrapText(identifierParts(name), lanes.start - NAME_MARGIN, NAME_SIZE, '');

/**
 * Returns the boxes in which the name of a phase or round may be written, the best first.
 * @param {Phase} band
 * @param {number} lineCount
 * @param {SpacetimeLayout} layout
 * @returns {Box[]}
 */
function nameBoxes({ name, from, until, isInLowerHalf }, lineCount, layout) {
  const { time, lanes, scale } = layout;
  const start = Math.max(layout.along(from), time.start);
  const end = Math.min(layout.along(until), time.end);
  const row = scale * NAME_ROW;
  if (!layout.isSideways) {
    const tops = [start, start + row].filter((top) => top <= end);
    return tops.map((y) => ({ x: 2, y, width: lanes.start - 2, height: lineCount * row - 1 }));
  }
  const half = estimateTextWidth(name, scale * NAME_SIZE, 600) / 2 + 1;
  const x = clamp((start + end) / 2, time.start + half, time.end - half);
  const above = range(NAME_ROWS.above).map((i) => lanes.start - row * (i + 0.5));
  const below = range(NAME_ROWS.below).map((i) => lanes.end + row * (i + 0.5));
  const rows = isInLowerHalf ? [...below, ...above] : [...above, ...below];
  return rows.map((y) => boxAround({ x, y }, half, row / 2 - 0.5));
}

/**
 * Draws the lifelines, and highlights those of the selected nodes.
 * @param {Pen} pen
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 */
function drawLifelines(pen, scene, layout) {
  const { n, ticks } = scene.trace.header;
  const { time, lane, steps } = layout;
  const half = Math.min(lane, layout.scale * LANE_HIGHLIGHT_WIDTH) / 2;
  for (const node of new Set([
    ...focusedIds(scene, 'node'),
    scene.emphasis?.node ?? scene.storyNode ?? n,
  ])) {
    const across = { start: layout.across(node) - half, end: layout.across(node) + half };
    if (node < n) addRect(pen, boxAt(layout, time, across)).paint('followed');
  }
  if (lane < LANE_WIDTH_MIN) return;
  const start = Math.max(time.start, steps[0]?.along ?? 0);
  const end = Math.min(time.end, layout.along(ticks) + layout.padding / 2);
  for (let node = 0; node < n; node++) drawLifeline(pen, scene, layout, node, { start, end });
}

/** The events in which a node goes down or comes back, by node. */
const outagesByNode = memoizeWeak((/** @type {SpacetimeScene['trace']} */ trace) => {
  const events = eventsByKind(trace).events('crash', 'restart', 'offline', 'online');
  return groupItems(events, trace.events.node, trace.header.n);
});

/**
 * A lifeline is dotted while its node is down, and has a cross at each crash.
 * @param {Pen} pen
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 * @param {number} node
 * @param {Span} span
 */
function drawLifeline(pen, scene, layout, node, { start, end }) {
  const { faults } = scene.index;
  const at = (/** @type {number} */ along) => pointAt(layout, along, layout.across(node));
  const { events } = scene.trace;
  let from = start;
  let style = 'lifeline';
  for (const event of itemsUpTo(
    outagesByNode(scene.trace),
    node,
    events.time,
    lastDrawnTick(scene, layout),
  )) {
    const tick = events.time[event];
    const along = clamp(layout.along(tick), start, end);
    if (along > from) addPath(pen, { from: at(from), to: at(along) }).paint(style);
    if (eventKind(scene.trace, event) === 'crash' && tick >= layout.from)
      pen.group(at(along), () => drawCross(pen, 6 * layout.scale, 'crashed'));
    from = along;
    style = faults.isOffline(tick, node) ? 'link-closed' : 'lifeline';
  }
  addPath(pen, { from: at(from), to: at(end) }).paint(style);
}

/**
 * @param {Pen} pen
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 */
function drawPlayhead(pen, { now, isOnStage }, layout) {
  const { time, lanes } = layout;
  const along = layout.playheadAlong(now);
  if (along < time.start - 1 || along > time.end + 1) return;
  const breadth = layout.isSideways ? lanes : crossSpan(layout);
  const start = pointAt(layout, along, breadth.start);
  const end = pointAt(layout, along, breadth.end);
  pen.group({ opacity: isOnStage ? 0.35 : 1 }, () =>
    addPath(pen, { from: start, to: end }).paint('playhead'),
  );
  // On the stage, omit the time label, because the timeline below already shows it.
  if (isOnStage) return;
  const fitsBefore = along > time.start + (layout.isSideways ? 60 : 24);
  const fallbackOffset = layout.isSideways ? { x: 56, y: -5 } : { x: -6, y: 14 };
  const { x, y } = fitsBefore ? { x: -6, y: -5 } : fallbackOffset;
  pen.text(timeText(now), end.x + x, end.y + y, 'now-text');
}

/**
 * The radius of the nodes at the start of the lifelines, in px.
 * @param {SpacetimeLayout} layout
 * @returns {number}
 */
export const nodeRadius = ({ lane, scale }) => Math.min(scale * NODE_SIZE.maxRadius, lane * 0.4);

/**
 * The centre of a node's circle, just before the start of its lifeline.
 * @param {SpacetimeLayout} layout
 * @param {number} node
 */
export const nodePoint = (layout, node) =>
  pointAt(layout, layout.time.start - nodeRadius(layout) - NODE_SIZE.gap, layout.across(node));

/**
 * Draws the nodes at the start of their lifelines. If the lanes are narrow, it draws only the
 * short labels of some nodes.
 * @param {Pen} pen
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 */
function drawNodeHeader(pen, scene, layout) {
  const head = boxAt(layout, { start: 0, end: layout.time.start }, crossSpan(layout));
  addRect(pen, head).paint(scene.isOnStage ? 'paper' : 'surface');
  const isNumber = nodeRadius(layout) < NODE_SIZE.minRadius;
  for (let node = 0; node < scene.trace.header.n; node++) {
    const isFocused = focusedIds(scene, 'node').includes(node);
    if (isNumber && node % Math.ceil(LANE_HIGHLIGHT_WIDTH / layout.lane) !== 0 && !isFocused)
      continue;
    pen.group({ ...nodePoint(layout, node), data: { node } }, () => {
      const label = shortLabel(customNames(scene.trace.header), node);
      if (isNumber) pen.text(label, 0, 4, isFocused ? 'count-strong' : 'count');
      else drawNode(pen, scene, layout, node);
    });
  }
}

/**
 * @param {Pen} pen
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 * @param {number} node
 */
function drawNode(pen, scene, layout, node) {
  const { run, trace, index, now } = scene;
  const r = nodeRadius(layout);
  const held = spacetimeFormat(run).holdsValues ? index.votes.heldValue(now, node) : null;
  const isByzantine = index.faults.isByzantine(now, node);
  const value = isByzantine ? null : valueName(trace.header, index.decision(now, node) ?? held);
  const size = clamp(r, FONT_SIZE_MIN, 13 * layout.scale);
  const nameWidthMax =
    (layout.isSideways ? layout.time.start - NODE_SIZE.gap : layout.lane) - NODE_SIZE.gap;
  const customName = shortenToFit(customNames(trace.header)[node] ?? '', nameWidthMax, size, 600);
  const hasName = customName !== '' && estimateTextWidth(customName, size, 600) <= nameWidthMax;
  const name = hasName ? customName : shortLabel(customNames(trace.header), node);
  // A name stretches the circle, away from the lifeline.
  const rx = hasName ? Math.max(r, estimateTextWidth(name, size, 600) / 2 + 3) : r;
  const x = layout.isSideways ? r - rx : 0;
  const outline = (/** @type {number} */ margin) =>
    hasName
      ? addRoundedRect(pen, boxAround({ x, y: 0 }, rx + margin, r + margin))
      : pen.ellipse(0, 0, r + margin);
  if (focusedIds(scene, 'node').includes(node)) outline(5).paint('selected', { width: 2 });
  if (isClient(trace.header, node)) {
    pen.text(t('spacetime-client'), x, -0.2 * size, 'count');
    pen.text(name, x, 0.9 * size, 'node-text', { size });
    return;
  }
  outline(0).paint(value === null ? 'node' : `node-held.${value}`);
  pen.text(name, x, size * 0.36, 'node-text', { size });
  if (run.ui.spacetime?.isLeader(run, now, node))
    pen.group({ x, y: -r - 1, scale: r / 20 }, drawCrown);
  if (isByzantine) pen.group({ x: x + rx - 0.2 * r, y: 0.8 * r, scale: r / 20 }, drawMask);
}

/**
 * Explains why the diagram shows no arrows: either the lifelines are too close together, or there
 * are too many messages.
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 */
export const noArrowsText = (scene, layout) =>
  t(layout.lane < LANE_WIDTH_MIN ? 'spacetime-lanes' : 'spacetime-too-many', {
    seen: estimateArrowCount(scene, layout),
  });

/**
 * @param {Pen} pen
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 * @param {number[] | null} ids
 */
function drawFooter(pen, scene, layout, ids) {
  const { width, height } = layout.size;
  const top = height - layout.foot;
  pen.rect(0, top, width, layout.foot).paint('surface');
  const advice = layout.lane < LANE_WIDTH_MIN ? '' : t('spacetime-zoom-advice');
  const all = scene.index.messageCounts(Infinity).departed;
  const text = ids
    ? joinSentences(
        t('spacetime-each', { seen: ids.length, all }),
        !layout.isToScale && t('spacetime-uneven'),
      )
    : joinSentences(noArrowsText(scene, layout), advice);
  const lines = wrapText(text, width - 16, 12);
  const baseline = top + layout.foot / 2 + 5 - 7.5 * (lines.length - 1);
  lines.forEach((line, i) => pen.text(line, width / 2, baseline + 15 * i, 'caption-middle'));
}

/**
 * Returns the node or message at a point of the diagram, or null if there is none.
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 * @param {Point} point
 * @returns {Target | null}
 */
export function hitTest(scene, layout, point) {
  const { along, across } = toDiagramCoordinates(layout, point);
  if (along < layout.time.start) {
    const node = Math.floor((across - layout.lanes.start) / layout.lane);
    return node >= 0 && node < scene.trace.header.n ? { kind: 'node', id: node } : null;
  }
  if (scene.isOnStage && along > layout.along(scene.now) + HIT_DISTANCE) return null;
  /** @param {number} id */
  const distanceOf = (id) => distanceToSegment(messageLine(scene, layout, id), point);
  const id = least(visibleMessages(scene, layout) ?? [], distanceOf);
  return id !== undefined && distanceOf(id) < HIT_DISTANCE ? { kind: 'message', id } : null;
}
