// The tables of this view for the export: the table as it is shown, two stores, the result for each
// item, and all items.

import { settlementOf } from '../../trace/settlement.js';
import { itemName, nodeName } from '../../ui/names.js';
import { versionLetter } from '../../ui/values.js';
import { itemResults } from './item-results.js';
import { storeOf, storesShown, tableModel } from './model.js';

/** @import { State } from '../../store/state.js' */
/** @import { Cells } from '../../trace/csv.js' */
/** @import { Items } from '../../trace/items.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Cell, TableModel } from './model.js' */

const WHOLE = { columns: Infinity, rows: Infinity };
/** @type {Record<Cell['truth'], string>} as in Python */
const TRUTH = { true: 'True', false: 'False', tampered: 'tampered', none: '', unmade: '' };

/** @param {number | null | undefined} value @returns {string} */
const letter = (value) => versionLetter(value)?.toUpperCase() ?? '';

/** @param {Run} run @returns {Items} */
const itemsIn = (run) => /** @type {Items} */ (run.index.items);

/** @param {{ t: number, names: string[], table: State['table'] }} state @param {Run} run
 * @returns {Cells} */
function shown({ t, names, table }, run) {
  const show = table.show === 'stores' ? 'versions' : table.show;
  const model = tableModel(run, t, { ...table, show, column: 0, row: 0 }, WHOLE);
  const cell = (/** @type {Cell} */ one) => (show === 'versions' ? TRUTH[one.truth] : one.number);
  const sums = show === 'balances' ? ['falses', 'balance'] : ['falses'];
  return [
    ['peer', ...sums, ...model.heads.map(({ item }) => itemName(names, item))],
    ...model.rows.map(({ node, falses, balance, cells }) => [
      nodeName(names, node),
      falses,
      ...(show === 'balances' ? [balance] : []),
      ...cells.map(cell),
    ]),
    ...columnSums(model, sums.length),
  ];
}

/** @param {TableModel} model @param {number} gap columns before the first item @returns {Cells} */
function columnSums({ heads }, gap) {
  const blank = new Array(gap).fill(null);
  return [
    ['falses', ...blank, ...heads.map(({ made, falses }) => (made ? falses : null))],
    ['empty', ...blank, ...heads.map(({ made, nones }) => (made ? nones : null))],
  ];
}

/** @param {State} state @param {Run} run @returns {Cells} */
function stores(state, run) {
  const items = itemsIn(run);
  const { rows } = run.trace;
  const pair = storesShown(state, items.peers);
  return [
    ['peer', 'rank', 'item', 'version', 'since_tick'],
    ...pair.flatMap((node) =>
      storeOf(items, state.t, node, rows.value, rows.time).map(({ rank, item, value, since }) => [
        nodeName(state.names, node),
        rank,
        itemName(state.names, item),
        letter(value),
        since,
      ]),
    ),
  ];
}

/** @param {State} state @param {Run} run @returns {Cells} */
function settled({ t, names }, run) {
  return [
    [
      'item',
      'before_a',
      'before_b',
      'before_tampered',
      'before_none',
      'after_a',
      'after_b',
      'after_tampered',
      'after_none',
      'state',
      'version',
      'record',
    ],
    ...itemResults(run, t).map(({ item, before, after, state, value }) => [
      itemName(names, item),
      before.a,
      before.b,
      before.tampered,
      before.none,
      after.a,
      after.b,
      after.tampered,
      after.none,
      state,
      letter(value),
      letter(item.record),
    ]),
  ];
}

/** @param {State} state @param {Run} run @returns {Cells} */
function items({ t, names }, run) {
  const all = itemsIn(run);
  return [
    ['item', 'client', 'tick', 'version', 'recorded', 'pays', 'balance', 'hash'],
    ...all.list
      .slice(0, all.madeBy(t))
      .flatMap((item) =>
        item.versions.map((version) => [
          itemName(names, item),
          nodeName(names, item.client),
          item.tick,
          letter(version.value),
          version.value === item.record ? 1 : 0,
          version.diff,
          version.balance,
          version.hash,
        ]),
      ),
  ];
}

/** @param {unknown} _ @param {Run} run */
const passesOn = (_, run) => run.index.items !== null;

/** @type {Record<string, import('../index.js').ExportTable>} */
export const tables = {
  table: { has: passesOn, cells: shown },
  stores: { has: passesOn, cells: stores },
  items: { has: passesOn, cells: items },
  settled: { has: (_, run) => settlementOf(run) !== null, cells: settled },
};
