// Looks up the votes by which the lieutenants of OM(m) decide. The core records them in the trace;
// see crate/algorithms/src/generals/trace_tables.rs.

import { range } from 'd3-array';
import { itemsUpTo, rowsByNode, indexPrefixSums } from '../../trace/binary-search.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { valueMarkup } from '../../ui/values.js';

/** @import { Trace } from '../../trace/decode.js' */

/** Builds the vote queries for a trace; cached per trace. */
export const votesOf = memoizeWeak((/** @type {Trace} */ trace) => {
  const { n, values, ticks } = trace.header;
  const { votes } = trace;
  const rows = rowsByNode(votes, n);
  const sums = values.map((_, value) =>
    indexPrefixSums(rows, votes.tick, (row) => Number(votes.value[row] === value)),
  );
  /** @type {(tick: number, node: number) => number[]} */
  const tally = (tick, node) => sums.map((sum) => sum(tick, node));
  return {
    /** Counts the votes that a general has up to a tick, as `[retreat, attack]`. */
    tally,
    /** The most votes that any general counts for one order during the run. */
    max: Math.max(...range(n).flatMap((node) => tally(ticks, node))),
    /**
     * The individual votes of a general up to a tick. A missing message counts with the default
     * value.
     * @param {number} tick
     * @param {number} node
     * @returns {{ tick: number, from: number, value: number, isMissing: boolean }[]} by sender
     */
    list: (tick, node) =>
      Array.from(itemsUpTo(rows, node, votes.tick, tick), (row) => ({
        tick: votes.tick[row],
        from: votes.from[row],
        value: votes.value[row],
        isMissing: votes.missing[row] === 1,
      })).sort((a, b) => a.from - b.from),
  };
});

/**
 * Returns the arguments for a UI text about a general's votes. They give the counts for attack
 * (`a`) and retreat (`r`), the names of the two orders, and whether there is a tie.
 * @param {{ trace: Trace }} run
 * @param {number} tick
 * @param {number} node
 */
export function tallyArguments({ trace }, tick, node) {
  const [r, a] = votesOf(trace).tally(tick, node);
  const [attack, retreat] = ['a', 'r'].map((letter) => valueMarkup(trace.header, letter));
  return { a, r, attack, retreat, isTie: a === r };
}
