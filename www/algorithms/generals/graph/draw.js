// Draws the execution graph, a diagram of who sent what to whom in each round, up to the
// current tick. Also finds the messages under the pointer.

import { distanceToSegment } from '../../../draw/arrow.js';
import { addRect } from '../../../draw/glyphs.js';
import { ORIGIN } from '../../../draw/points.js';
import { boxAround, boxCenter, overlaps, FONT_SIZE_MIN } from '../../../draw/text-layout.js';
import { t, tFor } from '../../../i18n/index.js';
import { lockstepRound } from '../../../trace/lockstep.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { hasNamedOrders, literalOf } from '../../../trace/votes.js';
import { nodePhrase } from '../../../ui/names.js';
import {
  drawLegend,
  legendEntry,
  falseMessageKey,
  LEGEND_HEIGHT,
  lineSymbol,
  withLegend,
} from '../../../views/stage/legend.js';
import { shownFate } from '../signatures.js';
import { orderArguments, orderName, ordersOf, outcomeLetter, tileStyle } from '../values.js';
import { hasVotes, LINE_HEIGHT, MARGIN, ROW_NAMES_WIDTH, roundSubtitle } from './layout.js';
import { drawColumnName, drawFault, drawSelectable, faultIn, nameStyle } from './marks.js';
import { drawRing } from './ring.js';
import {
  commanderLabel,
  selectedBundle,
  endedMessages,
  executionGraph,
  shortName,
  summarizeBundle,
} from './rounds.js';
import { drawEquality, drawTable, equalityText, traitorColumns } from './table.js';

/** @import { Box, Pen, Point } from '../../../draw/pen.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */
/** @import { GraphLayout } from './layout.js' */
/** @import { Bundle, Round } from './rounds.js' */

/** @typedef {Scene & { layout: GraphLayout }} Graph */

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
        roundSubtitle(graph.run, round, isMatrix),
        0,
        FONT_SIZE_MIN + LINE_HEIGHT - headingHeight,
        'note',
      );
      (isMatrix ? drawMatrix : drawRing)(pen, graph, round);
    });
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
 * Draws a round as a matrix: one square for each sender and receiver, filled in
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
  for (const outcome of [...ordersOf(graph.trace.header), 'lost']) {
    for (const square of squares) {
      const { box, bundle, byOutcome } = square;
      const height = (box.height * (byOutcome.get(outcome)?.length ?? 0)) / bundle.ids.length;
      if (height > 0) addRect(pen, { ...box, y: box.y + square.filled, height });
      square.filled += height;
    }
    pen.paint(tileStyle('order', outcome));
  }
  for (const { box, hasFalse } of squares) if (hasFalse) traceCorner(pen, box);
  pen.paint('lie-corner');
  const selected = selectedBundle(graph);
  for (const { box, bundle, byOutcome } of squares) {
    const [only] = bundle.ids.length === 1 && !isStaggered ? byOutcome.keys() : [];
    const outcome = byOutcome.has('lost') ? 'lost' : only;
    const center = boxCenter(box);
    if (outcome)
      pen.text(outcomeLetter(outcome), center.x, center.y + 5, tileStyle('letter', outcome));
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
    drawSelectable(pen, graph, id, boxAround({ x, y: y - 4 }, ROW_NAMES_WIDTH / 2 - 1, 9), () =>
      pen.text(round ? t('graph-to', { name }) : name, x, y, nameStyle(graph, id, null)),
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
    addRect(pen, square).paint(tileStyle('order', outcome));
    if (outcome === 'lost' || !literalOf(outcome))
      pen.text(outcomeLetter(outcome), 0, 4.3, tileStyle('letter', outcome));
  };
  const commander = commanderLabel(run);
  const lieText = tFor(header, falseMessageKey(index));
  const lie = layout.isMatrix
    ? symbol(lieText, (pen) => traceCorner(pen, square, square.width).paint('lie-corner'))
    : legendEntry(lieText, lineSymbol('lie-strong', 10));
  const fates = messageFailureKinds(run);
  const showsVotes = hasVotes(run);
  const columns = showsVotes ? traitorColumns(graph) : [];
  return [
    count < header.n && { text: t('graph-some', { count, n: header.n }) },
    layout.focus !== null && { text: t('graph-focus', { node: nodePhrase(header, layout.focus) }) },
    // A disc has the name of its value, but a square with several messages has only their colours.
    ...ordersOf(header).map(
      (order) => (!literalOf(order) || layout.isMatrix) && symbol(orderName(order), sample(order)),
    ),
    index.falseMessages.length > 0 && lie,
    fates.size > 0 &&
      symbol(
        t(fates.has('rejected') ? 'graph-lost.rejected' : 'graph-lost', { count: fates.size }),
        sample('lost'),
      ),
    header.faulty.some(index.faults.isEverFaulty) &&
      symbol(tFor(header, 'stage-byzantine'), (pen) => drawFault(pen, 'traitor', ORIGIN)),
    index.faults.hasCrash && symbol(t('stage-crashed'), (pen) => drawFault(pen, 'crashed', ORIGIN)),
    showsVotes &&
      symbol(t('graph-column.own', { commander, ...orderArguments(header) }), (pen) =>
        addRect(pen, square).paint('own-vote'),
      ),
    ...Array.from(new Set(columns.map(({ isEqual }) => isEqual)), (isEqual) =>
      symbol(equalityText(isEqual), (pen) => drawEquality(pen, isEqual)),
    ),
    hasNamedOrders(header) && { text: t('graph-no-majority', orderArguments(header)) },
    { text: t('graph-commander.legend', { commander }) },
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
