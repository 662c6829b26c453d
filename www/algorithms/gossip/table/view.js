// A table that shows which node holds which version of each payment at the current tick. Below it
// are the versions of the chosen payment, and the order in which two nodes received the payments.

import { bisectRight, range } from 'd3-array';
import { html } from 'lit';
import { formatShortPercent, t, tFor } from '../../../i18n/index.js';
import { isSameTarget } from '../../../store/state.js';
import { eventsByKind } from '../../../trace/events-by-kind.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import * as icons from '../../../ui/icons.js';
import { customNames, nodeLabel, timeText } from '../../../ui/names.js';
import { dropDown, selectOptions } from '../../../ui/setting-fields.js';
import { coloredText } from '../../../ui/values.js';
import { closestAttribute, defineView, selectClicked } from '../../../ui/view.js';
import { formatAmount, paymentName, versionLabel, versionLetter, versionMarkup } from '../names.js';
import { gossipQueries } from '../queries.js';
import { COLUMNS_MAX, DEFAULT_TABLE, ROWS_MAX, tableModel } from './model.js';

/** @import { Payment } from '../payments.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { Cell, Row, TableModel, TableSettings } from './model.js' */

/**
 * @typedef {import('../../../store/state.js').State & { table: TableSettings, names: string[],
 *   change: (settings: Partial<TableSettings>) => void }} State the page's state plus the table's
 *   local settings
 */

/** The ticks at which the table changes. It is not rendered again between them. */
const changeTicks = memoizeWeak((/** @type {Run} */ { trace }) =>
  Array.from(
    eventsByKind(trace).events('produce', 'store', 'confirm', 'reverse', 'corrupt', 'restore'),
    (event) => trace.events.time[event],
  ),
);

export const mount = defineView((host) => {
  const { store, update } = host;
  const input = host.persistentState({ table: DEFAULT_TABLE, digest: '' });
  /** @type {State['change']} */
  function change(settings) {
    input.table = { ...input.table, ...settings };
    update();
  }
  /**
   * Clicking a payment makes the stage show how that payment spreads.
   * @param {Event} event
   */
  function onClick(event) {
    const id = closestAttribute(event, 'data-payment');
    if (!id) return selectClicked(store, event);
    const follow = store.state().stage.follow === id ? undefined : id;
    store.dispatch({ type: 'stage', options: { follow } });
  }
  /** @param {{ now: number }} state */
  function countChanges({ now }) {
    const run = store.run();
    return run && bisectRight(changeTicks(run), now);
  }
  return {
    reads: ['stage', 'selection', store.run, countChanges],
    render(state, run) {
      if (!run) return null;
      if (run.report.digest !== input.digest) input.table = DEFAULT_TABLE;
      input.digest = run.report.digest;
      const names = customNames(run.trace.header);
      return html`<div @click=${onClick}>${view({ ...state, table: input.table, change, names }, run)}</div>`;
    },
  };
});

/**
 * Renders the payment table and the sections below it.
 * @param {State} state
 * @param {Run} run
 */
export function view(state, run) {
  const { header } = run.trace;
  const model = tableModel(run, state.now, state.table);
  const title = tFor(header, 'table-title');
  return html`<div class="table-section">
    <h2>${title}</h2>
    <p class="small quiet">${tFor(header, 'table-note')}</p>
    <div class="grid-scroll" tabindex="0" role="region" aria-label=${title}
      >${paymentGrid(state, run, model)}</div>
    ${pageButtons(state, model)}
    ${followedPayment(state, run)}
    ${arrivalOrders(state, run)}
    </div>`;
}

/** @param {string} text */
const screenReaderText = (text) => html`<span class="unseen"> ${text}</span>`;

/**
 * @param {Cell | undefined} cell undefined if the payment has not been made yet
 */
function renderCell(cell) {
  const letter = versionLetter(cell?.value);
  if (!cell || !letter) return html`<td>${cell && screenReaderText(t('table-no-version'))}</td>`;
  const { value, isConfirmed } = cell;
  return html`<td class="held value-${letter} ${isConfirmed ? 'confirmed' : ''}"
    >${versionLabel(value)}${isConfirmed ? screenReaderText(t('table-confirmed')) : null}</td>`;
}

/**
 * @param {State} state
 * @param {Run} run
 * @param {TableModel} model
 */
function paymentGrid({ now, stage, selection, names }, { trace: { header }, index }, model) {
  const { payments, counted, missing } = model;
  const titles = [
    tFor(header, 'table-node-head'),
    t('table-balance'),
    ...counted.map((letter) => t('table-holds', { letter })),
  ];
  const paymentHead = (/** @type {Payment} */ payment) => html`<th scope="col"><button class="plain"
    data-payment=${payment.id} aria-pressed=${stage.follow === String(payment.id)}
    >${paymentName(payment)}</button></th>`;
  const mask = html`${icons.mask}${screenReaderText(tFor(header, 'stage-byzantine'))}`;
  const nodeHead = (/** @type {number} */ id) => html`<th scope="row"><button class="plain"
    data-node=${id} aria-pressed=${isSameTarget(selection, { kind: 'node', id })}
    >${nodeLabel(names, id)}${index.faults.isByzantine(now, id) ? mask : null}</button></th>`;
  const rowCells = (/** @type {Row} */ { balance, counts, cells }) => html`
    <td class=${balance < 0 ? 'wrong' : ''}>${formatAmount(balance)}</td>
    ${counts.map((count) => html`<td data-count>${count}</td>`)}
    ${payments.map((_, i) => renderCell(cells[i]))}`;
  return html`<table class="cells">
    <thead><tr>${titles.map((title) => html`<th scope="col">${title}</th>`)}
      ${payments.map(paymentHead)}</tr></thead>
    <tbody>
      <tr><th scope="row">${t('table-client')}</th>${rowCells(model.client)}</tr>
      ${model.rows.map((row) => html`<tr data-row-of=${row.node}>${nodeHead(row.node)}${rowCells(row)}</tr>`)}</tbody>
    <tfoot><tr><th scope="row" colspan=${titles.length}>${tFor(header, 'table-missing')}</th>
      ${payments.map((_, i) => html`<td>${i in missing ? formatShortPercent(missing[i]) : null}</td>`)}</tr>
    </tfoot></table>`;
}

/**
 * Buttons to page through a table that is too large to show at once.
 * @param {State} state
 * @param {TableModel} model
 */
function pageButtons({ change }, { columns, nodes }) {
  const page = (
    /** @type {string} */ what,
    /** @type {'column' | 'row'} */ key,
    /** @type {TableModel['columns']} */ { from, to, all },
    /** @type {number} */ step,
  ) => {
    if (all <= step) return null;
    return html`<p class="buttons pages"><button ?disabled=${from === 0}
      @click=${() => change({ [key]: from - step })}>${t('table-earlier')}</button>
      <span>${t('table-page', { what, from: from + 1, to, all })}</span><button ?disabled=${to >= all}
      @click=${() => change({ [key]: from + step })}>${t('table-later')}</button></p>`;
  };
  return [
    page(t('table-payments'), 'column', columns, COLUMNS_MAX),
    page(t('table-nodes'), 'row', nodes, ROWS_MAX),
  ];
}

/** @param {Payment['versions'][number]} version */
function versionLine({ value, amount, balance, hash }) {
  const text = t('table-version', {
    version: versionMarkup(versionLetter(value)),
    amount,
    balance: formatAmount(balance),
    hash,
    hasHash: Boolean(hash),
  });
  return html`<li>${coloredText(text)}
    ${balance < 0 ? html`<b class="wrong">${t('table-overdrawn')}</b>` : null}</li>`;
}

/**
 * Lists the versions of the payment that the user has chosen, once it has been made.
 * @param {State} state
 * @param {Run} run
 */
function followedPayment({ stage, now }, run) {
  const payment = gossipQueries(run).payments.payment(Number(stage.follow));
  if (!payment || payment.tick > now) return null;
  return html`<section class="part" data-detail aria-live="polite">
    <h3>${t('table-payment', { name: paymentName(payment), time: timeText(payment.tick) })}</h3>
    <ul>${payment.versions.map(versionLine)}</ul></section>`;
}

/**
 * Lists the payments that two nodes have stored, one node above the other.
 * @param {State} state
 * @param {Run} run
 */
function arrivalOrders({ now, names, table: { compared }, change }, run) {
  const { header, events } = run.trace;
  const { list, nodeCount, arrivals, positionAt } = gossipQueries(run).payments;
  if (list.length < 2 || nodeCount < 2) return null;
  const arrival = (/** @type {number} */ event) =>
    html`<td>${paymentName(list[positionAt(event)])} ${versionLabel(events.value[event])}</td>`;
  const rows = compared.map((node, side) => {
    const items = selectOptions(range(nodeCount), node, (id) => nodeLabel(names, id));
    const choose = (/** @type {string} */ id) => change({ compared: compared.with(side, +id) });
    return html`<tr><th scope="row">${dropDown('compared', tFor(header, 'table-node-head'), items, choose)}</th>
      ${Array.from(arrivals(now, node), arrival)}</tr>`;
  });
  return html`<section class="part"><h3>${t('table-order')}</h3>
    <div class="grid-scroll"><table class="cells arrivals">${rows}</table></div></section>`;
}
