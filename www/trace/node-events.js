// What nodes do by themselves, for each node in order of time: the values they hold, their coin
// tosses, their decisions, and the messages they noticed to be missing.

import { upperBoundBy, groupItems } from './binary-search.js';

/** @import { Trace } from './decode.js' */
/** @import { Kinds } from './rows-by-kind.js' */

/**
 * The rows of a node with from <= time <= until.
 * @typedef {(node: number, from: number, until: number) => Uint32Array} NodeEvents
 */

/**
 * @param {Trace} trace
 * @param {Kinds} kinds
 * @returns {NodeEvents}
 */
export function nodeEventsOf({ header, rows }, kinds) {
  const lists = [
    kinds.rows('hold'),
    kinds.rows('toss'),
    kinds.rows('decide'),
    kinds.rows('silence'),
  ];
  const all = new Uint32Array(lists.reduce((sum, list) => sum + list.length, 0));
  let filled = 0;
  for (const list of lists) {
    all.set(list, filled);
    filled += list.length;
  }
  const { start, items } = groupItems(all.sort(), rows.node, header.n);
  return (node, from, until) =>
    items.subarray(
      upperBoundBy(items, rows.time, from - 0.5, start[node], start[node + 1]),
      upperBoundBy(items, rows.time, until, start[node], start[node + 1]),
    );
}
