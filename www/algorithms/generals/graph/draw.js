// Draws the execution graph, a diagram of who sent what to whom in each round, up to the
// current tick. Also finds the messages under the pointer.

import { maxIndex, min } from 'd3-array';
import { distanceToSegment, drawArrow } from '../../../draw/arrow.js';
import { addRect, addRoundedRect } from '../../../draw/glyphs.js';
import { distanceBetween, ORIGIN, pointAround } from '../../../draw/points.js';
import {
  boxAround,
  boxCenter,
  overlaps,
  placeLabel,
  FONT_SIZE_MIN,
} from '../../../draw/text-layout.js';
import { t, tFor } from '../../../i18n/index.js';
import { lockstepRound } from '../../../trace/lockstep.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import {
  drawLegend,
  legendEntry,
  falseMessageKey,
  LEGEND_HEIGHT,
  lineSymbol,
  withLegend,
} from '../../../views/stage/legend.js';
import { highlightStyle } from '../../../views/stage/scene.js';
import { isSigned } from '../orders.js';
import { orderName, shownFate } from '../signatures.js';
import { drawTag, tagBox, messageTag, arrowStyle } from '../stage/arrows.js';
import {
  hasVotes,
  LINE_HEIGHT,
  MARGIN,
  ROW_NAMES_WIDTH,
  NODE_RADIUS,
  roundSubtitle,
} from './layout.js';
import { drawColumnName, drawFault, faultIn, outcomeLetter, nameStyle, ORDERS } from './marks.js';
import {
  selectedBundle,
  endedMessages,
  executionGraph,
  messageOutcome,
  shortName,
  summarizeBundle,
} from './rounds.js';
import { drawEquality, drawTable, equalityText, traitorColumns } from './table.js';

/** @import { Box, Pen, Point } from '../../../draw/pen.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */
/** @import { GraphLayout } from './layout.js' */
/** @import { Bundle, Round } from './rounds.js' */

/** @typedef {Scene & { layout: GraphLayout }} Graph */

/** The radius of the disc for a message on an arrow. */
const DISC_RADIUS = 9;
/**
 * Where along an arrow the discs that represent its messages may be placed, as fractions of the
 * arrow's length. The first position that is free is used.
 */
const LABEL_POSITIONS = [0.3, 0.22, 0.4, 0.14, 0.5, 0.6, 0.7];
/** If an arrow has no free position, its label moves up or down by this many px. */
const LABEL_SHIFTS = [0, -10, 10, -20, 20];
/** A tag has whole words if its panel has at least this many px for each general. */
const WORDS_WIDTH_MIN = 96;
/** How close the pointer must be to an arrow to hit it, in px. */
const HIT_DISTANCE = 16;

/**
 * Draws the execution graph of a run of the generals: a panel with the messages of each round, a
 * table of what each general counted and decided, and the legend.
 * @param {Pen} pen
 * @param {Graph} graph
 */
export function drawGraph(pen, graph) {
  const { size } = graph.layout;
  drawPanels(pen, graph);
  const legend = { width: size.width - 2 * MARGIN, height: LEGEND_HEIGHT };
  pen.group({ x: MARGIN, y: size.height - LEGEND_HEIGHT }, () =>
    drawLegend(pen, legendEntries(graph), legend),
  );
}

/**
 * Returns the execution graph with its full legend, as a printable figure.
 * @param {Graph} graph
 */
export function graphFigure(graph) {
  const { width, height } = graph.layout.size;
  const size = { width, height: height - LEGEND_HEIGHT };
  return withLegend({ size, draw: (pen) => drawPanels(pen, graph) }, legendEntries(graph));
}

/**
 * @param {Pen} pen
 * @param {Graph} graph
 */
function drawPanels(pen, graph) {
  const { panels, headingHeight, isMatrix } = graph.layout;
  // No round is highlighted once the run has ended, so that the table of results stands out.
  const { header } = graph.trace;
  const current = graph.now < header.ticks && lockstepRound(header, graph.now)?.round;
  for (const { x, y, width, round, hasNames } of panels) {
    pen.group({ x, y, data: round ? { round: round.number } : { table: 1 } }, () => {
      if (hasNames) drawRowNames(pen, graph, round);
      if (!round) return drawTable(pen, graph, width);
      const { number } = round;
      if (number === current) pen.rect(0, -headingHeight - 5, width, 3).paint('current-round');
      pen.text(
        t('graph-round', { number }),
        0,
        FONT_SIZE_MIN - headingHeight,
        number === current ? 'current-round' : 'heading',
      );
      pen.text(
        roundSubtitle(graph.run, round),
        0,
        FONT_SIZE_MIN + LINE_HEIGHT - headingHeight,
        'note',
      );
      (isMatrix ? drawMatrix : drawRing)(pen, graph, round);
    });
  }
}

/**
 * Draws a general's symbol or name, in a group that selects the general when clicked.
 * @param {Pen} pen
 * @param {Graph} graph
 * @param {number} node
 * @param {Box} box
 * @param {() => void} draw
 */
function drawSelectable(pen, graph, node, box, draw) {
  const highlight = highlightStyle(graph, 'node', node);
  pen.group({ data: { node } }, () => {
    draw();
    if (highlight) addRoundedRect(pen, box).paint(highlight);
  });
}

/**
 * Draws a round with few generals as a ring: one arrow for each sender and receiver, with a disc
 * or a tag for each message.
 * @param {Pen} pen
 * @param {Graph} graph
 * @param {Round} round
 */
function drawRing(pen, graph, round) {
  const { nodes, route } = graph.layout;
  const selected = selectedBundle(graph);
  for (const bundle of round.bundles) {
    const ids = endedMessages(graph, bundle);
    const path = route(bundle.from, bundle.to);
    const values = ids
      .map((id) => messageOutcome(graph, id))
      .map((one) => (one === 'lost' ? null : one));
    if (bundle === selected) drawArrow(pen, path, 'relay-path', { width: 12, tip: null });
    const hasRejected = ids.some((id) => shownFate(graph, id) === 'rejected');
    const style = arrowStyle(values, ids.some(graph.index.carriesFalseValue), hasRejected);
    if (ids.length > 0) drawArrow(pen, path, style);
  }
  const occupiedBoxes = nodes.map((node) => boxAround(node, NODE_RADIUS - 3));
  for (const bundle of round.bundles)
    (isSigned(graph) ? drawChains : drawDiscs)(pen, graph, bundle, occupiedBoxes);
  nodes.forEach(({ x, y }, id) => {
    drawSelectable(pen, graph, id, boxAround({ x, y }, NODE_RADIUS + 3), () => {
      pen.ellipse(x, y, NODE_RADIUS).paint('node');
      pen.text(shortName(graph, id), x, y + 5, nameStyle(graph, id, round), { size: 14 });
    });
    // Put the fault mark outside the ring, where no arrow ends.
    const side = x < graph.layout.side / 2 - 1 ? -1 : 1;
    drawFault(pen, faultIn(graph, id, round), {
      x: x + side * (NODE_RADIUS - 2),
      y: y + NODE_RADIUS - 2,
    });
  });
}

/**
 * Finds the centre for a label of an arrow, and adds the label to `occupiedBoxes`. If no place is
 * free, it takes the one that is farthest from the other labels, so that it hides none of them.
 * @param {(share: number) => Point} at the points of the arrow
 * @param {Box[]} occupiedBoxes
 * @param {(center: Point) => Box} boxAt
 */
function placeOnArrow(at, occupiedBoxes, boxAt) {
  const boxes = LABEL_SHIFTS.flatMap((shift) =>
    LABEL_POSITIONS.map(at).map(({ x, y }) => boxAt({ x, y: y + shift })),
  );
  const clearance = (/** @type {Box} */ box) =>
    min(occupiedBoxes, (other) => distanceBetween(boxCenter(box), boxCenter(other)));
  const box = placeLabel(boxes, [...occupiedBoxes]) ?? boxes[maxIndex(boxes, clearance)];
  occupiedBoxes.push(box);
  return boxCenter(box);
}

/**
 * @param {Pen} pen
 * @param {Graph} graph
 * @param {Bundle} bundle
 * @param {Box[]} occupiedBoxes
 */
function drawDiscs(pen, graph, bundle, occupiedBoxes) {
  const { at } = graph.layout.route(bundle.from, bundle.to);
  const { angle } = at(0);
  const step = pointAround(ORIGIN, angle, 2 * DISC_RADIUS);
  const half = (bundle.ids.length - 1) / 2;
  const center = placeOnArrow(at, occupiedBoxes, (point) =>
    boxAround(point, DISC_RADIUS + half * Math.abs(step.x), DISC_RADIUS + half * Math.abs(step.y)),
  );
  endedMessages(graph, bundle).forEach((id, i) => {
    const outcome = messageOutcome(graph, id);
    const { x, y } = pointAround(center, angle, 2 * DISC_RADIUS * (i - half));
    pen.group({ x, y, data: { message: id } }, () => {
      pen.ellipse(0, 0, DISC_RADIUS).paint(`order-${outcome}`);
      if (graph.index.carriesFalseValue(id)) pen.ellipse(0, 0, DISC_RADIUS + 1).paint('strike');
      pen.text(outcomeLetter(outcome), 0, 4.3, `letter-${outcome}`);
    });
  });
}

/**
 * Draws the messages of SM(m) on their arrow, as tags with their chains of signers.
 * @type {typeof drawDiscs}
 */
function drawChains(pen, graph, bundle, occupiedBoxes) {
  const { at } = graph.layout.route(bundle.from, bundle.to);
  for (const id of bundle.ids) {
    const tag = messageTag(graph, id, graph.layout.side >= WORDS_WIDTH_MIN * graph.trace.header.n);
    const center = placeOnArrow(at, occupiedBoxes, (point) => tagBox(point, tag, FONT_SIZE_MIN));
    if (endedMessages(graph, bundle).includes(id))
      pen.group({ data: { message: id } }, () => drawTag(pen, center, tag, FONT_SIZE_MIN));
  }
}

/**
 * Returns the square for one sender (column) and one receiver (row), when a round is drawn as a
 * matrix.
 * @param {Graph} graph
 * @param {Round} round
 * @param {Bundle} bundle
 * @returns {Box} relative to its panel
 */
const squareBox = ({ run, layout: { side } }, { senders }, { from, to }) => ({
  x: side * senders.indexOf(from) + 1,
  y: side * executionGraph(run).receivers.indexOf(to) + 1,
  width: side - 2,
  height: side - 2,
});

/**
 * Adds the upper right corner of a square to the pen's path.
 * @param {Pen} pen
 * @param {Box} square
 */
function traceCorner(pen, { x, y, width }, side = Math.max(7, 0.42 * width)) {
  const right = x + width;
  return pen
    .move(right - side, y)
    .line(right, y)
    .line(right, y + side)
    .close();
}

/**
 * Draws a round with many generals as a matrix: one square for each sender and receiver, filled in
 * proportion to the orders sent.
 * @param {Pen} pen
 * @param {Graph} graph
 * @param {Round} round
 */
function drawMatrix(pen, graph, round) {
  const { side, isStaggered } = graph.layout;
  round.senders.forEach((id, column) => {
    const at = drawColumnName(pen, graph, { id, column }, round);
    // A general sends nothing to itself, so its square on the matrix's diagonal is free for the
    // symbol that marks it as crashed or a traitor.
    const row = executionGraph(graph.run).receivers.indexOf(id);
    const free =
      row < 0 ? { x: at.x + LINE_HEIGHT, y: at.y - 4 } : { x: at.x, y: side * (row + 0.5) };
    drawFault(pen, faultIn(graph, id, round), free);
  });
  const squares = round.bundles.map((bundle) => ({
    ...summarizeBundle(graph, bundle),
    bundle,
    box: squareBox(graph, round, bundle),
    filled: 0,
  }));
  for (const { box } of squares) addRect(pen, box);
  pen.paint('ground');
  for (const outcome of [...ORDERS, 'lost']) {
    for (const square of squares) {
      const { box, bundle, byOutcome } = square;
      const height = (box.height * (byOutcome.get(outcome)?.length ?? 0)) / bundle.ids.length;
      if (height > 0) addRect(pen, { ...box, y: box.y + square.filled, height });
      square.filled += height;
    }
    pen.paint(`order-${outcome}`);
  }
  for (const { box, hasFalse } of squares) if (hasFalse) traceCorner(pen, box);
  pen.paint('lie-corner');
  const selected = selectedBundle(graph);
  for (const { box, bundle, byOutcome } of squares) {
    const [only] = bundle.ids.length === 1 && !isStaggered ? byOutcome.keys() : [];
    const outcome = byOutcome.has('lost') ? 'lost' : only;
    const center = boxCenter(box);
    if (outcome) pen.text(outcomeLetter(outcome), center.x, center.y + 5, `letter-${outcome}`);
    if (bundle === selected) addRect(pen, boxAround(center, side / 2 + 1)).paint('selected');
  }
}

/**
 * @param {Pen} pen
 * @param {Graph} graph
 * @param {Round | null} round
 */
function drawRowNames(pen, graph, round) {
  const x = -ROW_NAMES_WIDTH / 2;
  if (round) pen.text(t('graph-from'), x, -4, 'axis-text');
  executionGraph(graph.run).receivers.forEach((id, row) => {
    const name = shortName(graph, id);
    const y = graph.layout.row * (row + 0.5) + 4;
    drawSelectable(
      pen,
      graph,
      id,
      boxAround({ x, y: y - 4 }, ROW_NAMES_WIDTH / 2 - 1, DISC_RADIUS),
      () => pen.text(round ? t('graph-to', { name }) : name, x, y, nameStyle(graph, id, null)),
    );
  });
}

/** The ways in which the messages of a run fail, such as `lost` and `rejected`. */
const messageFailureKinds = memoizeWeak((/** @type {Graph['run']} */ run) => {
  const fates = new Set(Array.from(run.trace.messages.outcome, (_, id) => shownFate(run, id)));
  fates.delete('delivered');
  return fates;
});

/** @param {Graph} graph */
function legendEntries(graph) {
  const { run, index, layout } = graph;
  const { header } = run.trace;
  const { length: count } = executionGraph(run).generals;
  const square = boxAround(ORIGIN, 7);
  /**
   * @param {string} text
   * @param {(pen: Pen) => void} draw
   */
  const symbol = (text, draw) => legendEntry(text, draw, { width: square.width });
  const sample = (/** @type {string} */ outcome) => (/** @type {Pen} */ pen) => {
    addRect(pen, square).paint(`order-${outcome}`);
    pen.text(outcomeLetter(outcome), 0, 4.3, `letter-${outcome}`);
  };
  const lieText = tFor(header, falseMessageKey(index));
  const lie = layout.isMatrix
    ? symbol(lieText, (pen) => traceCorner(pen, square, square.width).paint('lie-corner'))
    : legendEntry(lieText, lineSymbol('lie-strong', 10));
  const fates = messageFailureKinds(run);
  const showsVotes = hasVotes(run);
  const columns = showsVotes ? traitorColumns(graph) : [];
  return [
    count < header.n && { text: t('graph-some', { count, n: header.n }) },
    ...ORDERS.map((order) => symbol(orderName(order), sample(order))),
    index.falseMessages.length > 0 && lie,
    fates.size > 0 &&
      symbol(
        t(fates.has('rejected') ? 'graph-lost.rejected' : 'graph-lost', { count: fates.size }),
        sample('lost'),
      ),
    header.faulty.some(index.faults.isEverFaulty) &&
      symbol(tFor(header, 'stage-byzantine'), (pen) => drawFault(pen, 'traitor', ORIGIN)),
    index.faults.hasCrash && symbol(t('stage-crashed'), (pen) => drawFault(pen, 'crashed', ORIGIN)),
    showsVotes && symbol(t('graph-column.own'), (pen) => addRect(pen, square).paint('own-vote')),
    ...Array.from(new Set(columns.map(({ isEqual }) => isEqual)), (isEqual) =>
      symbol(equalityText(isEqual), (pen) => drawEquality(pen, isEqual)),
    ),
    { text: tFor(header, 'graph-commander.legend') },
    showsVotes && { text: t('graph-column.legend') },
  ].flatMap((one) => one || []);
}

/**
 * Finds the messages that the user points at in the execution graph.
 * @param {Graph} graph
 * @param {Point} point
 * @returns {Bundle | undefined} the messages that belong to the square under the point, or to the
 *   nearest arrow
 */
export function bundleAt(graph, point) {
  const { panels, isMatrix, route } = graph.layout;
  const panel = panels.find((one) => overlaps(one, boxAround(point, 1)));
  if (!panel?.round) return undefined;
  const { round } = panel;
  const inside = { x: point.x - panel.x, y: point.y - panel.y };
  const drawn = round.bundles.filter((one) => endedMessages(graph, one).length > 0);
  if (isMatrix)
    return drawn.find((one) => overlaps(squareBox(graph, round, one), boxAround(inside, 1)));
  const distances = drawn.map(({ from, to }) => distanceToSegment(route(from, to), inside));
  return drawn[distances.indexOf(Math.min(HIT_DISTANCE, ...distances))];
}
