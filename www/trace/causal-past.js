// Finds why something happened: all rows that led to it. Every row names its cause. When a node
// votes or decides, everything that it heard before is a cause too.

import { absent } from './decode.js';

/** @import { Trace } from './decode.js' */
/** @import { Index } from './trace-index.js' */

/**
 * @typedef {Object} CausalPast
 * @property {number} row             the row in question
 * @property {number} node            the node of that row
 * @property {Uint8Array} rows        1 for each row of the past, including the row itself
 * @property {Uint8Array} messages    1 for each message of the past
 * @property {Uint8Array} nodes       1 for each node of the past
 * @property {number} count           of messages
 */

/** @type {WeakMap<Trace, CausalPast>}  the last result */
const known = new WeakMap();

/**
 * @param {{trace: Trace, index: Index}} run
 * @param {number | null} row
 * @returns {CausalPast | null}  the same object as long as the row is the same
 */
export function causalPastOf({ trace, index }, row) {
  if (row === null || row >= trace.rows.length) return null;
  const found = known.get(trace);
  if (found?.row === row) return found;
  const made = findPast(trace, index, row);
  known.set(trace, made);
  return made;
}

/**
 * The row in which a node decided. If it has not decided by the tick, the row in which its value last changed.
 * @param {{trace: Trace, index: Index}} run
 * @param {number} node
 * @param {number} tick
 * @returns {number | null}  a row
 */
export function decisionRow({ trace: { header, rows }, index }, node, tick) {
  const kind = (/** @type {number} */ row) => header.kinds[rows.kind[row]];
  const all = index.nodeEvents(node, 0, tick);
  const decided = all.findLast((row) => kind(row) === 'decide');
  if (decided !== undefined) return decided;
  const held = all.findLast((row) => kind(row) === 'hold');
  return held !== undefined && rows.round[held] > 0 ? held : null;
}

/** @param {Trace} trace @param {Index} index @param {number} row @returns {CausalPast} */
function findPast(trace, index, row) {
  const { header, rows, messages } = trace;
  const none = absent(rows.cause);
  const past = {
    row,
    node: rows.node[row],
    rows: new Uint8Array(rows.length),
    count: 0,
    messages: new Uint8Array(messages.length),
    nodes: new Uint8Array(header.n),
  };
  const receiptsOf = receiptsBefore(trace, index);
  const open = [row];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    if (past.rows[next]) continue;
    past.rows[next] = 1;
    if (rows.node[next] < header.n) past.nodes[rows.node[next]] = 1;
    const message = rows.message[next];
    if (message < messages.length && !past.messages[message]) {
      past.messages[message] = 1;
      past.count++;
    }
    if (rows.cause[next] !== none) open.push(rows.cause[next]);
    for (const heard of receiptsOf(next)) open.push(heard);
  }
  return past;
}

/**
 * A node passes a message on because of one other message, which its cause names. A node that votes
 * or decides uses everything that it heard. Each receipt is returned only once.
 * @param {Trace} trace
 * @param {Index} index
 * @returns {(row: number) => Iterable<number>}  what the node of this row received earlier
 */
function receiptsBefore({ header, rows, hops }, index) {
  const relays = hops.length > 0;
  const own = new Set(['decide', 'hold', 'toss'].map((kind) => header.kinds.indexOf(kind)));
  const sends = new Set(['send', 'withhold'].map((kind) => header.kinds.indexOf(kind)));
  const silent = header.kinds.indexOf('silence');
  const given = new Uint32Array(header.n);
  return (row) => {
    const kind = rows.kind[row];
    const node = rows.node[row];
    if (node >= header.n || !(own.has(kind) || (sends.has(kind) && !relays))) return [];
    const heard = index.arrivals(rows.time[row], node);
    const from = given[node];
    let to = heard.length;
    while (to > from && heard[to - 1] > row) to--;
    given[node] = Math.max(to, from);
    const silences = index
      .nodeEvents(node, 0, rows.time[row])
      .filter((mark) => rows.kind[mark] === silent && mark < row);
    return [...heard.subarray(from, Math.max(to, from)), ...silences];
  };
}
