// What each node knows at a tick: what it heard so far, and what it decided. The rows of each node
// stand next to each other, sorted by time and with running counts, so every answer is a binary
// search.

import { absent } from './decode.js';
import { upperBoundBy, groupItems, itemsUpTo, sumsUpTo } from './binary-search.js';

/** @import { Trace } from './decode.js' */
/** @import { RowsByKind } from './rows-by-kind.js' */

/**
 * @typedef {Object} Knowledge
 * @property {(tick: number, node: number) => number[]} heard  how often a node heard each value up to
 *   the tick
 * @property {(tick: number, node: number) => Uint32Array} arrivals  the rows in which a node received
 *   something up to the tick, in order
 * @property {(tick: number, node: number) => number | null} decision  a value, or null before the
 *   decision
 * @property {(node: number) => number | null} decidedAt  the tick of its decision
 * @property {(node: number, from: number, until: number) => Uint32Array} nodeEvents  the rows with
 *   from <= time <= until in which a node takes a value, tosses a coin, decides or misses a message
 * @property {number} mostHeard  the largest count of one value at any node, at the end
 */

/**
 * @param {Trace} trace
 * @param {RowsByKind} kinds
 * @returns {Knowledge}
 */
export function knowledge(trace, kinds) {
  const { header, rows } = trace;
  const byNode = groupItems(kinds.rows('arrive'), rows.node, header.n);
  const totals = header.values.map((_, value) =>
    sumsUpTo(byNode, rows.time, (row) => Number(rows.value[row] === value)),
  );
  const events = groupItems(kinds.rows('hold', 'toss', 'decide', 'silence'), rows.node, header.n);
  const decisions = decisionsOf(trace, kinds.rows('decide'));
  /** @type {Knowledge['heard']} */
  const heard = (tick, node) => totals.map((total) => total(tick, node));
  /** @type {Knowledge['decision']} */
  const decision = (tick, node) => {
    const made = decisions[node];
    return made !== null && made.time <= tick ? made.value : null;
  };
  const nodes = Array.from({ length: header.n }, (_, node) => node);
  return {
    heard,
    arrivals: (tick, node) => itemsUpTo(byNode, node, rows.time, tick),
    nodeEvents: (node, from, until) => {
      const past = itemsUpTo(events, node, rows.time, until);
      return past.subarray(upperBoundBy(past, rows.time, from - 0.5));
    },
    decision,
    decidedAt: (node) => decisions[node]?.time ?? null,
    mostHeard: nodes.reduce((most, node) => Math.max(most, ...heard(header.ticks, node)), 0),
  };
}

/** @typedef {{time: number, value: number}} Dated */

/**
 * @param {Trace} trace
 * @param {Uint32Array} decided  rows
 * @returns {(Dated | null)[]}  by node
 */
function decisionsOf({ header, rows }, decided) {
  /** @type {(Dated | null)[]} */
  const made = new Array(header.n).fill(null);
  for (const row of decided) {
    if (rows.value[row] === absent(rows.value)) continue;
    made[rows.node[row]] = { time: rows.time[row], value: rows.value[row] };
  }
  return made;
}
