// A table that shows which node holds which version of each payment at the current tick. For an
// algorithm that confirms payments, the user can switch to the confirmed versions. For other
// algorithms, the user can view balances, or compare two nodes side by side.

import { bisectRight, range } from 'd3-array';
import { html } from 'lit';
import { classMap } from 'lit/directives/class-map.js';
import { valueStyle } from '../../../draw/values.js';
import { capitalize, formatShortPercent, t, tFor } from '../../../i18n/index.js';
import { isSameTarget } from '../../../store/state.js';
import { formatAmount, paymentName, versionLabel, versionLetter, versionMarkup } from '../names.js';
import { gossipQueries } from '../queries.js';
import { customNames, nodeLabel, nodePhrase, timeText } from '../../../ui/names.js';
import { coloredText, shapeIcon } from '../../../ui/values.js';
import { choiceButtons, dropDown, selectOptions } from '../../../ui/setting-fields.js';
import * as icons from '../../../ui/icons.js';
import { closestAttribute, defineView, selectClicked, trackHover } from '../../../ui/view.js';
import {
  balanceAt,
  COLUMNS_MAX,
  compareStores,
  DEFAULT_TABLE,
  ROWS_MAX,
  storedPayments,
  comparedNodes,
  tableModel,
} from './model.js';

/** @import { Store } from '../../../store/store.js' */
/** @import { Payment, Payments } from '../payments.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { Cell, ColumnHead, ComparedEntry, Row, TableModel, TableSettings } from './model.js' */

/**
 * @typedef {import('../../../store/state.js').State & { table: TableSettings, names: string[],
 *   hasConfirmations: boolean,
 *   change: (settings: Partial<TableSettings>) => void }} State the page's state plus the table's
 *   local settings
 */

/** @param {State} state */
function controls({ table, change, hasConfirmations }) {
  const key = hasConfirmations ? 'stage' : 'show';
  const values = hasConfirmations ? ['before', 'after'] : ['versions', 'balances', 'stores'];
  const nameOf = (/** @type {string} */ value) => t(`table-${key}.${value}`);
  return choiceButtons(t(`table-${key}-legend`), values, table[key], nameOf, (value) =>
    change({ [key]: value }),
  );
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

/**
 * The entries of the legend. Their letters depend on the run, because the client's own version can
 * be A or B.
 * @param {TableModel} model
 * @returns {string[][]} for each entry: its CSS classes, its letter and its meaning
 */
function legendKeys({ record, rows, columnHeads }) {
  const recorded = record[0]?.letter ?? 'a';
  const other = recorded === 'b' ? 'a' : 'b';
  const truths = new Set(rows.flatMap(({ cells }) => cells.map(({ truth }) => truth)));
  const hasConflict =
    truths.has('false') || columnHeads.some(({ payment }) => payment.versions.length > 1);
  const keys = [[`cell-true cell-${recorded}`, valueStyle(recorded).letter, t('table-true')]];
  if (hasConflict)
    keys.push([`cell-false cell-${other}`, valueStyle(other).letter, t('table-false')]);
  if (truths.has('tampered'))
    keys.push(['cell-tampered cell-t', valueStyle('t').letter, t('table-tampered')]);
  return [...keys, ['cell-none', '', t('table-empty-key')]];
}

/**
 * The legend of the table.
 * @param {Run} run
 * @param {TableModel} model
 * @param {State} state
 */
function legend(run, model, { table }) {
  if (table.show !== 'versions') {
    return html`<p class="small quiet">${t(`table-legend.${table.show}`)}</p>`;
  }
  return html`<p class="small quiet">${tFor(run.trace.header, 'table-versions', { stage: table.stage })}</p>
    <p class="small table-legend">${legendKeys(model).map(
      ([style, letter, text]) => html`
      <span class="cell ${style}" aria-hidden="true">${letter}</span> ${text}`,
    )}</p>
    <p>${t('table-totals', { falses: model.wrongCount, cells: model.cells, nones: model.missingCount })}</p>`;
}

/**
 * Returns true if the user has chosen this payment as the one whose spread the stage shows.
 * @param {State} state
 * @param {Payment} payment
 */
const isFollowed = ({ stage }, payment) => stage.follow === String(payment.id);

/**
 * @param {State} state
 * @param {Run} run
 * @param {Payment} payment
 */
function cellSentence({ table, now }, run, payment) {
  const { payments } = gossipQueries(run);
  if (table.cell?.payment !== payment.id) return null;
  const { node } = table.cell;
  const who = capitalize(nodePhrase(run.trace.header, node));
  const name = paymentName(payment);
  const held = payments.held(now, node, payment.position);
  const from = held?.from ?? null;
  const received = held
    ? t('table-cell-holds', {
        who,
        payment: name,
        version: versionMarkup(versionLetter(held.value)),
        since: timeText(held.since),
        delay: timeText(held.since - payment.tick),
        hasSender: from !== null,
        sender: from === null ? '' : nodePhrase(run.trace.header, from),
      })
    : t('table-cell-none', { who, payment: name });
  return html`<p>${coloredText(received)}</p>`;
}

/**
 * @param {Payment} payment
 * @param {Payment['versions'][number]} version
 */
function versionLine(payment, { value, amount, balance, hash }) {
  const text = t('table-version', {
    version: versionMarkup(versionLetter(value)),
    amount,
    balance: formatAmount(balance),
    hash,
    hasHash: Boolean(hash),
    recorded: value === payment.record,
  });
  return html`<li>${coloredText(text)}
    ${balance < 0 ? html`<b class="wrong">${t('table-overdrawn')}</b>` : null}</li>`;
}

/**
 * @param {State} state
 * @param {Run} run
 */
function details(state, run) {
  const { payments } = gossipQueries(run);
  const payment = payments.payment(Number(state.stage.follow));
  if (!payment || payment.position >= payments.countMadeUntil(state.now)) return null;
  return html`<section class="part" data-detail aria-live="polite">
    <h3>${t('table-payment', { name: paymentName(payment), time: timeText(payment.tick) })}</h3>
    ${cellSentence(state, run, payment)}
    <ul>${payment.versions.map((version) => versionLine(payment, version))}</ul>
    ${payment.versions.length === 1 ? html`<p class="quiet">${t('table-one-version')}</p>` : null}
    </section>`;
}

/**
 * Renders the payment table with its controls and legend. Depending on the settings, it shows
 * either all nodes and payments, or the stored payments of two nodes side by side.
 * @param {State} state
 * @param {Run} run
 */
export function view(state, run) {
  const model = tableModel(run, state.now, state.table);
  const title = tFor(run.trace.header, 'table-title');
  const pair = state.table.show === 'stores' ? storeComparison(state, run) : null;
  return html`<div class="table-section">
    <h2>${title}</h2>
    ${controls(state)}
    ${pair ? [pair.controls, pair.notes] : legend(run, model, state)}
    <div class="grid-scroll" tabindex="0" role="region" aria-label=${title}>${
      pair ? pair.body : paymentGrid(state, run, model)
    }</div>
    ${pair ? null : pageButtons(state, model)}
    ${state.hasConfirmations ? null : details(state, run)}
    </div>`;
}

/**
 * Returns a value that changes whenever the content of the payment table does, so that the table is
 * not re-rendered on every tick. In gossip the content changes when a payment is made or stored, or
 * a fault happens.
 * @param {{ now: number }} state
 * @param {Store} store
 * @param {boolean} hasConfirmations
 */
function contentKey({ now }, store, hasConfirmations) {
  const run = store.run();
  if (!run) return '';
  const { payments } = gossipQueries(run);
  if (hasConfirmations) return bisectRight(run.trace.events.time, now);
  const faults = run.index.faults.all.filter(({ tick }) => tick <= now);
  return [payments.stored(now), payments.countMadeUntil(now), faults.length].join();
}

/**
 * @param {Event} event
 * @returns {number | null} the node whose row is under the pointer
 */
function nodeAt(event) {
  const id = closestAttribute(event, 'data-row-of');
  return id ? Number(id) : null;
}

/**
 * Creates the view of the payment table.
 * @param {boolean} hasConfirmations whether the algorithm confirms payments, as a chain of blocks
 *   does
 * @returns {import('../../../store/algorithm-ui.js').View}
 */
export const paymentTable = (hasConfirmations) =>
  defineView((host) => {
    const { store, update } = host;
    /** @type {TableSettings} */
    const initial = { ...DEFAULT_TABLE, stage: hasConfirmations ? 'after' : 'before' };
    const input = host.persistentState({ table: initial, digest: '' });
    /** @type {State['change']} */
    function change(settings) {
      input.table = { ...input.table, ...settings };
      update();
    }
    trackHover(host, (event) => {
      const id = nodeAt(event);
      return id === null ? null : { kind: 'node', id };
    });
    /**
     * Handles a click in the table. Clicking a payment makes the stage show how that payment
     * spreads.
     * @param {Event} event
     */
    function onClick(event) {
      const id = closestAttribute(event, 'data-payment');
      if (!id) return selectClicked(store, event);
      const { stage } = store.state();
      const node = nodeAt(event);
      const follow = node === null && stage.follow === id ? undefined : id;
      store.dispatch({ type: 'stage', options: { follow } });
      change({ cell: node === null ? null : { node, payment: Number(id) } });
    }
    return {
      reads: [
        'stage',
        'selection',
        'hover',
        store.run,
        (state) => contentKey(state, store, hasConfirmations),
      ],
      render(state, run) {
        if (!run) return null;
        if (run.report.digest !== input.digest)
          input.table = { ...initial, show: input.table.show };
        input.digest = run.report.digest;
        const { table } = input;
        const viewState = {
          ...state,
          table,
          change,
          hasConfirmations,
          names: customNames(run.trace.header),
        };
        return html`<div @click=${onClick}>${view(viewState, run)}</div>`;
      },
    };
  });

/** @param {string} text */
const screenReaderText = (text) => html`<span class="unseen"> ${text}</span>`;

/** @param {Cell} cell */
function cellContent({ truth, letter, number, isOverdrawn }) {
  if (truth === 'unmade') return null;
  if (number !== null)
    return [formatAmount(number), isOverdrawn ? screenReaderText(t('table-overdraft-mark')) : null];
  if (letter === null) return screenReaderText(t('table-empty'));
  return [shapeIcon(letter), valueStyle(letter).letter, screenReaderText(t(`table-${truth}`))];
}

/**
 * @param {State} state
 * @param {ColumnHead} head
 * @param {Cell} cell
 * @param {number | null} node
 */
function renderCell(state, { payment }, cell, node) {
  const { table } = state;
  const showsNumbers = table.show !== 'versions';
  const isFocused = table.cell?.node === node && table.cell.payment === payment.id;
  const classes = classMap({
    [`cell-${cell.truth}`]: true,
    [`cell-${cell.letter}`]: !showsNumbers && cell.letter !== null,
    'cell-number': showsNumbers,
    'cell-short': cell.isOverdrawn,
    'cell-looked': isFocused,
    'cell-chosen': isFollowed(state, payment),
  });
  return html`<td class="cell ${classes}" data-truth=${cell.truth}
    data-payment=${payment.id}>${cellContent(cell)}</td>`;
}

/**
 * @param {State} state
 * @param {Run['trace']['header']} header
 * @param {TableModel} model
 * @param {Row} row
 */
function renderRow(state, header, model, { node, cells, wrongCount, byzantine, balance }) {
  const { selection, hover, names, table } = state;
  const [isSelected, isHovered] = [selection, hover].map((target) =>
    isSameTarget(target, { kind: 'node', id: node }),
  );
  const classes = classMap({ 'row-chosen': isSelected, 'row-near': isHovered });
  const mark = html`<span class="faulty-mark">${icons.mask}</span>${screenReaderText(tFor(header, 'stage-byzantine'))}`;
  const balanceCell = html`<td class="sum ${classMap({ 'cell-short': balance < 0 })}"
    >${formatAmount(balance)}</td>`;
  return html`<tr data-row-of=${node} class=${classes}>
    <th scope="row"><button class="plain" data-node=${node} aria-pressed=${isSelected}
      >${nodeLabel(names, node)}${byzantine ? mark : null}</button></th>
    <td class="sum" data-falses=${wrongCount}>${wrongCount}</td>
    ${table.show === 'balances' ? balanceCell : null}
    ${cells.map((cell, i) => renderCell(state, model.columnHeads[i], cell, node))}</tr>`;
}

/**
 * @param {State} state
 * @param {ColumnHead} head
 */
function columnHead(state, { payment, made, hasOverdraft }) {
  const isSelected = isFollowed(state, payment);
  const mark = html`<b class="wrong" aria-hidden="true">!</b>${screenReaderText(t('table-overdraft-mark'))}`;
  return html`<th scope="col" class=${classMap({ 'cell-chosen': isSelected })}><button
    class="plain ${classMap({ unmade: !made })}" data-payment=${payment.id} aria-pressed=${isSelected}
    >${paymentName(payment)}${hasOverdraft && made ? mark : null}</button></th>`;
}

/**
 * Renders a fraction as a small bar with its percentage.
 * @param {number} share
 */
function shareBar(share) {
  const height = Math.round(24 * share * 10) / 10;
  return html`<svg class="share" viewBox="0 0 20 24" aria-hidden="true"><rect
    x="2" y=${24 - height} width="16" height=${height} /></svg>${formatShortPercent(share)}`;
}

/**
 * @param {State} state
 * @param {Run} run
 * @param {TableModel} model
 */
function paymentGrid(state, { trace: { header } }, model) {
  const { columnHeads, rows, record } = model;
  const { show } = state.table;
  const titles = [tFor(header, 'table-node-head'), t('table-falses')];
  if (show === 'balances') titles.push(t('table-balance'));
  const gap = html`<td></td>${show === 'balances' ? html`<td></td>` : null}`;
  const recorded = record.map((cell, i) => renderCell(state, columnHeads[i], cell, null));
  /** @type {(id: string, cell: (head: (typeof columnHeads)[number]) => unknown) => unknown} */
  const summary = (id, cell) => html`<th scope="row">${t(id)}</th>${gap}
    ${columnHeads.map((head) => html`<td>${head.made ? cell(head) : null}</td>`)}`;
  return html`<table class="cells">
    <caption class="unseen">${t(`table-show.${show}`)}</caption>
    <thead><tr>${titles.map(columnTitle)}
      ${columnHeads.map((head) => columnHead(state, head))}</tr></thead>
    <tbody>
      <tr class="record"><th scope="row">${t('table-record')}</th>${gap}${recorded}</tr>
      ${rows.map((row) => renderRow(state, header, model, row))}</tbody>
    <tfoot>
      <tr>${summary('table-sum-false', ({ wrongCount }) => wrongCount)}</tr>
      <tr>${summary('table-sum-none', ({ missingCount }) => missingCount)}</tr>
      <tr class="shares">${summary('table-share', ({ missingCount }) => shareBar(missingCount / model.nodes.all))}</tr>
    </tfoot></table>`;
}

/** @param {ComparedEntry} entry */
function differenceLabel({ differs, otherRank }) {
  if (differs === 'version') return html`<b class="differs">≠ ${t('table-other-version')}</b>`;
  if (differs === 'missing') return html`<b class="differs">∅ ${t('table-missing')}</b>`;
  if (differs === 'place') return html`↕ ${t('table-elsewhere', { rank: otherRank })}`;
  return html`<span class="quiet">= ${t('table-same')}</span>`;
}

/**
 * @param {State} state
 * @param {ComparedEntry} [entry]
 */
function entryCells(state, entry) {
  if (!entry) return html`<td></td><td></td><td></td><td></td>`;
  const { payment, value, since, differs } = entry;
  const classes = classMap({ 'cell-chosen': isFollowed(state, payment) });
  return html`<td class=${classes}><button class="plain" data-payment=${payment.id}
      >${paymentName(payment)}</button></td>
    <td class=${classes}>${versionLabel(value)}</td>
    <td class="small">${timeText(since)}</td>
    <td class="small" data-differs=${differs}>${differenceLabel(entry)}</td>`;
}

/**
 * @param {State} state
 * @param {Payments} payments
 * @param {0 | 1} side
 * @param {number[]} pair
 */
function nodeChooser({ names, change }, payments, side, pair) {
  const set = (/** @type {string} */ node) => change({ stores: pair.with(side, +node) });
  const items = selectOptions(range(payments.nodeCount), pair[side], (node) =>
    nodeLabel(names, node),
  );
  return dropDown('store', t(side === 0 ? 'table-left' : 'table-right'), items, set);
}

/**
 * @param {State} state
 * @param {Run} run
 */
function storeComparison(state, run) {
  const { payments } = gossipQueries(run);
  const { events, header } = run.trace;
  const { now, names } = state;
  const pair = comparedNodes(state, payments.nodeCount);
  const [left, right] = pair.map((node) =>
    storedPayments(payments, now, node, events.value, events.time),
  );
  const { lines, both, versions, places, missing } = compareStores(left, right);
  const [one, other] = pair.map((node) => nodeLabel(names, node));
  const [leftBalance, rightBalance] = pair.map((node) =>
    balanceAt(payments, now, node, header.payments?.balance ?? 0),
  );
  const titles = ['payment-head', 'version-head', 'since', 'marks'].map((key) => t(`table-${key}`));
  return {
    controls: html`<p class="buttons pair-choice">${nodeChooser(state, payments, 0, pair)}
      ${nodeChooser(state, payments, 1, pair)}</p>`,
    notes:
      lines.length === 0
        ? html`<p>${t('table-empty-stores')}</p>`
        : html`<p data-stores>${t('table-stores-sum', { both, versions, places, missing })}</p>
      <p>${t('table-balances', { one, other, left: formatAmount(leftBalance), right: formatAmount(rightBalance), same: leftBalance === rightBalance })}</p>`,
    body: html`<table class="cells pair">
    <caption class="unseen">${t('table-legend.stores')}</caption>
    <thead><tr><th scope="col" rowspan="2">#</th>${[one, other].map((name) => html`<th colspan="4" scope="colgroup">${t('table-store-of', { name })}</th>`)}</tr>
      <tr>${[...titles, ...titles].map(columnTitle)}</tr></thead>
    <tbody>${lines.map(
      ([first, second], i) => html`<tr data-rank=${i + 1}>
      <th scope="row">${i + 1}</th>${entryCells(state, first)}${entryCells(state, second)}</tr>`,
    )}
    </tbody></table>`,
  };
}

/** @param {string} title */
const columnTitle = (title) => html`<th scope="col">${title}</th>`;
