// The diagram of a vote: the table of nodes by rounds, with the rounds that are still to come. A
// click on a cell goes to the end of its round, and selects its node.

import { html } from 'lit';
import { t } from '../../i18n/index.js';
import { sentences } from '../../ui/events.js';
import { defineView, paint } from '../../ui/view.js';
import { withLegend } from '../../views/stage/legend.js';
import { sceneOf } from '../../views/stage/scene.js';
import { hasRoundTable } from './form.js';
import { COUNTS, drawTable, labelWidth, nodeInTable, NOTE, roundInTable } from './table.js';
import { FIGURE_SIZE } from '../../ui/picture.js';

/** @import { Size } from '../../draw/pen.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { Table } from './table.js' */

const ROWS_MAX = 20;
const ROW_HEIGHT = 24;
const TOP = 34;
/** So many rows fill a sheet of A4. */
const FIGURE_ROWS_MAX = 42;
/** If columns would be narrower than this many px, some nodes are left out. */
const COLUMN_MIN = 4;

/**
 * @param {Run} run
 * @param {number} width
 * @returns {Table}
 */
export function layOutDiagram(run, width, rowsMax = ROWS_MAX) {
  const { n } = run.trace.header;
  const { rounds } = run.index.votes;
  const left = labelWidth(rounds);
  // The stage of a larger vote has the counts as a bar or a chart.
  const beside = hasRoundTable(run) ? 'counts' : null;
  const free = Math.max(60, width - left - (beside ? COUNTS + 6 : 14));
  const stride = Math.ceil((n * COLUMN_MIN) / free);
  const nodes = [...Array(n).keys()].filter((node) => node % stride === 0);
  const cell = { width: Math.min(42, free / nodes.length), height: ROW_HEIGHT };
  const rows = Math.min(rounds + 1, rowsMax);
  return { nodes, rows, cell, left, top: TOP, width, beside, showsLater: true };
}

/**
 * @param {Store} store
 * @param {Size} size of which the width counts
 * @returns {Picture | null}
 */
export function picture(store, { width }, rowsMax = ROWS_MAX) {
  const run = store.run();
  if (!run) return null;
  const table = layOutDiagram(run, width, rowsMax);
  return {
    size: { width, height: TOP + table.rows * ROW_HEIGHT + NOTE.height + 6 },
    draw: (pen) => drawTable(pen, sceneOf(run, store.state()), table),
  };
}

/**
 * @param {Run | null} run
 * @param {number} width
 */
export function noteText(run, width) {
  if (!run) return '';
  const { nodes, beside } = layOutDiagram(run, width);
  const { n } = run.trace.header;
  return sentences(
    t(beside ? 'votes-diagram.note' : 'votes-diagram.without-counts'),
    run.index.lies.length > 0 && t('votes-diagram.liars'),
    nodes.length < n && t('votes-diagram.some', { count: nodes.length, n }),
  );
}

/** @param {Store} store */
function figureOf(store) {
  const table = picture(store, FIGURE_SIZE, FIGURE_ROWS_MAX);
  return table && withLegend(table, [{ text: noteText(store.run(), FIGURE_SIZE.width) }]);
}

export const mount = defineView(({ el, store, query }) => {
  /** @param {MouseEvent} event */
  function onClick({ clientX, clientY }) {
    const run = store.run();
    if (!run) return;
    const { left, top } = query('svg').getBoundingClientRect();
    const table = layOutDiagram(run, el.clientWidth);
    const id = nodeInTable(table, clientX - left, clientY - top);
    const round = roundInTable(sceneOf(run, store.state()), table, clientY - top);
    if (round !== undefined) store.dispatch({ type: 'seek', now: run.index.votes.endOf(round) });
    if (id !== null) store.dispatch({ type: 'select', target: { kind: 'node', id } });
  }
  return {
    responsive: true,
    render: () => html`<svg class="diagram" role="img" aria-label=${t('votes-diagram')}
      @click=${onClick}></svg><p class="quiet small pad">${noteText(store.run(), el.clientWidth)}</p>`,
    figure: () => figureOf(store),
    updated: () => paint(query('svg'), picture(store, { width: el.clientWidth, height: 0 })),
  };
});
