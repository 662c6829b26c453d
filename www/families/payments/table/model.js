// The table of peers and items as plain values: the visible cells, the sums, and the differences
// between the stores of two peers.

import { VERSION } from '../payments.js';
import { settlementOf } from '../counts.js';
import { versionLetter } from '../names.js';
import { readersOf } from '../readers.js';

/** @import { Item, Items } from '../payments.js' */
/** @import { Run } from '../../../trace/run.js' */

/**
 * What the table shows.
 * @typedef {object} TableSettings
 * @property {'versions' | 'balances' | 'stores'} show
 * @property {'before' | 'after'} stage before or after a chain has confirmed versions
 * @property {[number, number] | null} stores the two nodes whose stores are compared
 * @property {number} column @property {number} row where a table begins that is too large to show
 * @property {{ node: number, item: number } | null} cell that is selected
 */
/** @type {TableSettings} */
export const DEFAULT_TABLE = {
  show: 'versions',
  stage: 'before',
  stores: null,
  column: 0,
  row: 0,
  cell: null,
};

/** More cells at once would be slow to draw, and nobody could read them. */
export const COLUMNS_MAX = 60;
export const ROWS_MAX = 120;

/** @typedef {'true' | 'false' | 'tampered' | 'none' | 'unmade'} Truth */
/**
 * @typedef {object} Cell
 * @property {Truth} truth
 * @property {string | null} letter  of the version
 * @property {number | null} number  the balance, where the cell does not say a version
 * @property {boolean} short  below 0
 */
/** @typedef {{node: number, cells: Cell[], falses: number, nones: number, balance: number,
 *   byzantine: boolean}} Row */
/** @typedef {{item: Item, falses: number, nones: number, made: boolean,
 *   overdraft: boolean}} Head */
/**
 * @typedef {object} TableModel
 * @property {'before' | 'after'} stage
 * @property {Head[]} heads       of the visible columns
 * @property {Row[]} rows         of the visible peers
 * @property {Cell[]} record      what the client itself holds of the visible columns
 * @property {number} falses
 * @property {number} nones
 * @property {number} cells  over the whole table, of what is made
 * @property {{from: number, to: number, all: number}} columns
 * @property {{from: number, to: number, all: number}} peers
 */

/** @param {number} from @param {number} all @param {number} most */
function windowOf(from, all, most) {
  const start = Math.max(0, Math.min(from, all - 1));
  return { from: start, to: Math.min(all, start + most), all };
}

/**
 * @param {Run} run @param {number} tick @param {TableSettings} settings
 * @returns {TableModel}
 */
export function tableModel(run, tick, settings) {
  const { items } = readersOf(run);
  const stage = settlementOf(run) ? settings.stage : 'before';
  const made = items.madeBy(tick);
  const columns = windowOf(settings.column, items.list.length, COLUMNS_MAX);
  const peers = windowOf(settings.row, items.peers, ROWS_MAX);
  const shown = items.list.slice(columns.from, columns.to);
  const byzantine = new Set(
    run.trace.header.faulty.filter((node) => run.index.faults.byzantine(tick, node)),
  );
  const held = stage === 'after' ? items.settled : items.held;
  const sums = sumsOf(items, held, tick, made);
  const balance = run.trace.header.payments?.balance ?? 0;
  const scene = { list: items.list, columns, made, show: settings.show, balance };
  const ids = Array.from({ length: peers.to - peers.from }, (_, i) => peers.from + i);
  return {
    stage,
    columns,
    peers,
    record: cellsOf(scene, (item) => item.record),
    rows: ids.map((node) => ({
      node,
      cells: cellsOf(scene, (item) => held(tick, node, item.position)?.value),
      byzantine: byzantine.has(node),
      falses: sums.falses[node],
      nones: sums.nones[node],
      balance: balanceAt(items, tick, node, balance),
    })),
    heads: shown.map((item) => ({
      item,
      made: item.position < made,
      falses: sums.columnFalses[item.position] ?? 0,
      nones: sums.columnNones[item.position] ?? 0,
      overdraft: item.versions.some(({ balance }) => balance < 0),
    })),
    falses: sum(sums.falses),
    nones: sum(sums.nones),
    cells: made * items.peers,
  };
}

/** @param {number[]} list */
const sum = (list) => list.reduce((all, one) => all + one, 0);

/** The client's balance, as a node computes it from its items.
 * @param {Items} items @param {number} tick @param {number} node @param {number} start */
export const balanceAt = (items, tick, node, start) =>
  start - sum(items.list.map((item) => paid(item, items.held(tick, node, item.position)?.value)));

/** A version that was tampered with pays nobody. @param {Item} item @param {number} [value] */
const paid = ({ versions }, value = VERSION.none) => versions[value]?.diff ?? 0;

/** @typedef {Record<'falses' | 'nones' | 'columnFalses' | 'columnNones', number[]>} Sums */

/** Counts false and empty cells over the whole table.
 * @param {Items} items @param {Items['held']} held @param {number} tick @param {number} made
 * @returns {Sums} */
function sumsOf(items, held, tick, made) {
  const [falses, nones] = [new Array(items.peers).fill(0), new Array(items.peers).fill(0)];
  const [columnFalses, columnNones] = [new Array(made).fill(0), new Array(made).fill(0)];
  for (let position = 0; position < made; position++) {
    for (let node = 0; node < items.peers; node++) {
      const truth = truthOf(held(tick, node, position)?.value, items.list[position]);
      if (truth === 'true') continue;
      const [rows, columns] = truth === 'none' ? [nones, columnNones] : [falses, columnFalses];
      rows[node]++;
      columns[position]++;
    }
  }
  return { falses, nones, columnFalses, columnNones };
}

/** @typedef {{list: Item[], columns: TableModel['columns'], made: number, balance: number,
 *   show: TableSettings['show']}} Scene */

/** @param {number | undefined} value @param {Item} item @returns {Truth} */
function truthOf(value, item) {
  if (value === VERSION.tampered) return 'tampered';
  if (value !== VERSION.a && value !== VERSION.b) return 'none';
  return value === item.record ? 'true' : 'false';
}

/** The visible cells of a row. A balance is what is left after the items that the row has so far.
 * @param {Scene} scene @param {(item: Item) => number | undefined} versionOf @returns {Cell[]} */
function cellsOf({ list, columns, made, show, balance }, versionOf) {
  let left = balance;
  const cells = list.slice(0, columns.to).map((item) => {
    const value = versionOf(item);
    left -= paid(item, value);
    const truth = item.position < made ? truthOf(value, item) : 'unmade';
    const number = show === 'balances' && truth !== 'unmade' && value !== undefined ? left : null;
    return { truth, letter: versionLetter(value), number, short: (number ?? 0) < 0 };
  });
  return cells.slice(columns.from);
}

/** @typedef {{rank: number, item: Item, value: number, since: number}} Entry */
/** @typedef {'same' | 'version' | 'place' | 'missing'} Difference */
/** @typedef {Entry & {differs: Difference, there: number | null}} Marked  `there` is its rank in
 *   the other store */
/**
 * @typedef {object} Stores
 * @property {[Marked | null, Marked | null][]} lines  by rank
 * @property {number} both
 * @property {number} versions
 * @property {number} places
 * @property {number} missing
 */

/** @param {Items} items @param {number} tick @param {number} node @param {ArrayLike<number>} values
 *  of the rows @param {ArrayLike<number>} times @returns {Entry[]} */
export function storeOf(items, tick, node, values, times) {
  return Array.from(items.arrivals(tick, node), (event, i) => ({
    rank: i + 1,
    item: items.list[items.positionAt(event)],
    value: values[event],
    since: times[event],
  }));
}

/** @param {Entry[]} store @param {Entry[]} other @returns {Marked[]} */
function marked(store, other) {
  const there = new Map(other.map((entry) => [entry.item.id, entry]));
  return store.map((entry) => {
    const match = there.get(entry.item.id);
    const differs = !match
      ? 'missing'
      : match.value !== entry.value
        ? 'version'
        : match.rank !== entry.rank
          ? 'place'
          : 'same';
    return { ...entry, differs, there: match?.rank ?? null };
  });
}

/** @param {Entry[]} one @param {Entry[]} other @returns {Stores} */
export function compareStores(one, other) {
  const [left, right] = [marked(one, other), marked(other, one)];
  const both = left.filter(({ differs }) => differs !== 'missing');
  return {
    lines: Array.from({ length: Math.max(left.length, right.length) }, (_, i) => [
      left[i] ?? null,
      right[i] ?? null,
    ]),
    both: both.length,
    versions: both.filter(({ differs }) => differs === 'version').length,
    places: both.filter(({ there, rank }) => there !== rank).length,
    missing: left.length + right.length - 2 * both.length,
  };
}

/** The two peers that are compared: at first 3 and 17.
 * @param {{table: TableSettings, names: string[]}} state @param {number} peers
 * @returns {[number, number]} */
export function storesShown({ table, names }, peers) {
  if (table.stores) return table.stores;
  const called = (/** @type {string} */ name, /** @type {number} */ otherwise) => {
    const position = names.length > 0 ? names.indexOf(name) : Number(name);
    return position >= 0 && position < peers ? position : otherwise;
  };
  return [called('3', 0), called('17', Math.max(0, peers - 1))];
}
