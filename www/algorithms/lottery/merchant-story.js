// The merchant's part of a lottery's Story: when it ships, and whether it is paid in the end.

import { sort } from 'd3-array';
import { t } from '../../i18n/index.js';
import { tickOf } from '../../trace/time.js';
import { joinSentences } from '../../ui/events.js';
import { nodesPhrase } from '../../ui/names.js';
import { paymentName } from '../gossip/names.js';
import { VERSION } from '../gossip/payments.js';
import { gossipQueries } from '../gossip/queries.js';
import { chainOf } from './chain.js';
import { ledgerOf, versionsInLongestChains } from './ledger.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Entry } from '../../views/story/entries.js' */

/**
 * The tick of the double spend, if there is one. The violation's entry says that the merchant has lost.
 * @param {Run} run
 */
function doubleSpendTick({ report }) {
  const violation = report.violations.find(({ property }) => property === 'no_double_spend');
  return violation && tickOf(violation);
}

/**
 * Story entries for one payment to the merchant: the first that it loses, or else the first for
 * which it ships.
 * @param {Run} run
 * @returns {Entry[]}
 */
export function merchantEntries(run) {
  const chain = chainOf(run);
  const { payments } = gossipQueries(run);
  const ledger = ledgerOf(run);
  if (!ledger?.sales.length) return [];
  const subject = (ledger.sales.find(({ isPaid }) => !isPaid) ?? ledger.sales[0]).payment;
  const [shipment, ...changes] = ledger.sales.filter(({ payment }) => payment === subject);
  const match = chain.depthIn(subject, shipment.head);
  if (!match) return [];
  const args = {
    payment: nameInStory(payments, subject),
    confirmations: match.depth,
    name: chain.nameOf(match.block),
  };
  return [
    { tick: chain.blocks[match.block].tick, text: t('story-payment.block', args) },
    { tick: shipment.tick, text: t('story-payment.shipped', args), momentNames: ['first-confirm'] },
    ...changes.map(({ tick, isPaid }) => ({
      tick,
      text:
        tick === doubleSpendTick(run)
          ? ''
          : t(isPaid ? 'story-payment.back' : 'story-payment.reversed', args),
      momentNames: ['first-reverse'],
    })),
  ];
}

/**
 * Returns a payment's number, or `only` if the run has no other payment.
 * @param {import('../gossip/payments.js').Payments} payments
 * @param {number} id
 */
export function nameInStory({ list, payment }, id) {
  const match = payment(id);
  return match && list.length > 1 ? paymentName(match) : 'only';
}

/** @param {Run} run */
const finalEntries = (run) => ledgerOf(run)?.entries(run.trace.header.ticks) ?? [];

/**
 * Says how the merchant's sales have ended. A merchant that has crashed or is cut off may be wrong
 * about that, so its own chain counts only if the longest correct chains agree with it.
 * @param {Run} run
 */
export function salesText(run) {
  const entries = finalEntries(run);
  const shipped = entries.filter((entry) => entry.shipment);
  const diverted = entries.filter((entry) => entry.isDiverted).length;
  const dispute = shipped.map((entry) => disputeText(run, entry)).find(Boolean);
  const unpaid = shipped.filter((entry) => entry.isReversed).length;
  const wasUnpaid = ledgerOf(run)?.sales.some(({ isPaid }) => !isPaid);
  const isLossReported = shipped.length === 1 && unpaid === 1 && doubleSpendTick(run) !== undefined;
  const hasSummary = shipped.length > 0 && !isLossReported;
  return joinSentences(
    dispute ??
      (hasSummary && t('story-payment.end', { unpaid, shipped: shipped.length, wasUnpaid })),
    diverted > 0 && t('story-payment.diverted', { count: diverted }),
  );
}

/**
 * Says how the longest correct chains differ from the merchant's chain about one sale.
 * @param {Run} run
 * @param {import('./ledger.js').Entry} entry of a payment for which the merchant has shipped
 * @returns {string} empty if they agree on whether the merchant is paid
 */
function disputeText(run, { payment, isReversed }) {
  const versions = versionsInLongestChains(run, run.trace.header.ticks, payment.id);
  const paying = versions.filter((version) => version === VERSION.a).length;
  if (paying === (isReversed ? 0 : versions.length)) return '';
  const args = { payment: nameInStory(gossipQueries(run).payments, payment.id) };
  if (paying === versions.length) return t('story-dispute.restored', args);
  if (paying > 0) return t('story-dispute.tie', args);
  const isSpent = versions.every((version) => version === VERSION.b);
  return t(isSpent ? 'story-dispute.spent' : 'story-dispute.missing', args);
}

/**
 * Describes the first payment that is missing from the merchant's chain and has spread to only some
 * miners, for example because its first receiver is silent.
 * @param {Run} run
 */
export function strandedText(run) {
  const { spread, nodeCount } = gossipQueries(run).payments;
  for (const { payment, depth, shipment } of finalEntries(run)) {
    const nodes = spread(payment.id)?.order.map(({ node }) => node) ?? [];
    if (depth > 0 || shipment || [0, nodeCount].includes(nodes.length)) continue;
    return t('story-payment.stranded', {
      payment: paymentName(payment),
      nodes: nodesPhrase(run.trace.header, sort(nodes)),
    });
  }
  return '';
}
