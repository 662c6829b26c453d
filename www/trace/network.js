// A network of peers at a tick: who is online, who listens to whom, what waits in each inbox, and
// how items spread. All of it comes from the rows of the trace.

import { intervals } from './intervals.js';
import { upperBoundBy, upperBound, groupItems } from './binary-search.js';
import { waves } from './waves.js';

/** @import { Trace } from './decode.js' */
/** @import { NetworkHeader } from './network-header.js' */
/** @import { Items } from './items.js' */
/** @import { Kinds } from './rows-by-kind.js' */
/** @import { Waves } from './waves.js' */

/** @typedef {{from: number, to: number}} OfflinePeriod */
/**
 * @typedef {Object} Links
 * @property {boolean} recorded  whether the trace records who listens to whom
 * @property {(t: number, node: number) => number[]} listens  the nodes that a node listens to, by
 *   id
 * @property {(t: number, one: number, two: number) => number} ways  0 if neither listens to the
 *   other, 1 if one does, 2 if both do
 */
/**
 * @typedef {Object} Peers
 * @property {NetworkHeader} info
 * @property {boolean} blocksOnly  whether only blocks settle payments, from the start on
 * @property {number} peers     ids from here on are clients
 * @property {number[]} loyal   the honest peers
 * @property {(t: number, node: number) => boolean} offline
 * @property {(node: number) => OfflinePeriod[]} offlinePeriods  the periods in which a node was
 *   offline
 * @property {Links} links
 * @property {(t: number) => Map<number, number[]>} inboxes  the messages that wait at a node
 * @property {(t: number, span: number) => number[]} undelivered  the rows of messages that failed
 *   to arrive in (t - span, t]
 * @property {(t: number) => boolean} parted  whether the network is partitioned
 * @property {(t: number, node: number, item: number) => number | null} decided  the version that a
 *   node has decided on or treats as final
 * @property {(t: number) => number} reversals  how often a final payment was reversed
 * @property {(t: number, item: number) => boolean} unanimous  whether the observer saw that all
 *   agree
 */
/** @typedef {Peers & Waves} Network */

/**
 * The kinds of row for messages that failed to arrive.
 * @type {import('./rows-by-kind.js').Kind[]}
 */
export const UNDELIVERED_KINDS = ['lose', 'refuse', 'miss', 'reject'];

/**
 * @param {Trace} trace
 * @param {Kinds} kinds
 * @param {NetworkHeader} info
 * @param {Items | null} items
 * @returns {Network}
 */
export function network(trace, kinds, info, items) {
  const { header } = trace;
  const peers = header.n - header.clients;
  const bad = new Set(header.bad);
  const { partFrom, partTo, part } = info;
  return {
    info,
    peers,
    blocksOnly: header.traits.blocks && info.then === null,
    loyal: Array.from({ length: peers }, (_, id) => id).filter((id) => !bad.has(id)),
    ...downtime(trace, kinds),
    links: linksOf(trace, kinds),
    inboxes: inboxesOf(trace),
    undelivered: undeliveredOf(trace, kinds),
    parted: (t) => part.length > 0 && (partFrom ?? 0) <= t && t < (partTo ?? Infinity),
    ...decisionsOf(trace, kinds),
    ...waves(trace, kinds, items),
  };
}

/**
 * @param {Trace} trace
 * @param {Kinds} kinds
 * @returns {Pick<Peers, 'offline' | 'offlinePeriods'>}
 */
function downtime({ header, rows }, kinds) {
  /** @type {OfflinePeriod[][]} */
  const all = Array.from({ length: header.n }, () => []);
  const changes = /** @type {const} */ (['crash', 'return', 'crash_stop', 'restart', 'phase']);
  const crashed = new Set();
  for (const row of Uint32Array.from(changes.flatMap((kind) => [...kinds.rows(kind)])).sort()) {
    const [kind, t] = [header.kinds[rows.kind[row]], rows.time[row]];
    if (kind === 'crash_stop') crashed.add(rows.node[row]);
    if (kind === 'restart') crashed.delete(rows.node[row]);
    // When the second phase begins, all nodes that have not crashed are online again.
    for (const node of kind === 'phase' ? all.keys() : [rows.node[row]]) {
      const offline = kind === 'crash' || crashed.has(node);
      const last = all[node].at(-1);
      if (offline && last?.to !== Infinity) all[node].push({ from: t, to: Infinity });
      if (!offline && last?.to === Infinity) last.to = t;
    }
  }
  return {
    offlinePeriods: (node) => all[node],
    offline: (t, node) => all[node].some(({ from, to }) => from <= t && t < to),
  };
}

/**
 * @param {Trace} trace
 * @param {Kinds} kinds
 * @returns {Links}
 */
function linksOf({ header, rows }, kinds) {
  const { n } = header;
  const [tied, untied] = [kinds.rows('link'), kinds.rows('unlink')];
  const both = Uint32Array.from([...tied, ...untied]).sort();
  const cut = new Set(untied);
  /** @type {Map<number, {times: number[], on: boolean[]}>} */
  const pairs = new Map();
  /** @type {number[][]} */
  const known = Array.from({ length: n }, () => []);
  for (const row of both) {
    const [node, peer] = [rows.node[row], rows.peer[row]];
    const key = node * n + peer;
    const pair = pairs.get(key) ?? { times: [], on: [] };
    if (pair.times.length === 0) {
      pairs.set(key, pair);
      known[node].push(peer);
    }
    pair.times.push(rows.time[row]);
    pair.on.push(!cut.has(row));
  }
  const listening = (
    /** @type {number} */ t,
    /** @type {number} */ node,
    /** @type {number} */ peer,
  ) => {
    const pair = pairs.get(node * n + peer);
    return pair !== undefined && (pair.on[upperBound(pair.times, t) - 1] ?? false);
  };
  return {
    recorded: both.length > 0,
    listens: (t, node) =>
      known[node].filter((peer) => listening(t, node, peer)).sort((a, b) => a - b),
    ways: (t, one, two) => Number(listening(t, one, two)) + Number(listening(t, two, one)),
  };
}

/**
 * A message waits from its arrival until the receiver has processed it.
 * @param {Trace} trace
 * @returns {Peers['inboxes']}
 */
function inboxesOf({ messages, header }) {
  const { arrived, handled, to, outcome } = messages;
  const delivered = header.outcomes.indexOf('delivered');
  const pending = Uint32Array.from(handled, (_, id) => id)
    .filter((id) => outcome[id] === delivered && handled[id] > arrived[id])
    .sort((one, other) => arrived[one] - arrived[other]);
  const waiting = intervals(pending, arrived, handled);
  return (t) => {
    /** @type {Map<number, number[]>} */
    const found = new Map();
    for (const id of waiting(t)) {
      const list = found.get(to[id]);
      if (list) list.push(id);
      else found.set(to[id], [id]);
    }
    return found;
  };
}

/**
 * @param {Trace} trace
 * @param {Kinds} kinds
 * @returns {Peers['undelivered']}
 */
function undeliveredOf({ rows }, kinds) {
  const all = Uint32Array.from(
    UNDELIVERED_KINDS.flatMap((kind) => Array.from(kinds.rows(kind))),
  ).sort();
  return (t, span) =>
    Array.from(
      all.subarray(upperBoundBy(all, rows.time, t - span), upperBoundBy(all, rows.time, t)),
    );
}

/**
 * The version that each node settled on, and the items on which the observer saw that all agree.
 * @param {Trace} trace
 * @param {Kinds} kinds
 * @returns {Pick<Peers, 'decided' | 'unanimous' | 'reversals'>}
 */
function decisionsOf({ rows, header }, kinds) {
  const reverse = header.kinds.indexOf('reverse');
  const taken = kinds.rows('reverse');
  const list = ['decide', 'confirm', 'reverse']
    .flatMap((kind) =>
      Array.from(kinds.rows(/** @type {import('./rows-by-kind.js').Kind} */ (kind))),
    )
    .sort((a, b) => a - b);
  /** @type {Map<string, number[]>} */
  const made = new Map();
  for (const row of list) {
    const key = `${rows.about[row]} ${rows.node[row]}`;
    const known = made.get(key);
    if (known) known.push(row);
    else made.set(key, [row]);
  }
  const seen = new Map(
    Array.from(
      kinds.rows('unanimous'),
      (row) => /** @type {[number, number]} */ ([rows.about[row], rows.time[row]]),
    ).reverse(),
  );
  return {
    decided: (t, node, item) => {
      const found = made
        .get(`${item} ${node}`)
        ?.filter((row) => rows.time[row] <= t)
        .at(-1);
      return found === undefined ||
        rows.kind[found] === reverse ||
        rows.value[found] >= header.values.length
        ? null
        : rows.value[found];
    },
    unanimous: (t, item) => (seen.get(item) ?? Infinity) <= t,
    reversals: (t) => upperBoundBy(taken, rows.time, t),
  };
}
