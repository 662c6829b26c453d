// Computes the data for the payment table, which has a row per node and a column per payment.

import { mean, range, sum } from 'd3-array';
import { versionLetter } from '../names.js';
import { STORABLE_VERSIONS, VERSION } from '../payments.js';
import { gossipQueries } from '../queries.js';

/** @import { Payment } from '../payments.js' */
/** @import { Run } from '../../../trace/run.js' */

/**
 * What the user has chosen in the table.
 * @typedef {object} TableSettings
 * @property {number} column
 * @property {number} row with `column`, the first visible cell of a table that is too large to show
 *   at once
 * @property {number[]} compared the two nodes whose orders of arrival are shown
 */
/** @type {TableSettings} */
export const DEFAULT_TABLE = { column: 0, row: 0, compared: [0, 1] };

/** The maximum number of columns shown at once. More would be slow and unreadable. */
export const COLUMNS_MAX = 60;
/** The maximum number of rows shown at once. */
export const ROWS_MAX = 120;

/**
 * @typedef {object} Cell
 * @property {number} value a code from `VERSION`
 * @property {boolean} [isConfirmed] true if a miner's chain has confirmed this version
 */
/**
 * @typedef {object} Row
 * @property {Cell[]} cells for the visible payments that have been made
 * @property {number} balance the client's balance after all payments in the row's versions
 * @property {number[]} counts how many of all payments the row has in each of the `counted` versions
 */
/** @typedef {ReturnType<typeof tableModel>} TableModel */

/**
 * @param {number} from
 * @param {number} all
 * @param {number} max
 */
const visibleRange = (from, all, max) => ({ from, to: Math.min(all, from + max), all });

/**
 * Computes the visible part of the table at a tick. A node holds the version that it has confirmed,
 * or else the one that it received first.
 * @param {Run} run
 * @param {number} tick
 * @param {TableSettings} settings
 */
export function tableModel(run, tick, settings) {
  const { payments } = gossipQueries(run);
  const { list, nodeCount } = payments;
  const made = list.slice(0, payments.countMadeUntil(tick));
  const columns = visibleRange(settings.column, list.length, COLUMNS_MAX);
  const nodes = visibleRange(settings.row, nodeCount, ROWS_MAX);
  const isEverHeld = (/** @type {number} */ i) =>
    range(nodeCount).some((node) => payments.holds(Infinity, node).values[i] > 0);
  const counted = STORABLE_VERSIONS.filter(
    (value, i) => list.length > 1 && value !== list[0].record && isEverHeld(i),
  );
  /** @type {(node: number, payment: Payment) => Cell} */
  function cellOf(node, { position }) {
    const confirmed = payments.settled(tick, node, position);
    const held = confirmed ?? payments.held(tick, node, position);
    return { value: held?.value ?? VERSION.none, isConfirmed: confirmed !== null };
  }
  /** @type {(cells: Cell[]) => Row} */
  const rowOf = (cells) => ({
    cells: cells.slice(columns.from, columns.to),
    // A forged version pays nobody.
    balance:
      Number(run.trace.header.payments?.balance) -
      sum(cells, ({ value }, i) => list[i].versions[value]?.amount),
    counts: counted.map((version) => sum(cells, ({ value }) => +(value === version))),
  });
  return {
    columns,
    nodes,
    payments: list.slice(columns.from, columns.to),
    /** The letters of the versions that some node holds, but the client does not. */
    counted: counted.map((value) => String(versionLetter(value)).toUpperCase()),
    client: rowOf(made.map(({ record }) => ({ value: record }))),
    rows: range(nodes.from, nodes.to).map((node) => ({
      node,
      ...rowOf(made.map((payment) => cellOf(node, payment))),
    })),
    /** For each visible payment that has been made, the share of all nodes that hold no version. */
    missing: made
      .slice(columns.from, columns.to)
      .map((payment) =>
        Number(mean(range(nodeCount), (node) => +(cellOf(node, payment).value === VERSION.none))),
      ),
  };
}
