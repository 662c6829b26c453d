// Draws the marks on the lifelines of the space-time diagram. They show values, coin tosses,
// decisions and the step numbers of a counterexample. The algorithm's UI can add vote counts
// (tallies) and captions.

import { drawValueSymbol, addRect, addRoundedRect, drawCenteredText } from '../../draw/glyphs.js';
import { estimateTextWidth } from '../../draw/pen.js';
import { ORIGIN } from '../../draw/points.js';
import { boxAround, boxCenter, placeLabel, FONT_SIZE_MIN } from '../../draw/text-layout.js';
import { fitValueText } from '../../draw/values.js';
import { eventKind } from '../../trace/decode.js';
import { valueName } from '../../trace/votes.js';
import { clamp } from '../../trace/clamp.js';
import { ARROWS_MAX } from './arrows.js';
import { pointAt } from './layout.js';
import { spacetimeFormat, lastDrawnTick } from './scene.js';

/** @import { Box, Pen, Point } from '../../draw/pen.js' */
/** @import { SpacetimeLayout } from './layout.js' */
/** @import { Emphasis, Note, SpacetimeScene } from './scene.js' */

/** @typedef {NonNullable<Note['tally']> & { box: Box, node: number }} PlacedTally */
/** @typedef {{ lines: Note['captions'], box: Box, node: number }} PlacedCaptions */

/** The radius of the circle around a step's number, in px. */
const STEP_RADIUS = 11;
const FUTURE_OPACITY = 0.3;
/**
 * The dimensions of a box with a vote count, and of a caption beside a lifeline, in px at scale 1.
 */
const TALLY_DIMENSIONS = { size: FONT_SIZE_MIN, height: 18, padding: 5 };
const CAPTION_DIMENSIONS = { size: FONT_SIZE_MIN, height: 13, gap: 10 };
/**
 * Vote counts and captions are drawn on the lifelines only if these are at least this far apart, in
 * px.
 */
const NOTE_LANE_MIN = 36;

/**
 * Draws values, coin tosses, decisions and mined blocks.
 * @param {Pen} pen
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 */
export function drawMarks(pen, scene, layout) {
  const { header, events } = scene.trace;
  const { holdsValues } = spacetimeFormat(scene.run);
  const r = clamp(layout.lane * 0.3, 4, 8.5 * layout.scale);
  for (let node = 0; node < header.n; node++) {
    const marks = scene.index.stateEvents(node, layout.from, lastDrawnTick(scene, layout));
    if (marks.length > ARROWS_MAX) continue;
    for (const event of marks) {
      const kind = eventKind(scene.trace, event);
      const tick = events.time[event];
      const value = valueName(header, events.value[event]);
      const opacity = tick > scene.now ? FUTURE_OPACITY : 1;
      if (kind === 'mine') {
        const name = scene.run.ui.blockName?.(scene.run, events.about[event]) ?? '';
        const at = pointAt(layout, layout.along(tick), layout.across(node));
        pen.group({ ...at, opacity }, () => drawBlockName(pen, name));
      }
      if (value === null || kind === 'silence') continue;
      if (!holdsValues && kind !== 'decide' && kind !== 'toss') continue;
      if (kind === 'decide' && scene.index.faults.isByzantine(tick, node)) continue;
      // If the number of a counterexample's step is drawn at this point of the lifeline, draw the
      // mark beside that number.
      const step =
        layout.steps.find((candidate) => candidate.event === event) ??
        layout.steps.findLast((candidate) => candidate.node === node && candidate.tick === tick);
      const across = layout.across(node) + (step ? STEP_RADIUS + r + 3 : 0);
      const at = pointAt(layout, step?.along ?? layout.firstAlong(tick), across);
      pen.group({ ...at, opacity }, () =>
        drawMark(pen, kind, value, kind === 'decide' ? r : r * 0.62),
      );
    }
  }
}

/**
 * Draws a block's name in a small box at the pen's origin.
 * @param {Pen} pen
 * @param {string} name
 */
export function drawBlockName(pen, name) {
  addRoundedRect(
    pen,
    boxAround(ORIGIN, estimateTextWidth(name, FONT_SIZE_MIN, 700) / 2 + 4, 8),
    3,
  ).paint('mark');
  pen.text(name, 0, 4, 'count-strong');
}

/**
 * @param {Pen} pen
 * @param {string} kind
 * @param {string} value
 * @param {number} r
 */
function drawMark(pen, kind, value, r) {
  if (kind === 'toss') pen.ellipse(0, 0, r).paint(`coin.${value}`);
  else if (kind === 'decide') {
    addRect(pen, boxAround(ORIGIN, r)).paint(`decided.${value}`);
    const { text, size } = fitValueText(value, 2 * r, r * 1.4);
    if (2 * r >= size) drawCenteredText(pen, text, ORIGIN, 'flag-text', size);
  } else drawValueSymbol(pen, value, 0, 0, r);
}

/**
 * Numbers the steps of a counterexample. Each number is drawn in a circle on the lifeline of the
 * node that takes the step.
 * @param {Pen} pen
 * @param {SpacetimeLayout} layout
 */
export function drawSteps(pen, layout) {
  layout.steps.forEach(({ node = null, along, isCurrent }, index) => {
    if (node === null) return;
    const { x, y } = pointAt(layout, along, layout.across(node));
    pen
      .ellipse(x, y, STEP_RADIUS)
      .paint(isCurrent ? 'bubble' : 'mark', { width: isCurrent ? 3 : 1.4 });
    pen.text(String(index + 1), x, y + 4, 'label-strong');
  });
}

/**
 * Positions the vote counts and captions on the nodes' lifelines, up to the current tick. If two
 * would overlap, only the later one is kept.
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 */
export function placeNotes({ run, now, emphasis }, layout) {
  const { spacetime } = run.ui;
  /** @type {PlacedTally[]} */
  const tallies = [];
  /** @type {PlacedCaptions[]} */
  const captions = [];
  const hasRoom = layout.lane >= NOTE_LANE_MIN && layout.steps.length === 0;
  if (!spacetime || !hasRoom) return { tallies, captions };
  /** @type {Box[]} */
  const occupiedBoxes = [];
  for (let node = 0; node < run.trace.header.n; node++) {
    const notes = spacetime.notesOf(run, node, layout.from, Math.min(now, layout.until));
    const visibleNotes = emphasis ? withFinalTallies(emphasis, node, notes) : notes;
    for (const { tick, tally, captions: lines } of visibleNotes.toReversed()) {
      const at = pointAt(layout, layout.along(tick), layout.across(node));
      const tallyBox = tally && tallyBoxAt(at, tally.text, layout);
      if (tallyBox && placeLabel([tallyBox], occupiedBoxes))
        tallies.push({ ...tally, box: tallyBox, node });
      const box = lines.length > 0 && placeLabel(captionBoxesAt(at, lines, layout), occupiedBoxes);
      if (box) captions.push({ lines, box, node });
    }
  }
  return { tallies, captions };
}

/**
 * Reduces the vote counts on a node's lifeline when a lesson emphasizes a node. Only that node keeps
 * counts, and only the final value of each, with its name.
 * @param {Emphasis} emphasis
 * @param {number} node
 * @param {Note[]} notes
 * @returns {Note[]}
 */
function withFinalTallies(emphasis, node, notes) {
  const hasTallies = [null, node].includes(emphasis.node);
  return notes.map((note) => {
    const { tally } = note;
    const isLast = note === notes.findLast((other) => other.tally?.name === tally?.name);
    // Hide a count of just one vote, because it would look like the node's own vote.
    if (!tally || !hasTallies || !isLast || tally.total === 1) return { ...note, tally: null };
    return { ...note, tally: { ...tally, text: `${tally.name}: ${tally.text}` } };
  });
}

/**
 * A box around a point, moved sideways into the picture if that is necessary.
 * @param {Point} at
 * @param {number} width
 * @param {number} height
 * @param {SpacetimeLayout} layout
 */
function boxInside({ x, y }, width, height, { size, time, isSideways }) {
  const clampedX = clamp(x, (isSideways ? time.start : 0) + width / 2, size.width - width / 2 - 2);
  return boxAround({ x: clampedX, y }, width / 2, height / 2);
}

/**
 * @param {Point} at
 * @param {string} text
 * @param {SpacetimeLayout} layout
 */
function tallyBoxAt(at, text, layout) {
  const width = estimateTextWidth(text, TALLY_DIMENSIONS.size, 700) + 2 * TALLY_DIMENSIONS.padding;
  return boxInside(at, layout.scale * width, layout.scale * TALLY_DIMENSIONS.height, layout);
}

/**
 * The two candidate boxes for captions: below a point, and above it.
 * @param {Point} at
 * @param {Note['captions']} lines
 * @param {SpacetimeLayout} layout
 */
function captionBoxesAt({ x, y }, lines, layout) {
  const widths = lines.map(({ text }) => estimateTextWidth(text, CAPTION_DIMENSIONS.size, 600));
  const height = layout.scale * CAPTION_DIMENSIONS.height * lines.length;
  const distance = layout.scale * CAPTION_DIMENSIONS.gap + height / 2;
  return [y + distance, y - distance].map((middle) =>
    boxInside({ x, y: middle }, layout.scale * Math.max(...widths), height, layout),
  );
}

/**
 * Draws a vote count. It is outlined at first, and filled once it has reached its quorum.
 * @param {Pen} pen
 * @param {NonNullable<Note['tally']>} tally
 * @param {Box} box
 */
export function drawTally(pen, { text, value, isReached }, box) {
  const size = (TALLY_DIMENSIONS.size * box.height) / TALLY_DIMENSIONS.height;
  addRoundedRect(pen, box).paint(`${isReached ? 'plate' : 'message'}.${value}`);
  const style = isReached ? 'flag-text' : `value-text.${value}`;
  drawCenteredText(pen, text, boxCenter(box), style, size);
}

/**
 * Draws the vote counts and captions on the lifelines, at the positions that `placeNotes` has
 * computed.
 * @param {Pen} pen
 * @param {ReturnType<typeof placeNotes>} notes
 * @param {SpacetimeLayout} layout
 */
export function drawNotes(pen, { tallies, captions }, { scale }) {
  for (const tally of tallies)
    pen.group({ data: { counted: tally.node } }, () => drawTally(pen, tally, tally.box));
  for (const { lines, box } of captions) {
    lines.forEach(({ text, value }, i) => {
      const baseline = box.y + scale * CAPTION_DIMENSIONS.height * (i + 0.85);
      const size = scale * CAPTION_DIMENSIONS.size;
      pen.text(text, box.x + box.width / 2, baseline, `change.${value}`, { size });
    });
  }
}
