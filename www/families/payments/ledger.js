// The merchant's ledger: for every payment, when the merchant first saw it, how many blocks deep it
// is, and whether goods were shipped or the payment was reversed. The core reports shipping and
// reversal; the depth follows from the merchant's own chain.

import { GENESIS } from './chain.js';
import { groupBy } from '../../trace/binary-search.js';

/** @import { Trace } from '../../trace/decode.js' */
/** @import { EventsByKind } from '../../trace/events-by-kind.js' */
/** @import { Chain } from './chain.js' */
/** @import { Item, Items } from './payments.js' */

/** @typedef {{tick: number, value: number}} Moment  a tick and a version */
/**
 * @typedef {Object} Entry one payment in the merchant's ledger at a tick
 * @property {Item} item
 * @property {Moment | null} seen the first version that it received
 * @property {number} depth its confirmations now, 0 if the chain does not contain it
 * @property {Moment | null} shipped
 * @property {Moment | null} reversed when a payment that was final, or for which goods were
 *   shipped, left the chain. The core reports this for final payments; for the others it follows
 *   from the merchant's chain.
 * @property {boolean} unpaid goods were shipped, and their payment is not in the chain now
 * @property {number} lost the value of these goods; an honest client's payments have none
 */
/**
 * @typedef {Object} Ledger
 * @property {number} shop  the merchant
 * @property {number} ship  the number of confirmations before it ships
 * @property {(tick: number) => Entry[]} entries  every payment made up to the tick
 * @property {(tick: number) => number} lost      in total
 */

/**
 * @param {Trace} trace
 * @param {EventsByKind} kinds
 * @param {Items} items
 * @param {Chain | null} chain
 * @returns {Ledger | null}  null if there is no merchant, or nobody who could pay
 */
export function ledgerOf({ header, events }, kinds, items, chain) {
  const { payments } = header;
  if (payments?.merchant == null || !chain || !items.list.length) return null;
  const { merchant: shop, confirmations: ship } = payments;
  const [shipped, reversed] = /** @type {const} */ (['ship', 'reverse']).map((kind) =>
    momentsByItem(events, kinds.events(kind), shop),
  );
  const gone = departures(events, shop, chain);
  /** @type {(tick: number, item: Item) => Entry} */
  const entry = (tick, item) => {
    const held = items.held(tick, shop, item.position);
    const now = chain.depthIn(item.id, chain.head(tick, shop));
    const sent = shipped(tick, item).at(0) ?? null;
    const paid = now !== null && sent !== null && now.value === sent.value;
    return {
      item,
      seen: held && { tick: held.since, value: held.value },
      depth: now?.depth ?? 0,
      shipped: sent,
      reversed: reversed(tick, item).at(-1) ?? (sent && gone(tick, item.id, sent)),
      unpaid: sent !== null && !paid,
      lost: sent && !paid ? (item.versions[sent.value]?.diff ?? 0) : 0,
    };
  };
  const entries = (/** @type {number} */ tick) =>
    items.list.slice(0, items.madeBy(tick)).map((item) => entry(tick, item));
  return { shop, ship, entries, lost: (tick) => entries(tick).reduce((sum, { lost }) => sum + lost, 0) };
}

/**
 * @param {Trace['events']} events @param {Uint32Array} list @param {number} shop
 * @returns {(tick: number, item: Item) => Moment[]} the merchant's events about an item, up to the tick
 */
function momentsByItem(events, list, shop) {
  const own = list.filter((event) => events.node[event] === shop);
  const byItem = groupBy(own, (event) => events.about[event]);
  return (tick, { id }) =>
    (byItem.get(id) ?? [])
      .filter((event) => events.time[event] <= tick)
      .map((event) => ({ tick: events.time[event], value: events.value[event] }));
}

/**
 * Finds when a payment left the merchant's chain after the goods were shipped. Each result is cached.
 * @param {Trace['events']} events @param {number} shop @param {Chain} chain
 * @returns {(tick: number, item: number, sent: Moment) => Moment | null} null if it has not by the tick
 */
function departures(events, shop, chain) {
  const heads = Array.from(chain.headEvents(shop), (event) => ({
    tick: events.time[event],
    head: chain.positionOf(events.about[event]) ?? GENESIS,
  }));
  /** @type {Map<number, number | undefined>} */
  const known = new Map();
  return (tick, item, sent) => {
    if (!known.has(item)) {
      const found = heads.find(
        (one) => one.tick > sent.tick && chain.depthIn(item, one.head)?.value !== sent.value,
      );
      known.set(item, found?.tick);
    }
    const left = known.get(item) ?? Infinity;
    return left <= tick ? { tick: left, value: sent.value } : null;
  };
}
