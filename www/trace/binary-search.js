// Provides the binary searches that find what has happened up to a tick. `Groups` packs many sorted
// lists, such as one per node, into a single typed array.

/** @typedef {ArrayLike<number>} Numbers */

/**
 * Finds the first item in items[from..to) whose key exceeds `limit`. Returns its index, or `to` if
 * there is none. The keys are looked up indirectly, so a trace column need not be copied.
 * @param {Numbers} items  sorted by key
 * @param {Numbers} key the key of each item, indexed by item
 * @param {number} limit
 * @param {number} [from]
 * @param {number} [to]
 * @returns {number}
 */
export function bisectRightBy(items, key, limit, from, to) {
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
 * Several lists packed into one array: the items of group g are items[start[g]..start[g + 1]).
 * @typedef {{start: Uint32Array, items: Uint32Array}} Groups
 */

/**
 * Groups items with a stable counting sort.
 * @param {Numbers} items
 * @param {Numbers} groupOf the group of each item, indexed by item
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
 * Groups the rows of a table by one column. Within a group, the rows keep their order.
 * @param {ArrayLike<number>} column
 * @param {number} count the number of groups
 * @returns {Groups}
 */
export function groupRows(column, count) {
  const rows = new Uint32Array(column.length).map((_, row) => row);
  return groupItems(rows, column, count);
}

/**
 * Groups the rows of a table by node.
 * @param {{ node: ArrayLike<number> }} table
 * @param {number} n the number of nodes
 */
export const rowsByNode = ({ node }, n) => groupRows(node, n);

/**
 * Returns a group's items with keys up to `limit`, such as a node's events up to a tick.
 * @param {Groups} groups
 * @param {number} group
 * @param {Numbers} key the key of each item, indexed by item
 * @param {number} limit
 */
export function itemsUpTo({ start, items }, group, key, limit) {
  const from = start[group];
  return items.subarray(from, bisectRightBy(items, key, limit, from, start[group + 1]));
}

/**
 * Returns the last item that `itemsUpTo` would return. It does not allocate an array, because it is
 * called for every node in every frame.
 * @param {Groups} groups
 * @param {number} group
 * @param {Numbers} key the key of each item, indexed by item
 * @param {number} limit
 */
export function lastUpTo({ start, items }, group, key, limit) {
  const end = bisectRightBy(items, key, limit, start[group], start[group + 1]);
  return end > start[group] ? items[end - 1] : undefined;
}

/**
 * Precomputes prefix sums, so that adding up the weights of a group's items takes only one binary
 * search.
 * @param {Groups} groups
 * @param {Numbers} key the key of each item, indexed by item
 * @param {(item: number) => number} weight
 * @returns {(limit: number, group: number) => number} a function that returns the total weight of
 *   the group's items with keys up to `limit`
 */
export function indexPrefixSums({ start, items }, key, weight) {
  const sums = new Float64Array(items.length + 1);
  for (let i = 0; i < items.length; i++) sums[i + 1] = sums[i] + weight(items[i]);
  return (limit, group) =>
    sums[bisectRightBy(items, key, limit, start[group], start[group + 1])] - sums[start[group]];
}

const INTERVALS_PER_BLOCK = 128;

/**
 * Builds an index for finding the intervals [from, to) that contain a tick. Each block of
 * `INTERVALS_PER_BLOCK` intervals stores its latest end, so a search can skip blocks whose
 * intervals have all ended.
 * @param {Numbers} ids   sorted by their start
 * @param {Numbers} from the start of each interval, indexed by id
 * @param {Numbers} to the end of each interval, indexed by id
 * @returns {(tick: number, until?: number) => number[]} a function that lists the intervals
 *   containing `tick`, sorted by start. With `until`, it lists all intervals that overlap the range
 *   from `tick` to `until`
 */
export function indexIntervals(ids, from, to) {
  const latestEnds = new Float64Array(Math.ceil(ids.length / INTERVALS_PER_BLOCK));
  for (let i = 0, block = 0; i < ids.length; i++) {
    if (i > 0 && i % INTERVALS_PER_BLOCK === 0) block++;
    if (to[ids[i]] > latestEnds[block]) latestEnds[block] = to[ids[i]];
  }
  return (tick, until = tick) => {
    /** @type {number[]} */
    const matches = [];
    const startedCount = bisectRightBy(ids, from, until);
    for (let block = 0; block * INTERVALS_PER_BLOCK < startedCount; block++) {
      if (latestEnds[block] <= tick) continue;
      const stop = Math.min(startedCount, (block + 1) * INTERVALS_PER_BLOCK);
      for (let i = block * INTERVALS_PER_BLOCK; i < stop; i++)
        if (to[ids[i]] > tick) matches.push(ids[i]);
    }
    return matches;
  };
}
