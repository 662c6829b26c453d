// Shows the diagram of a vote: a table of each node's value in each round, including the rounds
// that are still to come. Clicking a cell jumps to the end of its round and selects its node.

import { range } from 'd3-array';
import { html } from 'lit';
import { t } from '../../i18n/index.js';
import { isFigure } from '../../platform/browser.js';
import { selectAction } from '../../store/state.js';
import { joinSentences } from '../../ui/events.js';
import { defineView, paint, pointerPosition, measurePictureArea } from '../../ui/view.js';
import { withLegend } from '../../views/stage/legend.js';
import { buildScene } from '../../views/stage/scene.js';
import { stageFigure } from '../../views/stage/view.js';
import { hasLocalRounds, isSmallVote } from './stage-choice.js';
import {
  COUNTS_WIDTH,
  currentRound,
  drawTable,
  labelWidth,
  marksSkippedNodes,
  nodeInTable,
  NOTE_LINE_HEIGHT,
  roundInTable,
  UPRIGHT,
} from './table.js';
import { FIGURE_SIZE } from '../../ui/picture.js';

/** @import { Size } from '../../draw/pen.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { Scene } from '../../views/stage/scene.js' */
/** @import { Table } from './table.js' */

const ROWS_MAX = 20;
/** The rows that fit into a frame of the usual height, above the note. */
const FRAME_ROWS_MAX = 9;
const ROW_HEIGHT = 24;
/** The height of a node in an upright table, in px. */
const NODE_HEIGHT = 17;
const TOP_MARGIN = 34;
/** The number of rows that fill an A4 page. */
export const FIGURE_ROWS_MAX = 42;
/**
 * The size of an exam question's figure. It gives the table rows for five rounds, regardless of how
 * many rounds the vote takes.
 */
const QUESTION_SIZE = { width: 750, height: 700 };
/** If columns would be narrower than this many px, some nodes are left out. */
const COLUMN_WIDTH_MIN = 4;
const COLUMN_WIDTH_MAX = 96;

/**
 * Lays out the table for a given width in px. If the nodes do not all fit, an evenly spaced
 * selection is shown.
 * @param {Run} run
 * @param {number} width
 * @returns {Table}
 */
export function layOutDiagram(run, width, rowsMax = ROWS_MAX) {
  const { n } = run.trace.header;
  const { roundCount } = run.index.votes;
  const left = labelWidth(roundCount);
  // Only small votes get a column that counts each round's values. For larger votes the stage
  // already shows these counts as a bar or chart.
  const hasCounts = isSmallVote(run);
  const freeWidth = Math.max(60, width - left - (hasCounts ? COUNTS_WIDTH + 6 : 14));
  const stride = Math.ceil((n * COLUMN_WIDTH_MIN) / freeWidth);
  const nodes = range(0, n, stride);
  const cell = { width: Math.min(COLUMN_WIDTH_MAX, freeWidth / nodes.length), height: ROW_HEIGHT };
  const rows = Math.min(roundCount + 1, rowsMax);
  return { nodes, rows, cell, left, top: TOP_MARGIN, width, hasCounts, showsLater: true };
}

/**
 * Lays out the table for the tab. With many nodes and few rounds, it would be a thin strip, so then
 * it stands upright, except in a frame, which cannot be scrolled.
 * @param {Run} run
 * @param {number} width
 * @returns {Table}
 */
function layOutPanel(run, width) {
  if (isFigure()) return layOutDiagram(run, width, FRAME_ROWS_MAX);
  const table = layOutDiagram(run, width);
  const { n } = run.trace.header;
  const roundWidth = Math.min(COLUMN_WIDTH_MAX, (width - UPRIGHT.name - 14) / table.rows);
  const canStand = isSmallVote(run) && !hasLocalRounds(run) && roundWidth >= UPRIGHT.round;
  if (!canStand || n <= ROWS_MAX) return table;
  const cell = { width: NODE_HEIGHT, height: roundWidth };
  return { ...table, nodes: range(n), cell, left: UPRIGHT.name, isUpright: true };
}

/**
 * The table of the current run as a picture; null if there is no run.
 * @param {Store} store
 * @param {Size} size only the width is used
 * @returns {Picture | null}
 */
export function picture(store, { width }) {
  const run = store.run();
  return run && tablePicture(buildScene(run, store.state()), layOutPanel(run, width));
}

/**
 * @param {Scene} scene
 * @param {Table} table
 * @returns {Picture}
 */
function tablePicture(scene, table) {
  const { nodes, rows, cell, width, isUpright } = table;
  const height = isUpright ? nodes.length * cell.width + 2 * NOTE_LINE_HEIGHT : rows * cell.height;
  return {
    size: { width, height: TOP_MARGIN + height + 2 * NOTE_LINE_HEIGHT + 4 },
    draw: (pen) => drawTable(pen, scene, table),
  };
}

/**
 * The note under the table that explains how to read it.
 * @param {Run | null} run
 * @param {number} width
 */
export function noteText(run, width) {
  if (!run) return '';
  const { nodes, hasCounts } = layOutPanel(run, width);
  const { n } = run.trace.header;
  return joinSentences(
    t(hasCounts ? 'votes-diagram.note' : 'votes-diagram.without-counts'),
    run.index.lies.length > 0 && t('votes-diagram.liars'),
    marksSkippedNodes(run) && t('votes-diagram.skipped'),
    nodes.length < n && t('votes-diagram.some', { count: nodes.length, n }),
  );
}

/**
 * Returns a printable figure of the table, filled in up to the current tick. If there are too many
 * rounds, it shows the latest ones.
 *
 * For an exam question, it returns the stage at tick 0 with an empty table instead, because the
 * student needs to see the network. That figure omits names, because the rules refer to node ids.
 * @param {Scene} scene
 */
export function figure(scene) {
  if (!scene.hasAnswers)
    return stageFigure({ ...scene, now: 0, names: [], isSpacetime: false }, QUESTION_SIZE);
  const { run } = scene;
  const rows = Math.min(currentRound(scene) + 1, FIGURE_ROWS_MAX);
  const table = { ...layOutDiagram(run, FIGURE_SIZE.width, rows), showsLater: false };
  return withLegend(tablePicture(scene, table), [{ text: noteText(run, FIGURE_SIZE.width) }]);
}

export const mount = defineView(({ el, store, query }) => {
  /** @param {MouseEvent} event */
  function onClick(event) {
    const run = store.run();
    if (!run) return;
    const { width, scale } = measurePictureArea(el);
    const { x, y } = pointerPosition(query('svg'), event, scale);
    const table = layOutPanel(run, width);
    const id = nodeInTable(table, x, y);
    const round = roundInTable(buildScene(run, store.state()), table, { x, y });
    if (round !== undefined)
      store.dispatch({ type: 'seek', now: run.index.votes.roundEndTick(round) });
    if (id !== null) store.dispatch(selectAction('node', id));
  }
  return {
    responsive: true,
    render: () => html`<svg class="diagram" role="img" aria-label=${t('votes-diagram')}
      @click=${onClick}></svg><p class="quiet small pad">${noteText(store.run(), measurePictureArea(el).width)}
      ${isFigure() ? '' : t('votes-diagram.click')}</p>`,
    updated: () =>
      paint(query('svg'), picture(store, measurePictureArea(el)), measurePictureArea(el).scale),
  };
});
