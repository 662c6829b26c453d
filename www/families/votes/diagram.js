// The diagram of a vote: the table of nodes by rounds, with the rounds that are still to come. A
// click on a cell goes to the end of its round, and selects its node.

import { html } from 'lit';
import { t } from '../../i18n/index.js';
import { sentences } from '../../ui/events.js';
import { defineView, paint } from '../../ui/view.js';
import { sceneOf } from '../../views/stage/scene.js';
import { isField } from './form.js';
import { COUNTS, drawTable, labelWidth, nodeInTable, NOTE, roundInTable } from './table.js';

/** @import { Size } from '../../draw/pen.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { Table } from './table.js' */

const [ROWS_MAX, ROW_HEIGHT, TOP] = [20, 24, 34];
/** If columns would be narrower than this many px, some nodes are left out. */
const COLUMN_MIN = 4;

/**
 * @param {Run} run
 * @param {number} width
 * @returns {Table}
 */
export function layOutDiagram(run, width) {
  const [{ n }, { rounds }] = [run.trace.header, run.index.votes];
  const left = labelWidth(rounds);
  const free = Math.max(60, width - left - (isField(run) ? 14 : COUNTS + 6));
  const stride = Math.ceil((n * COLUMN_MIN) / free);
  const nodes = [...Array(n).keys()].filter((node) => node % stride === 0);
  const cell = { width: Math.min(42, free / nodes.length), height: ROW_HEIGHT };
  const rows = Math.min(rounds + 1, ROWS_MAX);
  // The stage of a field has the counts as a chart.
  const beside = isField(run) ? null : 'counts';
  return { nodes, rows, cell, left, top: TOP, width, beside, showsLater: true };
}

/**
 * @param {Store} store
 * @param {Size} size of which the width counts
 * @returns {Picture | null}
 */
export function picture(store, { width }) {
  const run = store.run();
  if (!run) return null;
  const table = layOutDiagram(run, width);
  return {
    size: { width, height: TOP + table.rows * ROW_HEIGHT + NOTE.height + 6 },
    draw: (pen) => drawTable(pen, sceneOf(run, store.state()), table),
  };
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
  function noteText() {
    const run = store.run();
    if (!run) return '';
    const { nodes, beside } = layOutDiagram(run, el.clientWidth);
    const { n } = run.trace.header;
    return sentences(
      t(beside ? 'votes-diagram.note' : 'votes-diagram.without-counts'),
      nodes.length < n && t('votes-diagram.some', { count: nodes.length, n }),
    );
  }
  return {
    responsive: true,
    render: () => html`<svg class="diagram" role="img" aria-label=${t('votes-diagram')}
      @click=${onClick}></svg><p class="quiet small pad">${noteText()}</p>`,
    updated: () => paint(query('svg'), picture(store, { width: el.clientWidth, height: 0 })),
  };
});
