// Draws the table beside the execution graph. The table shows what each lieutenant has counted so
// far, and what it has decided. Its rows line up with those of the matrices that show the rounds.

import { sum } from 'd3-array';
import { addRect } from '../../../draw/glyphs.js';
import { boxAround, FONT_SIZE_MIN } from '../../../draw/text-layout.js';
import { formatNumber, t } from '../../../i18n/index.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { valueName } from '../../../trace/votes.js';
import { COMMANDER, isSigned } from '../orders.js';
import { ordersAt, orderSetText } from '../signatures.js';
import { orderName, ordersOf, outcomeLetter, tileStyle } from '../values.js';
import { votesOf } from '../votes.js';
import { COLUMN_WIDTHS, hasVotes, LINE_HEIGHT } from './layout.js';
import { drawColumnName, drawFault, faultIn } from './marks.js';
import { executionGraph } from './rounds.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { Graph } from './draw.js' */

/**
 * Draws the table at the pen's origin.
 * @param {Pen} pen
 * @param {Graph} graph
 * @param {number} width the table's width in px
 */
export function drawTable(pen, graph, width) {
  const { run } = graph;
  (hasVotes(run) ? drawVotes : isSigned(run) ? drawSets : drawCounts)(pen, graph);
  drawDecisions(pen, graph, width - COLUMN_WIDTHS.decision / 2);
}

/**
 * Draws the column of decisions.
 * @param {Pen} pen
 * @param {Graph} graph
 * @param {number} x the centre of the column
 */
function drawDecisions(pen, graph, x) {
  const { run, trace, index, now, layout } = graph;
  pen.text(t('graph-column.decision'), x, -4, 'label-strong');
  executionGraph(run).receivers.forEach((id, row) => {
    const y = layout.row * (row + 0.5);
    const fault = faultIn(graph, id, null);
    const order = !fault && valueName(trace.header, index.decision(now, id));
    if (order) pen.text(orderName(order), x, y + 4, `value-text.${order}`);
    else drawFault(pen, fault, { x, y });
  });
}

/** The votes of a whole run, by row and column; undefined where a general never gets a vote. */
const voteGrid = memoizeWeak((/** @type {Graph['run']} */ run) => {
  const { receivers } = executionGraph(run);
  return receivers.map((id) => {
    const votes = votesOf(run.trace).list(Infinity, id);
    return receivers.map((other) =>
      votes.find(({ from }) => from === (other === id ? COMMANDER : other)),
    );
  });
});

/**
 * Checks, for each traitor's column, whether all loyal lieutenants have the same vote in it. This
 * matters because OM(m) defeats a lying commander by giving all loyal lieutenants the same votes.
 * Columns with a missing vote are omitted, and the result is empty if there are fewer than two
 * loyal lieutenants.
 * @param {import('../../../views/stage/scene.js').Scene} scene
 * @returns {{ column: number, isEqual: boolean }[]}
 */
export function traitorColumns(scene) {
  const { receivers } = executionGraph(scene.run);
  const isWhole = receivers.length === scene.trace.header.n - 1;
  const rows = voteGrid(scene.run).filter((_, row) => !faultIn(scene, receivers[row], null));
  if (!scene.hasAnswers || !isWhole || rows.length < 2) return [];
  return receivers.flatMap((id, column) => {
    const votes = rows.map((row) => row[column]);
    const isComplete = votes.every((vote) => vote && vote.tick <= scene.now);
    if (!isComplete || faultIn(scene, id, null) !== 'traitor') return [];
    return { column, isEqual: votes.every((vote) => vote?.value === votes[0]?.value) };
  });
}

/** @param {boolean} isEqual */
export const equalityText = (isEqual) =>
  t(isEqual ? 'graph-column.same' : 'graph-column.different');

/**
 * Draws the sign = or ≠ at the pen's origin.
 * @param {Pen} pen
 * @param {boolean} isEqual
 */
export function drawEquality(pen, isEqual) {
  for (const y of [-2.2, 2.2]) pen.move(-5, y).line(5, y);
  if (!isEqual) pen.move(-2.5, 6).line(2.5, -6);
  pen.paint(isEqual ? 'votes-equal' : 'votes-differ', { width: 1.7 });
}

/**
 * Draws the table of votes with its heading, and marks the diagonal.
 * @param {Pen} pen
 * @param {Graph} graph
 */
function drawVotes(pen, graph) {
  const { headingHeight, isMatrix } = graph.layout;
  pen.text(t('graph-column.votes'), 0, FONT_SIZE_MIN - headingHeight, 'heading');
  if (isMatrix)
    pen.text(t('graph-column.majority'), 0, FONT_SIZE_MIN + LINE_HEIGHT - headingHeight, 'note');
  drawVoteSquares(pen, graph);
}

/**
 * Draws the votes as a grid of squares. Each row shows the votes from which one loyal lieutenant
 * takes its final majority. The square on the diagonal is the order received from the commander,
 * and each other square is the vote counted for another lieutenant.
 * @param {Pen} pen
 * @param {Graph} graph
 */
function drawVoteSquares(pen, graph) {
  const { run, trace, now, hasAnswers } = graph;
  const { row: side, isStaggered } = graph.layout;
  const { receivers } = executionGraph(run);
  receivers.forEach((id, column) => drawColumnName(pen, graph, { id, column }, null));
  const squares = voteGrid(run).flatMap((votes, row) =>
    (faultIn(graph, receivers[row], null) ? [] : votes).map((vote, column) => ({
      x: side * (column + 0.5),
      y: side * (row + 0.5),
      order: hasAnswers && vote && vote.tick <= now && valueName(trace.header, vote.value),
    })),
  );
  /** @type {(style: string, applies: (square: (typeof squares)[0]) => boolean) => void} */
  function paint(style, applies) {
    for (const square of squares.filter(applies)) addRect(pen, boxAround(square, side / 2 - 1));
    pen.paint(style);
  }
  paint('ground', ({ order }) => !order);
  for (const one of ordersOf(trace.header))
    paint(tileStyle('order', one), ({ order }) => order === one);
  paint('own-vote', ({ x, y }) => x === y);
  for (const { x, y, order } of squares)
    if (order && !isStaggered)
      pen.text(outcomeLetter(order), x, y + 4.3, tileStyle('letter', order));
  for (const { column, isEqual } of traitorColumns(graph)) {
    // The traitor's own row is empty, and so has room for the sign.
    const middle = side * (column + 0.5);
    pen.group({ data: { column: receivers[column] } }, () => {
      pen.rect(side * column, 0, side, side * receivers.length);
      pen.paint(isEqual ? 'votes-equal' : 'votes-differ');
      pen.group({ x: middle, y: middle }, () => drawEquality(pen, isEqual));
    });
  }
}

/**
 * Writes the set V of each loyal lieutenant of SM(m).
 * @param {Pen} pen
 * @param {Graph} graph
 */
function drawSets(pen, graph) {
  const { run, trace, now, layout, hasAnswers } = graph;
  pen.text(t('graph-column.orders'), COLUMN_WIDTHS.heard, -4, 'label-strong');
  executionGraph(run).receivers.forEach((id, row) => {
    if (!hasAnswers || faultIn(graph, id, null)) return;
    const text = orderSetText(ordersAt(trace, now, id), false);
    pen.text(text, COLUMN_WIDTHS.heard, layout.row * (row + 0.5) + 4, 'graph-count');
  });
}

/**
 * Draws how often each general has heard each order, and the totals below.
 * @param {Pen} pen
 * @param {Graph} graph
 */
function drawCounts(pen, { run, trace, index, now, layout, hasAnswers }) {
  const heard = executionGraph(run).receivers.map((id) => index.receivedCounts(now, id));
  const bottom = layout.row * heard.length;
  pen.text(t('graph-column.heard'), COLUMN_WIDTHS.heard, -LINE_HEIGHT - 4, 'label-strong');
  ordersOf(trace.header).forEach((order, i) => {
    const x = COLUMN_WIDTHS.heard * (i + 0.5);
    pen.text(outcomeLetter(order), x, -4, `value-text.${order}`);
    if (!hasAnswers) return;
    const counts = heard.map((all) => all[trace.header.values.indexOf(order)] ?? 0);
    counts.forEach((count, row) =>
      pen.text(formatNumber(count), x, layout.row * (row + 0.5) + 4, 'graph-count'),
    );
    pen.text(formatNumber(sum(counts)), x, bottom + LINE_HEIGHT, 'graph-count');
  });
  pen
    .move(0, bottom)
    .line(2 * COLUMN_WIDTHS.heard, bottom)
    .paint('route');
}
