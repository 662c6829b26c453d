// The items that clients made, and what each node stores of them: since when, from whom, in which
// order, and their sum. A node keeps the first version that it receives, so one row is enough, and
// each question about a tick is a binary search in lists that are built once.

import { absent } from './decode.js';
import { upperBoundBy, upperBound, groupItems } from './binary-search.js';

/** @import { Trace } from './decode.js' */
/** @import { Kinds } from './rows-by-kind.js' */
/** @import { Groups } from './binary-search.js' */

/**
 * The versions by number: the first, the second, and one that a relay altered.
 * @type {Readonly<Record<'a' | 'b' | 'tampered' | 'none', number>>}
 */
export const VERSION = Object.freeze({ a: 0, b: 1, tampered: 253, none: 255 });

/**
 * @typedef {Object} Item
 * @property {number} place in the order of creation
 * @property {number} id       its name in rows and messages
 * @property {number} client   who made it
 * @property {number} counter  the count of this client
 * @property {number} tick     when the client made it
 * @property {number} record   the version that the client itself keeps, which is the last one
 * @property {Version[]} versions  one or two
 */
/**
 * @typedef {{value: number, diff: number, balance: number, hash: string}} Version  the amount of
 *   the payment, and the balance that the client claims afterwards; below 0 it is overdrawn
 */
/** @typedef {{value: number, since: number, from: number | null, row: number}} Holding */
/** @typedef {{a: number, b: number, tampered: number, none: number}} Coverage  how many peers */
/**
 * @typedef {Object} Items
 * @property {number} peers   ids from here on are clients
 * @property {Item[]} list    in the order of creation
 * @property {number[]} clients  by id, those that made items
 * @property {(t: number) => number} madeBy  the number of items made up to t
 * @property {(id: number) => Item | null} item
 * @property {(t: number, node: number, place: number) => Holding | null} held
 * @property {(t: number, node: number, place: number) => Holding | null} settled  the version that
 *   a node has settled on: its decision, what its chain confirms, or its value so far
 * @property {boolean} settles  whether nodes settle on versions in this run
 * @property {(t: number, node: number) => Uint32Array} arrivals  the rows in which a node stored an
 *   item up to t, in order
 * @property {(t: number) => number} stored  how many items all nodes together stored up to t
 * @property {(row: number) => number} placeAt  the place of the item that a row is about
 * @property {(t: number, node: number, client: number) => number} spent  the sum of the items of a
 *   client, in the versions that a node holds
 * @property {(t: number, place: number) => Coverage} coverage  among the peers
 * @property {(t: number, node: number) => {held: number, falses: number}} tally  how many items a
 *   node holds, and how many of them differ from the client's own record
 */

/**
 * @param {Trace} trace
 * @param {Kinds} kinds
 * @returns {Items | null}  null if nothing is passed on
 */
export function itemsOf(trace, kinds) {
  const { header, rows, items } = trace;
  if (items.length === 0 && !header.network) return null;
  const peers = header.n - header.clients;
  const list = Array.from({ length: items.length }, (_, place) => itemAt(trace, place));
  const places = new Map(list.map(({ id, place }) => [id, place]));
  const about = new Uint32Array(rows.length);
  const known = (/** @type {Uint32Array} */ some) =>
    some.filter((row) => {
      const place = places.get(rows.about[row]);
      about[row] = place ?? 0;
      return place !== undefined;
    });
  const stores = known(kinds.rows('store'));
  const byNode = groupItems(stores, rows.node, header.n);
  const told = SETTLING.flatMap((kind) => [...kinds.rows(kind)]);
  const settling = known(Uint32Array.from(told).sort());
  const clients = [...new Set(list.map(({ client }) => client))].sort((a, b) => a - b);
  const ticks = list.map(({ tick }) => tick);
  return {
    peers,
    list,
    clients,
    held: holder(trace, byNode, about, list.length),
    settled: settledHolding(trace, groupItems(settling, rows.node, header.n), about, list.length),
    settles: settling.length > 0,
    madeBy: (t) => upperBound(ticks, t),
    item: (id) => list[places.get(id) ?? -1] ?? null,
    arrivals: (t, node) =>
      byNode.items.subarray(
        byNode.start[node],
        upperBoundBy(byNode.items, rows.time, t, byNode.start[node], byNode.start[node + 1]),
      ),
    stored: (t) => upperBoundBy(stores, rows.time, t),
    placeAt: (row) => about[row],
    spent: spending(trace, stores, about, list, clients),
    coverage: covering(trace, stores, about, list.length, peers),
    tally: tallying(trace, byNode, about, list),
  };
}

/** @param {Trace} trace @param {number} place @returns {Item} */
function itemAt({ items, hashes }, place) {
  const letters = (/** @type {number} */ value) => {
    const start = 40 * place + 20 * value;
    const codes = hashes.letter.subarray(start, start + 20);
    return String.fromCharCode(...Array.from(codes).filter((code) => code > 0));
  };
  const versions = [
    {
      value: VERSION.a,
      diff: items.diff_a[place],
      balance: items.balance_a[place],
      hash: letters(0),
    },
  ];
  if (items.versions[place] > 1) {
    versions.push({
      value: VERSION.b,
      diff: items.diff_b[place],
      balance: items.balance_b[place],
      hash: letters(1),
    });
  }
  return {
    place,
    id: items.id[place],
    client: items.client[place],
    tick: items.tick[place],
    counter: items.counter[place],
    record: versions.length - 1,
    versions,
  };
}

/** The kinds of row that say what a node settled on. @type {import('./rows-by-kind.js').Kind[]} */
const SETTLING = ['hold', 'decide', 'confirm', 'reverse'];

/**
 * Finds the last row up to t of a node about an item. The rows are grouped by item and sorted by
 * node inside, so two binary searches are enough.
 * @param {Trace} trace
 * @param {Groups} byNode  rows
 * @param {Uint32Array} about  the place of its item, by row
 * @param {number} count  of items
 * @returns {Items['held']}
 */
function holder({ rows }, byNode, about, count) {
  const { node, time, value, peer } = rows;
  const nobody = absent(peer);
  const within = groupItems(byNode.items, about, count);
  return (t, who, place) => {
    const from = upperBoundBy(
      within.items,
      node,
      who - 1,
      within.start[place],
      within.start[place + 1],
    );
    const to = upperBoundBy(within.items, node, who, from, within.start[place + 1]);
    const end = upperBoundBy(within.items, time, t, from, to);
    if (end === from) return null;
    const row = within.items[end - 1];
    const giver = peer[row] === nobody || peer[row] === who ? null : peer[row];
    return { value: value[row], since: time[row], from: giver, row };
  };
}

/** @type {typeof holder} */
function settledHolding(trace, byNode, about, count) {
  const last = holder(trace, byNode, about, count);
  const reverse = trace.header.kinds.indexOf('reverse');
  return (t, who, place) => {
    const found = last(t, who, place);
    return found && trace.rows.kind[found.row] !== reverse ? found : null;
  };
}

/**
 * @param {Trace} trace
 * @param {Uint32Array} stores
 * @param {Uint32Array} about
 * @param {Item[]} list
 * @param {number[]} clients
 * @returns {Items['spent']}
 */
function spending({ header, rows }, stores, about, list, clients) {
  const width = Math.max(1, clients.length);
  const rank = new Map(clients.map((client, i) => [client, i]));
  const bucket = new Uint32Array(rows.length);
  for (const row of stores) {
    bucket[row] = rows.node[row] * width + (rank.get(list[about[row]].client) ?? 0);
  }
  const { start, items } = groupItems(stores, bucket, header.n * width);
  const sums = new Float64Array(items.length + 1);
  items.forEach((row, i) => {
    const paid = list[about[row]].versions[rows.value[row]]?.diff ?? 0;
    sums[i + 1] = sums[i] + paid;
  });
  return (t, node, client) => {
    const one = node * width + (rank.get(client) ?? 0);
    if (!rank.has(client)) return 0;
    return sums[upperBoundBy(items, rows.time, t, start[one], start[one + 1])] - sums[start[one]];
  };
}

/**
 * @param {Trace} trace
 * @param {Uint32Array} stores
 * @param {Uint32Array} about
 * @param {number} count  of items
 * @param {number} peers
 * @returns {Items['coverage']}
 */
function covering({ rows }, stores, about, count, peers) {
  const { start, items } = groupItems(
    stores.filter((row) => rows.node[row] < peers),
    about,
    count,
  );
  const [a, b] = [VERSION.a, VERSION.b].map((version) => {
    const sums = new Uint32Array(items.length + 1);
    items.forEach((row, i) => {
      sums[i + 1] = sums[i] + (rows.value[row] === version ? 1 : 0);
    });
    return sums;
  });
  return (t, place) => {
    const from = start[place];
    const to = upperBoundBy(items, rows.time, t, from, start[place + 1]);
    const [as, bs] = [a[to] - a[from], b[to] - b[from]];
    return { a: as, b: bs, tampered: to - from - as - bs, none: peers - (to - from) };
  };
}

/**
 * @param {Trace} trace
 * @param {Groups} byNode  stores
 * @param {Uint32Array} about
 * @param {Item[]} list
 * @returns {Items['tally']}
 */
function tallying({ rows }, { start, items }, about, list) {
  const sums = new Uint32Array(items.length + 1);
  items.forEach((row, i) => {
    sums[i + 1] = sums[i] + (rows.value[row] === list[about[row]].record ? 0 : 1);
  });
  return (t, node) => {
    const end = upperBoundBy(items, rows.time, t, start[node], start[node + 1]);
    return { held: end - start[node], falses: sums[end] - sums[start[node]] };
  };
}
