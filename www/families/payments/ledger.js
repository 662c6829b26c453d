// The merchant's ledger: for every payment, when the merchant first saw it, how many blocks deep it
// is, and whether goods were shipped or the payment was reversed. The core reports shipping and
// reversal; the depth follows from the merchant's own chain.

import { GENESIS } from './chain.js';
import { groupBy } from '../../trace/binary-search.js';

/** @import { Trace } from '../../trace/decode.js' */
/** @import { EventsByKind } from '../../trace/events-by-kind.js' */
/** @import { Chain } from './chain.js' */
/** @import { Payment, Payments } from './payments.js' */

/** @typedef {{tick: number, value: number}} Moment  a tick and a version */
/**
 * @typedef {Object} Entry one payment in the merchant's ledger at a tick
 * @property {Payment} payment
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
 * @param {Payments} payments
 * @param {Chain | null} chain
 * @returns {Ledger | null}  null if there is no merchant, or nobody who could pay
 */
export function ledgerOf({ header, events }, kinds, payments, chain) {
  if (header.payments?.merchant == null || !chain || !payments.list.length) return null;
  const { merchant: shop, confirmations: ship } = header.payments;
  const [shipped, reversed] = /** @type {const} */ (['ship', 'reverse']).map((kind) =>
    momentsByPayment(events, kinds.events(kind), shop),
  );
  const gone = departures(events, shop, chain);
  /** @type {(tick: number, payment: Payment) => Entry} */
  const entry = (tick, payment) => {
    const held = payments.held(tick, shop, payment.position);
    const now = chain.depthIn(payment.id, chain.head(tick, shop));
    const sent = shipped(tick, payment).at(0) ?? null;
    const paid = now !== null && sent !== null && now.value === sent.value;
    return {
      payment,
      seen: held && { tick: held.since, value: held.value },
      depth: now?.depth ?? 0,
      shipped: sent,
      reversed: reversed(tick, payment).at(-1) ?? (sent && gone(tick, payment.id, sent)),
      unpaid: sent !== null && !paid,
      lost: sent && !paid ? (payment.versions[sent.value]?.amount ?? 0) : 0,
    };
  };
  const entries = (/** @type {number} */ tick) =>
    payments.list.slice(0, payments.madeBy(tick)).map((payment) => entry(tick, payment));
  return {
    shop,
    ship,
    entries,
    lost: (tick) => entries(tick).reduce((sum, { lost }) => sum + lost, 0),
  };
}

/**
 * @param {Trace['events']} events @param {Uint32Array} list @param {number} shop
 * @returns {(tick: number, payment: Payment) => Moment[]} the merchant's events about a payment, up
 *   to the tick
 */
function momentsByPayment(events, list, shop) {
  const own = list.filter((event) => events.node[event] === shop);
  const byPayment = groupBy(own, (event) => events.about[event]);
  return (tick, { id }) =>
    (byPayment.get(id) ?? [])
      .filter((event) => events.time[event] <= tick)
      .map((event) => ({ tick: events.time[event], value: events.value[event] }));
}

/**
 * Finds when a payment left the merchant's chain after the goods were shipped. Each result is
 * cached.
 * @param {Trace['events']} events @param {number} shop @param {Chain} chain
 * @returns {(tick: number, payment: number, sent: Moment) => Moment | null} null if it has not by
 *   the tick
 */
function departures(events, shop, chain) {
  const heads = Array.from(chain.headEvents(shop), (event) => ({
    tick: events.time[event],
    head: chain.positionOf(events.about[event]) ?? GENESIS,
  }));
  /** @type {Map<number, number | undefined>} */
  const known = new Map();
  return (tick, payment, sent) => {
    if (!known.has(payment)) {
      const found = heads.find(
        (one) => one.tick > sent.tick && chain.depthIn(payment, one.head)?.value !== sent.value,
      );
      known.set(payment, found?.tick);
    }
    const left = known.get(payment) ?? Infinity;
    return left <= tick ? { tick: left, value: sent.value } : null;
  };
}
