// The merchant's ledger: for every payment, when the merchant first saw it, how many blocks deep it
// is, and whether goods were shipped or the payment was reversed. The core reports shipping and
// reversal; the depth follows from the merchant's own chain.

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
 * @property {Moment | null} reversed when it last left the chain after it was final
 * @property {boolean} unpaid goods were shipped, and their payment was reversed and is not
 *   back in the chain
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
  /** @type {(tick: number, payment: Payment) => Entry} */
  const entry = (tick, payment) => {
    const held = payments.held(tick, shop, payment.position);
    const now = chain.depthIn(payment.id, chain.head(tick, shop));
    const sent = shipped(tick, payment).at(0) ?? null;
    const reversal = reversed(tick, payment).at(-1) ?? null;
    const unpaid = sent !== null && reversal !== null && now?.value !== sent.value;
    return {
      payment,
      seen: held && { tick: held.since, value: held.value },
      depth: now?.depth ?? 0,
      shipped: sent,
      reversed: reversal,
      unpaid,
      lost: unpaid ? (payment.versions[sent.value]?.amount ?? 0) : 0,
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
 * @param {Trace['events']} events
 * @param {Uint32Array} list
 * @param {number} shop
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
