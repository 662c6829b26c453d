// Searches sorted numbers: how many are at or before a tick. `Groups` keeps such numbers for many
// groups (each node, each sender) in one array.

/** @typedef {ArrayLike<number>} Numbers */

/**
 * The first index in items[from..to) whose key is above `limit`, or `to` if there is none. It reads
 * the key of each item where it is, so nothing has to be copied.
 * @param {Numbers} items  sorted by key
 * @param {Numbers} key    by item
 * @param {number} limit
 * @param {number} [from]
 * @param {number} [to]
 * @returns {number}
 */
export function upperBoundBy(items, key, limit, from, to) {
  let low = from ?? 0;
  let high = to ?? items.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (key[items[middle]] <= limit) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * Binary search: the index of the first number above `limit`, or `to` if there is none.
 * @param {Numbers} sorted
 * @param {number} limit
 * @param {number} [from]
 * @param {number} [to]
 * @returns {number}
 */
export function upperBound(sorted, limit, from, to) {
  let low = from ?? 0;
  let high = to ?? sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (sorted[middle] <= limit) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * Items by group, in their original order inside each group: group g is items[start[g]..start[g +
 * 1]).
 * @typedef {{start: Uint32Array, items: Uint32Array}} Groups
 */

/**
 * @param {Numbers} items   in the order to keep inside a group
 * @param {Numbers} groupOf the group of each item, by the number of the item
 * @param {number} count    the number of groups
 * @returns {Groups}
 */
export function groupItems(items, groupOf, count) {
  const { length } = items;
  const start = new Uint32Array(count + 1);
  for (let i = 0; i < length; i++) start[groupOf[items[i]] + 1]++;
  for (let g = 0; g < count; g++) start[g + 1] += start[g];
  const next = start.slice();
  const sorted = new Uint32Array(length);
  for (let i = 0; i < length; i++) sorted[next[groupOf[items[i]]]++] = items[i];
  return { start, items: sorted };
}

/**
 * The rows of a table of the trace, grouped by its column `node`.
 * @param {{ length: number, node: Numbers }} table
 * @param {number} n the number of nodes
 */
export function rowsByNode({ length, node }, n) {
  const rows = new Uint32Array(length).map((_, row) => row);
  return groupItems(rows, node, n);
}

/**
 * The items of a group whose key is at most `limit`, such as the events of a node up to a tick.
 * @param {Groups} groups
 * @param {number} group
 * @param {Numbers} key by item
 * @param {number} limit
 */
export function itemsUpTo({ start, items }, group, key, limit) {
  const from = start[group];
  return items.subarray(from, upperBoundBy(items, key, limit, from, start[group + 1]));
}

/**
 * The last of `itemsUpTo`, without making an array: a frame asks this for every node.
 * @param {Groups} groups
 * @param {number} group
 * @param {Numbers} key by item
 * @param {number} limit
 */
export function lastUpTo({ start, items }, group, key, limit) {
  const end = upperBoundBy(items, key, limit, start[group], start[group + 1]);
  return end > start[group] ? items[end - 1] : undefined;
}

/**
 * Sums weights with prefix sums, so that each sum takes one search.
 * @param {Groups} groups
 * @param {Numbers} key by item
 * @param {(item: number) => number} weight
 * @returns {(limit: number, group: number) => number} the sum over `itemsUpTo`
 */
export function sumsUpTo({ start, items }, key, weight) {
  const sums = new Float64Array(items.length + 1);
  for (let i = 0; i < items.length; i++) sums[i + 1] = sums[i] + weight(items[i]);
  return (limit, group) =>
    sums[upperBoundBy(items, key, limit, start[group], start[group + 1])] - sums[start[group]];
}

/**
 * Like `Map.groupBy`, which Node 20 lacks.
 * @template T, K
 * @param {Iterable<T>} items
 * @param {(item: T) => K} keyOf
 * @returns {Map<K, T[]>}
 */
export function groupBy(items, keyOf) {
  const groups = new Map();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group) group.push(item);
    else groups.set(key, [item]);
  }
  return groups;
}

const BLOCK = 128;

/**
 * Indexes intervals [from, to) in blocks that know their latest end, so that a search skips blocks
 * that are over.
 * @param {Numbers} ids   sorted by their start
 * @param {Numbers} from  by id
 * @param {Numbers} to    by id
 * @returns {(tick: number, until?: number) => number[]}  the ids whose interval contains the tick,
 *   or any moment from the tick to `until`, sorted by their start
 */
export function intervals(ids, from, to) {
  const latest = new Float64Array(Math.ceil(ids.length / BLOCK));
  for (let i = 0, block = 0; i < ids.length; i++) {
    if (i > 0 && i % BLOCK === 0) block++;
    if (to[ids[i]] > latest[block]) latest[block] = to[ids[i]];
  }
  return (tick, until = tick) => {
    /** @type {number[]} */
    const found = [];
    const begun = upperBoundBy(ids, from, until);
    for (let block = 0; block * BLOCK < begun; block++) {
      if (latest[block] <= tick) continue;
      const stop = Math.min(begun, (block + 1) * BLOCK);
      for (let i = block * BLOCK; i < stop; i++) if (to[ids[i]] > tick) found.push(ids[i]);
    }
    return found;
  };
}
