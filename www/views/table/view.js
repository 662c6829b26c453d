// The table view: which peer holds which version of each item at the moment shown. It can also show
// delays, balances, the order of arrival, or two stores side by side.

import { html } from 'lit';
import { itemName, nodeName, versionLetter } from '../../ui/item-names.js';
import { coloredText } from '../../ui/colored-text.js';
import { settlementOf } from '../../trace/settlement.js';
import { valueStyle } from '../../draw/values.js';
import { hasPart } from '../../store/state.js';
import { strings } from '../../i18n/strings.js';
import { upperBound } from '../../trace/binary-search.js';
import { grid } from './grid.js';
import { COLUMNS_MAX, ROWS_MAX, tableModel } from './model.js';
import { twoStores } from './two-stores.js';
import { verdicts } from './verdicts.js';
import { defineView, trackHover, selectionAt, selectClicked } from '../../ui/view.js';

export { picture } from './picture.js';
export { tables } from './tables.js';

/** @import { State, TableSettings } from '../../store/state.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Item, Items } from '../../trace/items.js' */
/** @import { TableModel } from './model.js' */

const words = strings.table;
const SHOWS = /** @type {TableSettings['show'][]} */ (Object.keys(words.show));

/**
 * A row of buttons; the chosen one is pressed.
 * @template {string} T
 * @param {string} legend @param {T[]} choices @param {T} chosen
 * @param {(choice: T) => string} name @param {(choice: T) => void} choose
 */
function choice(legend, choices, chosen, name, choose) {
  return html`<div class="choices" role="group" aria-label=${legend}>${choices.map(
    (one) => html`
    <button data-choice=${one} aria-pressed=${one === chosen ? 'true' : 'false'}
      @click=${() => choose(one)}>${name(one)}</button>`,
  )}</div>`;
}

/** @param {State} state @param {Store} store @param {Run} run @param {TableModel} model */
function controls({ table }, store, run, model) {
  const set = (/** @type {Partial<TableSettings>} */ change) =>
    store.dispatch({ type: 'table', change });
  return html`${choice(
    words.showLegend,
    SHOWS,
    table.show,
    (one) => words.show[one],
    (show) => set({ show }),
  )}
    ${
      settlementOf(run) && table.show === 'versions'
        ? choice(
            words.stageLegend,
            /** @type {('before' | 'after')[]} */ (['before', 'after']),
            model.stage,
            (one) => words.stage[one],
            (stage) => set({ stage }),
          )
        : null
    }`;
}

/** Buttons to page through a table that is too large to show at once.
 * @param {Store} store @param {TableModel} model */
function pages(store, { columns, peers }) {
  const page = (
    /** @type {string} */ what,
    /** @type {'column' | 'row'} */ key,
    /** @type {TableModel['columns']} */ { from, to, all },
    /** @type {number} */ step,
  ) => {
    if (all <= step) return null;
    const move = (/** @type {number} */ to_) =>
      store.dispatch({ type: 'table', change: { [key]: to_ } });
    return html`<p class="pages"><button ?disabled=${from === 0}
      @click=${() => move(Math.max(0, from - step))}>${words.earlier}</button>
      <span>${words.page(what, from + 1, to, all)}</span><button ?disabled=${to >= all}
      @click=${() => move(from + step)}>${words.later}</button></p>`;
  };
  return html`${page(words.items, 'column', columns, COLUMNS_MAX)}${page(
    words.peers,
    'row',
    peers,
    ROWS_MAX,
  )}`;
}

/** The entries of the legend. Which version is the true one differs from run to run.
 * @param {TableModel} model @returns {[string, string, string][]} style, letter, meaning */
function keysOf({ record, rows, heads }) {
  const recorded = record[0]?.letter ?? 'a';
  const other = recorded === 'b' ? 'a' : 'b';
  const tampered = rows.some(({ cells }) => cells.some(({ truth }) => truth === 'tampered'));
  const two = heads.some(({ item }) => item.versions.length > 1);
  return [
    [`cell-true cell-${recorded}`, valueStyle(recorded).letter, words.trueKey],
    ...(two
      ? /** @type {[string, string, string][]} */ ([
          [`cell-false cell-${other}`, valueStyle(other).letter, words.falseKey],
        ])
      : []),
    ...(tampered
      ? /** @type {[string, string, string][]} */ ([
          ['cell-tampered cell-t', valueStyle('t').letter, words.tampered],
        ])
      : []),
    ['cell-none', '', words.emptyKey],
  ];
}

/** The legend of the table. @param {Run} run @param {TableModel} model @param {State} state */
function legend(run, model, { table }) {
  if (table.show !== 'versions') {
    return html`<p class="small quiet">${words.legend[table.show]}</p>`;
  }
  return html`<p class="small quiet">${
    model.stage === 'after' ? words.after : words.legend.versions
  }</p>
    <p class="small legend">${keysOf(model).map(
      ([style, letter, text]) => html`
      <span class="cell ${style}" aria-hidden="true">${letter}</span> ${text}`,
    )}</p>
    <p data-sums>${words.falseAll(model.falses, model.cells, model.nones)}</p>`;
}

/** The item that is selected, or whose cell is selected. @param {State} state @param {Items} items
 * @returns {Item | null} */
function chosenItem({ selection, table }, items) {
  if (selection?.kind === 'item') return items.item(selection.id);
  return table.cell ? items.item(table.cell.item) : null;
}

/** @param {State} state @param {Run} run @param {Item} item */
function cellSentence({ table, names, t }, run, item) {
  const items = /** @type {Items} */ (run.index.items);
  if (!table.cell || table.cell.item !== item.id) return null;
  const { node } = table.cell;
  const who = words.node(nodeName(names, node));
  const name = itemName(names, item);
  const held = items.held(t, node, item.place);
  const came = settlementOf(run)?.settled(t, node, item.place) ?? null;
  const from = held?.from ?? null;
  return html`<p>${
    held
      ? coloredText(
          words.cellHolds(
            who,
            name,
            versionLetter(held.value),
            held.since,
            held.since - item.tick,
            from === null
              ? null
              : from >= items.peers
                ? words.clientNode(nodeName(names, from)).toLowerCase()
                : words.node(nodeName(names, from)).toLowerCase(),
          ),
        )
      : words.cellNone(who, name)
  }</p>
    ${
      came
        ? html`<p>${coloredText(
            words.cellSettled(who, name, versionLetter(came.value), came.since),
          )}</p>`
        : null
    }`;
}

/** @param {State} state @param {Run} run */
function details(state, run) {
  const items = /** @type {Items} */ (run.index.items);
  const item = chosenItem(state, items);
  if (!item || item.place >= items.madeBy(state.t)) return null;
  return html`<section class="part" data-detail aria-live="polite">
    <h3>${words.item(itemName(state.names, item), item.tick)}</h3>
    ${cellSentence(state, run, item)}
    <ul>${item.versions.map(
      ({ value, diff, balance, hash }) =>
        html`<li>${coloredText(words.version(versionLetter(value) ?? '', diff, balance, hash))}${
          value === item.record ? `, ${words.recorded}` : ''
        }${balance < 0 ? html`, <b class="wrong">${words.overdrawn}</b>` : ''}.</li>`,
    )}</ul>
    ${item.versions.length === 1 ? html`<p class="quiet">${words.oneVersion}</p>` : null}
    </section>`;
}

/** @param {State} state @param {Store} store */
function view(state, store) {
  const run = store.run();
  if (!run || state.phase !== 'ready') return html`<p class="quiet pad">${strings.noRun}</p>`;
  if (!run.index.items?.list.length) return html`<p class="quiet pad">${words.none}</p>`;
  const model = tableModel(run, state.t, state.table);
  const pair = state.table.show === 'stores' ? twoStores(state, store, run) : null;
  return html`<div class="table-section">
    <h2>${words.title}</h2>
    ${controls(state, store, run, model)}
    ${pair ? html`${pair.controls}${pair.notes}` : legend(run, model, state)}
    <div class="grid-scroll" tabindex="0" role="region" aria-label=${words.title}>${
      pair ? pair.body : grid(state, model)
    }</div>
    ${pair ? null : pages(store, model)}
    ${details(state, run)}
    ${verdicts(state, run)}
    ${
      hasPart(state, 'methods')
        ? html`<p><button data-action="compare"
      @click=${() => store.dispatch({ type: 'dialog', dialog: 'methods' })}>${
        words.compare
      }</button></p>`
        : null
    }</div>`;
}

/** A key of everything that the table shows. It only changes with the time if an item was made,
 * stored or settled.
 * @param {State} state @param {Store} store */
function stamp({ t, phase, ticks }, store) {
  const run = store.run();
  const { items } = run?.index ?? {};
  if (!run || !items || phase !== 'ready') return phase;
  const begin = run.trace.header.network?.phase ?? 0;
  const settling = settlementOf(run) !== null && t >= begin;
  const rows = settling ? upperBound(run.trace.rows.time, t) : 0;
  return [items.stored(t), items.madeBy(t), settling, rows, t >= ticks].join();
}

export const pictureSize = { width: 700, height: 0 };

/** @param {Event} event @returns {number | null} the peer whose row is under the pointer */
function peerAt({ target }) {
  const id = /** @type {Element} */ (target).closest('[data-peer]')?.getAttribute('data-peer');
  return id ? Number(id) : null;
}

export const mount = defineView((host) => {
  const { store } = host;
  trackHover(host, (event) => {
    const id = peerAt(event);
    return id === null ? null : { kind: 'node', id };
  });
  /** @param {Event} event */
  function onClick(event) {
    const clicked = selectionAt(event);
    if (!clicked) return;
    const node = peerAt(event);
    const cell = node !== null && clicked.kind === 'item' ? { node, item: clicked.id } : null;
    store.dispatch({ type: 'table', change: { cell } });
    selectClicked(store, event);
  }
  return {
    reads: ['table', 'selection', 'hover', 'playing', store.run, (state) => stamp(state, store)],
    render: (state) => html`<div @click=${onClick}>${view(state, store)}</div>`,
  };
});
