// Queries about the payments that clients made, and about the version that each node has stored:
// when it arrived, from whom, and in which order. A node keeps the first version that it receives,
// so each query is a binary search in a precomputed list of events.

import { bisectRight, range, sum } from 'd3-array';
import { readCell } from '../../trace/decode.js';
import {
  bisectRightBy,
  groupItems,
  itemsUpTo,
  indexPrefixSums,
} from '../../trace/binary-search.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { TAMPERED } from '../../trace/votes.js';

/** @import { Trace } from '../../trace/decode.js' */
/** @import { EventsByKind } from '../../trace/events-by-kind.js' */
/** @import { Groups } from '../../trace/binary-search.js' */

/**
 * The codes for the versions of a payment: `a` is the original, `b` conflicts with it, `tampered`
 * was altered by a relaying node, and `none` means no version.
 * @type {Readonly<Record<'a' | 'b' | 'tampered' | 'none', number>>}
 */
export const VERSION = Object.freeze({
  a: 0,
  b: 1,
  tampered: TAMPERED,
  none: /** @satisfies {import('../../pkg/types.js').NoValue} */ (255),
});
/** The versions that a node can hold. */
export const STORABLE_VERSIONS = [VERSION.a, VERSION.b, VERSION.tampered];

/**
 * @typedef {Object} Payment
 * @property {number} position the payment's index in the order of creation
 * @property {number} id the id by which events and messages refer to the payment
 * @property {number} client the node id of the client that made the payment
 * @property {number} counter the client's own sequence number for the payment
 * @property {number} tick when the client made the payment
 * @property {number} record   the version that the client itself keeps, which is the last one
 * @property {Version[]} versions one version, or two if the client sends conflicting ones
 */
/**
 * @typedef {{value: number, amount: number, balance: number, hash: string}} Version one version of
 *   a payment: its amount, and the balance that the client claims afterwards, which is negative if
 *   overdrawn
 */
/**
 * @typedef {{value: number, since: number, from: number | null, event: number}} Holding the version
 *   of a payment that a node holds, since which tick, and from which sender
 */
/**
 * How a node first received a payment.
 * @typedef {Object} Receipt
 * @property {number} node
 * @property {number} tick
 * @property {number} value         the version of the payment
 * @property {number | null} from   null if the node made it itself
 */
/**
 * @typedef {Payment & {receiptByNode: (Receipt | null)[], order: Receipt[]}} Spread how a payment
 *   spread. `receiptByNode` has each node's receipt, indexed by node id; `order` lists the receipts
 *   chronologically, without clients
 */
/**
 * @typedef {Object} Payments
 * @property {number} nodeCount the number of nodes without clients, which have the higher ids
 * @property {Payment[]} list    in the order of creation
 * @property {(tick: number) => number} countMadeUntil  the number of payments made up to the tick
 * @property {(id: number) => Payment | null} payment
 * @property {(tick: number, node: number, position: number) => Holding | null} held
 * @property {(tick: number, node: number, position: number) => Holding | null} settled the version
 *   of a payment that a miner's chain has confirmed at the tick, or null
 * @property {(id: number) => Spread | null} spread  how a payment spread
 * @property {(tick: number, node: number) => {count: number, values: number[]}} holds
 *   the number of payments that a node holds, in total and for each of `STORABLE_VERSIONS`
 * @property {(tick: number, node: number) => Uint32Array} arrivals  the events in which a node
 *   stored a payment up to the tick, in order
 * @property {(tick: number) => number} stored  how many payments all nodes together stored up to
 *   the tick
 * @property {(event: number) => number} positionAt the index in `list` of the payment that an event
 *   is about
 */

/**
 * Builds the payment queries for a trace.
 * @param {Trace} trace
 * @param {EventsByKind} kinds
 * @returns {Payments}
 */
export function buildPaymentQueries(trace, kinds) {
  const { header, events } = trace;
  const nodeCount = header.n - header.clients;
  const list = range(trace.payments.length).map((position) => paymentAt(trace, position));
  const positions = new Map(list.map(({ id, position }) => [id, position]));
  const about = new Uint32Array(events.length);
  const aboutKnownPayments = (/** @type {Uint32Array} */ some) =>
    some.filter((event) => {
      const position = positions.get(events.about[event]);
      about[event] = position ?? 0;
      return position !== undefined;
    });
  const stores = aboutKnownPayments(kinds.events('store'));
  const byNode = groupItems(stores, events.node, header.n);
  const confirmationEvents = aboutKnownPayments(kinds.events('confirm', 'reverse'));
  const byPayment = groupItems(stores, about, list.length);
  const paymentOf = (/** @type {number} */ id) => list[positions.get(id) ?? -1] ?? null;
  const spread = memoizeWeak((/** @type {Payment} */ payment) =>
    traceSpread(
      trace,
      payment,
      itemsUpTo(byPayment, payment.position, events.time, Infinity),
      nodeCount,
    ),
  );
  return {
    nodeCount,
    list,
    held: buildHoldingQuery(trace, byNode, about, list.length),
    settled: buildHoldingQuery(
      trace,
      groupItems(confirmationEvents, events.node, header.n),
      about,
      list.length,
    ),
    countMadeUntil: (tick) => bisectRight(trace.payments.tick, tick),
    payment: paymentOf,
    spread: (id) => paymentOf(id) && spread(paymentOf(id)),
    holds: buildCountQuery(trace, byNode, list),
    arrivals: (tick, node) => itemsUpTo(byNode, node, events.time, tick),
    stored: (tick) => bisectRightBy(stores, events.time, tick),
    positionAt: (event) => about[event],
  };
}

/**
 * @param {Trace} trace
 * @param {number} position
 * @returns {Payment}
 */
function paymentAt({ payments: table, hashes }, position) {
  const amounts = [table.amount_a, table.amount_b];
  const balances = [table.balance_a, table.balance_b];
  const versions = range(table.versions[position]).map((value) => {
    const start = 40 * position + 20 * value;
    const codes = hashes.letter.subarray(start, start + 20).filter(Boolean);
    return {
      value,
      amount: amounts[value][position],
      balance: balances[value][position],
      hash: String.fromCharCode(...codes),
    };
  });
  return {
    position,
    id: table.id[position],
    client: table.client[position],
    tick: table.tick[position],
    counter: table.counter[position],
    record: versions.length - 1,
    versions,
  };
}

/**
 * Builds a query for a node's last event about a payment up to a tick. Events are grouped by
 * payment and sorted by node within each group, so the query needs only binary searches.
 * @param {Trace} trace
 * @param {Groups} byNode the events, grouped by node
 * @param {Uint32Array} about the position of each event's payment
 * @param {number} count the number of payments
 * @returns {Payments['held']}
 */
function buildHoldingQuery({ header, events }, byNode, about, count) {
  const { node, time, value, peer } = events;
  const eventsByPayment = groupItems(byNode.items, about, count);
  return (tick, holderId, position) => {
    const upToNode = itemsUpTo(eventsByPayment, position, node, holderId);
    const from = bisectRightBy(upToNode, node, holderId - 1);
    const end = bisectRightBy(upToNode, time, tick, from);
    if (end === from) return null;
    const event = upToNode[end - 1];
    // A reversal takes the payment out of the node's chain again.
    if (header.kinds[events.kind[event]] === 'reverse') return null;
    const sender = peer[event] === holderId ? null : readCell(peer, event);
    return { value: value[event], since: time[event], from: sender, event };
  };
}

/**
 * @param {Trace} trace
 * @param {Groups} byNode
 * @param {Payment[]} list
 * @returns {Payments['holds']}
 */
function buildCountQuery({ events }, byNode, list) {
  const sums = STORABLE_VERSIONS.map((version) =>
    indexPrefixSums(byNode, events.time, (event) => Number(events.value[event] === version)),
  );
  return (now, node) => {
    const counts = sums.map((sumUpTo) => sumUpTo(now, node));
    // A client's own payments have no `store` events, so count them here.
    if (node === list[0]?.client)
      for (const { tick, record } of list) if (tick <= now) counts[record]++;
    return { count: sum(counts), values: counts };
  };
}

/**
 * @param {Trace} trace
 * @param {Payment} payment
 * @param {Uint32Array} stores the events in which a node stores the payment
 * @param {number} nodeCount
 * @returns {Spread}
 */
function traceSpread({ header, events }, payment, stores, nodeCount) {
  /** @type {(Receipt | null)[]} */
  const receiptByNode = new Array(header.n).fill(null);
  receiptByNode[payment.client] = {
    node: payment.client,
    tick: payment.tick,
    value: payment.record,
    from: null,
  };
  /** @type {Receipt[]} */
  const order = [];
  for (const event of stores) {
    const node = events.node[event];
    const peer = events.peer[event];
    if (node !== payment.client && receiptByNode[node] !== null) continue;
    const from = peer < header.n && peer !== node ? peer : null;
    const receipt = { node, tick: events.time[event], value: events.value[event], from };
    receiptByNode[node] = receipt;
    if (node < nodeCount) order.push(receipt);
  }
  return { ...payment, receiptByNode, order };
}
