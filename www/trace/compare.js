// Compares two runs: where they first differ, and whether a node that sees only its own messages
// could tell them apart.

import { absent } from './decode.js';
import { literalOf, reportedValue, valueName } from './votes.js';

/** @import { Trace } from './decode.js' */
/** @import { Index } from './trace-index.js' */

/** @typedef {{trace: Trace, index: Index}} IndexedTrace */
/**
 * @typedef {{t: number, row: number, here: boolean, there: boolean}} Difference  the first row that
 *   differs, and which of the runs have a row there
 */
/** The values that a node received on one path in the two runs, null if none.
 * @typedef {{way: number[], round: number, phase: number, here: string | null,
 *   there: string | null, t: number}} MessagePair */

/**
 * @param {Trace} here
 * @param {Trace} there
 * @returns {Difference | null}  null if nothing differs
 */
export function firstDifference(here, there) {
  const [one, two] = [here.rows, there.rows];
  const both = Math.min(one.length, two.length);
  let row = 0;
  while (row < both && sameRow(here, there, row)) row++;
  if (row === one.length && row === two.length) return null;
  const times = [one, two].filter(({ length }) => row < length).map(({ time }) => time[row]);
  return { t: Math.min(...times), row, here: row < one.length, there: row < two.length };
}

/** @param {Trace} here @param {Trace} there @param {number} row @returns {boolean} */
function sameRow(here, there, row) {
  const [one, two] = [here.rows, there.rows];
  return (
    one.time[row] === two.time[row] &&
    one.node[row] === two.node[row] &&
    one.peer[row] === two.peer[row] &&
    one.round[row] === two.round[row] &&
    here.header.kinds[one.kind[row]] === there.header.kinds[two.kind[row]] &&
    reportedValue(here.header, one.value[row]) === reportedValue(there.header, two.value[row])
  );
}

/**
 * What a node received in two runs up to a tick, in pairs: two messages form a pair if sender, path
 * and round are the same. In the order of arrival, first in the run `here`.
 * @param {IndexedTrace} here
 * @param {IndexedTrace} there
 * @param {number} node
 * @param {number} t
 * @returns {MessagePair[]}
 */
export function inboxes(here, there, node, t) {
  const own = receivedBy(here, node, t);
  const other = receivedBy(there, node, t);
  const keys = new Set([...own.keys(), ...other.keys()]);
  return Array.from(keys, (key) => {
    const [one, two] = [own.get(key), other.get(key)];
    const { way, round, phase, t: came } = /** @type {Received} */ (one ?? two);
    // The same literal may have another colour in the other run.
    const isSame =
      one && two && literalOf(one.value) && literalOf(one.value) === literalOf(two.value);
    const values = { here: one?.value ?? null, there: (isSame ? one : two)?.value ?? null };
    return { way, round, phase, t: came, ...values };
  });
}

/** @typedef {{way: number[], round: number, phase: number, t: number, value: string}} Received */

/**
 * @param {IndexedTrace} run
 * @param {number} node @param {number} t @returns {Map<string, Received>}
 */
function receivedBy({ trace, index }, node, t) {
  const { header, rows, messages } = trace;
  /** @type {Map<string, Received>} */
  const found = new Map();
  if (node >= header.n) return found;
  for (const row of index.arrivals(t, node)) {
    const id = rows.message[row];
    if (id === absent(rows.message)) continue;
    const [way, round, phase] = [index.path(id), messages.round[id], messages.phase[id]];
    found.set(`${round}.${phase}:${way.join('>')}`, {
      way,
      round,
      phase,
      t: rows.time[row],
      value: valueName(trace.header, messages.value[id]) ?? '',
    });
  }
  return found;
}
