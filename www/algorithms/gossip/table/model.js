// Computes the data for the payment table, which has a row per node and a column per payment. Also
// compares the payments that two nodes have stored.

import { range, sum } from 'd3-array';
import { VERSION } from '../payments.js';
import { versionLetter } from '../names.js';
import { gossipQueries } from '../queries.js';

/** @import { Payment, Payments } from '../payments.js' */
/** @import { Run } from '../../../trace/run.js' */

/**
 * What the table shows.
 * @typedef {object} TableSettings
 * @property {'versions' | 'balances' | 'stores'} show
 * @property {'before' | 'after'} stage whether to show the versions as first received, or as
 *   confirmed by the chain
 * @property {number[] | null} stores the two nodes whose stored payments are compared side
 *   by side, or null for the default pair
 * @property {number} column
 * @property {number} row with `column`, the first visible cell of a table that is too large to show
 *   at once
 * @property {{ node: number, payment: number } | null} cell the selected cell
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

/** The maximum number of columns shown at once. More would be slow and unreadable. */
export const COLUMNS_MAX = 60;
/** The maximum number of rows shown at once. */
export const ROWS_MAX = 120;

/**
 * @typedef {'true' | 'false' | 'tampered' | 'none' | 'unmade'} Truth how a node's version compares
 *   with the client's own: the same, the other version, tampered, not received, or the payment is
 *   not made yet
 */
/**
 * @typedef {object} Cell
 * @property {Truth} truth
 * @property {string | null} letter the letter of the version
 * @property {number | null} number the balance, when the table shows balances
 * @property {boolean} isOverdrawn true if the balance is negative
 */
/**
 * @typedef {{node: number, cells: Cell[], wrongCount: number, missingCount: number, balance:
 *   number, byzantine: boolean}} Row a node's row. `wrongCount` counts its wrong versions, and
 *   `missingCount` its missing payments
 */
/**
 * @typedef {{payment: Payment, wrongCount: number, missingCount: number, made: boolean,
 *   hasOverdraft: boolean}} ColumnHead a payment's column. `wrongCount` counts the nodes with a
 *   wrong version, and `missingCount` those without the payment
 */
/**
 * @typedef {object} TableModel
 * @property {ColumnHead[]} columnHeads the totals and the payment of each visible column
 * @property {Row[]} rows the rows of the visible nodes
 * @property {Cell[]} record the client's own versions, for the visible columns
 * @property {number} wrongCount
 * @property {number} missingCount
 * @property {number} cells the number of cells in the whole table, counting only payments made so
 *   far
 * @property {{from: number, to: number, all: number}} columns
 * @property {{from: number, to: number, all: number}} nodes
 */

/**
 * @param {number} from
 * @param {number} all
 * @param {number} max
 */
const visibleRange = (from, all, max) => ({ from, to: Math.min(all, from + max), all });

/**
 * Computes the visible part of the table at a tick, and the totals over the whole table.
 * @param {Run} run
 * @param {number} tick
 * @param {TableSettings} settings
 * @returns {TableModel}
 */
export function tableModel(run, tick, settings) {
  const { payments } = gossipQueries(run);
  const made = payments.countMadeUntil(tick);
  const columns = visibleRange(settings.column, payments.list.length, COLUMNS_MAX);
  const nodes = visibleRange(settings.row, payments.nodeCount, ROWS_MAX);
  const shown = payments.list.slice(columns.from, columns.to);
  const held = settings.stage === 'after' ? payments.settled : payments.held;
  const { byNode, byPayment } = countErrors(payments, held, tick, made);
  const balance = run.trace.header.payments?.balance ?? 0;
  const context = { list: payments.list, columns, made, show: settings.show, balance };

  return {
    columns,
    nodes,
    record: buildCells(context, (payment) => payment.record),
    rows: range(nodes.from, nodes.to).map((node) => ({
      node,
      cells: buildCells(context, (payment) => held(tick, node, payment.position)?.value),
      byzantine: run.index.faults.isByzantine(tick, node),
      ...byNode[node],
      balance: balanceAt(payments, tick, node, balance),
    })),
    columnHeads: shown.map((payment) => ({
      payment,
      made: payment.position < made,
      ...byPayment[payment.position],
      hasOverdraft: payment.versions.some(({ balance }) => balance < 0),
    })),
    wrongCount: sum(byNode, (row) => row.wrongCount),
    missingCount: sum(byNode, (row) => row.missingCount),
    cells: made * payments.nodeCount,
  };
}

/**
 * Returns the client's balance according to the payments that a node has stored.
 * @param {Payments} payments
 * @param {number} tick
 * @param {number} node
 * @param {number} start
 */
export const balanceAt = (payments, tick, node, start) =>
  start -
  sum(payments.list, (payment) =>
    paidAmount(payment, payments.held(tick, node, payment.position)?.value),
  );

/**
 * Returns the amount that one version of a payment transfers, or 0 if the version is tampered or
 * missing.
 * @param {Payment} payment
 * @param {number} [value]
 */
const paidAmount = ({ versions }, value = VERSION.none) => versions[value]?.amount ?? 0;

/**
 * Counts the wrong and the missing versions in each row and column of the whole table.
 * @param {Payments} payments
 * @param {Payments['held']} held
 * @param {number} tick
 * @param {number} made
 */
function countErrors({ list, nodeCount }, held, tick, made) {
  const zeros = () => ({ wrongCount: 0, missingCount: 0 });
  const byNode = range(nodeCount).map(zeros);
  const byPayment = list.map(zeros);
  for (const position of range(made)) {
    for (const node of byNode.keys()) {
      const truth = compareWithClient(held(tick, node, position)?.value, list[position]);
      if (truth === 'true') continue;
      const counter = truth === 'none' ? 'missingCount' : 'wrongCount';
      byNode[node][counter]++;
      byPayment[position][counter]++;
    }
  }
  return { byNode, byPayment };
}

/**
 * @typedef {{list: Payment[], columns: TableModel['columns'], made: number, balance: number, show:
 *   TableSettings['show']}} CellContext
 */

/**
 * @param {number | undefined} value
 * @param {Payment} payment
 * @returns {Truth}
 */
function compareWithClient(value, payment) {
  if (value === VERSION.tampered) return 'tampered';
  if (value !== VERSION.a && value !== VERSION.b) return 'none';
  return value === payment.record ? 'true' : 'false';
}

/**
 * The visible cells of a row. A cell's balance is what remains after the row's payments up to that
 * column.
 * @param {CellContext} context
 * @param {(payment: Payment) => number | undefined} versionOf
 * @returns {Cell[]}
 */
function buildCells({ list, columns, made, show, balance }, versionOf) {
  let left = balance;
  const cells = list.slice(0, columns.to).map((payment) => {
    const value = versionOf(payment);
    left -= paidAmount(payment, value);
    const truth = payment.position < made ? compareWithClient(value, payment) : 'unmade';
    const number = show === 'balances' && truth !== 'unmade' && value !== undefined ? left : null;
    return { truth, letter: versionLetter(value), number, isOverdrawn: (number ?? 0) < 0 };
  });
  return cells.slice(columns.from);
}

/** @typedef {{rank: number, payment: Payment, value: number, since: number}} Entry */
/** @typedef {'same' | 'version' | 'place' | 'missing'} Difference */
/**
 * @typedef {Entry & {differs: Difference, otherRank?: number}} ComparedEntry a payment that one
 *   node has stored, and how it differs at the node being compared. `otherRank` is its place in
 *   that other node's order of arrival
 */
/**
 * A comparison of the payments that two nodes have stored. `both` counts the payments that both
 * have; of these, `versions` counts those held in different versions, and `places` those at
 * different places in the order of arrival. `missing` counts payments that only one node has.
 * @typedef {object} Stores
 * @property {[ComparedEntry?, ComparedEntry?][]} lines the entries of both stores, paired by rank
 * @property {number} both
 * @property {number} versions
 * @property {number} places
 * @property {number} missing
 */

/**
 * The payments that a node has stored up to a tick, in the order of arrival.
 * @param {Payments} payments
 * @param {number} tick
 * @param {number} node
 * @param {ArrayLike<number>} values the trace's column `events.value`
 * @param {ArrayLike<number>} times the trace's column `events.time`
 * @returns {Entry[]}
 */
export function storedPayments(payments, tick, node, values, times) {
  return Array.from(payments.arrivals(tick, node), (event, i) => ({
    rank: i + 1,
    payment: payments.list[payments.positionAt(event)],
    value: values[event],
    since: times[event],
  }));
}

/**
 * @param {Entry[]} store
 * @param {Entry[]} other
 * @returns {ComparedEntry[]}
 */
function markDifferences(store, other) {
  const otherRank = new Map(other.map((entry) => [entry.payment.id, entry]));
  return store.map((entry) => {
    const match = otherRank.get(entry.payment.id);
    const differs = !match
      ? 'missing'
      : match.value !== entry.value
        ? 'version'
        : match.rank !== entry.rank
          ? 'place'
          : 'same';
    return { ...entry, differs, otherRank: match?.rank };
  });
}

/**
 * Compares the payments that two nodes have stored, by version and by order of arrival.
 * @param {Entry[]} one
 * @param {Entry[]} other
 * @returns {Stores}
 */
export function compareStores(one, other) {
  const left = markDifferences(one, other);
  const right = markDifferences(other, one);
  const both = left.filter(({ differs }) => differs !== 'missing');
  return {
    lines: range(Math.max(left.length, right.length)).map((i) => [left[i], right[i]]),
    both: both.length,
    versions: both.filter(({ differs }) => differs === 'version').length,
    places: both.filter(({ otherRank, rank }) => otherRank !== rank).length,
    missing: left.length + right.length - 2 * both.length,
  };
}

/**
 * Returns the two nodes whose stored payments are compared side by side. Until the user chooses,
 * these are nodes 3 and 17, or the first and the last node if those do not exist.
 * @param {{table: TableSettings, names: string[]}} state
 * @param {number} nodes
 * @returns {number[]}
 */
export function comparedNodes({ table, names }, nodes) {
  if (table.stores) return table.stores;
  const nodeNamed = (/** @type {string} */ name, /** @type {number} */ otherwise) => {
    const position = names.length > 0 ? names.indexOf(name) : Number(name);
    return position >= 0 && position < nodes ? position : otherwise;
  };
  return [nodeNamed('3', 0), nodeNamed('17', nodes - 1)];
}
