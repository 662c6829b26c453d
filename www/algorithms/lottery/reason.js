// Explains how a miner ended up with its chain, and what has become of the merchant's payment.

import { t } from '../../i18n/index.js';
import { joinSentences } from '../../ui/events.js';
import { nodePhrase, timeText } from '../../ui/names.js';
import { switchArguments } from './story.js';
import { paymentName, versionText } from '../gossip/names.js';
import { minersOf } from './miners.js';
import { VERSION } from '../gossip/payments.js';
import { gossipQueries, selectedPayment } from '../gossip/queries.js';
import { chainOf } from './chain.js';
import { ledgerOf } from './ledger.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Chain } from './chain.js' */
/** @import { Spread } from '../gossip/payments.js' */

/**
 * Describes a miner's chain, and its most recent reorganisation.
 * @param {Run} run
 * @param {Chain} chain
 * @param {number} tick
 * @param {number} node
 */
function chainReason(run, chain, tick, node) {
  const last = chain.blocks[chain.head(tick, node)];
  if (!last) return t('reason-chain.empty');
  const miner = nodePhrase(run.trace.header, last.miner);
  const change = chain.reorganisations.findLast((one) => one.node === node && one.tick <= tick);
  return joinSentences(
    t('reason-chain', { name: chain.nameOf(last.position), miner }),
    change &&
      t('reason-chain.switch', { ...switchArguments(run, change), time: timeText(change.tick) }),
  );
}

/**
 * Describes the status of one payment in a node's chain: the payment that the stage follows, or
 * else one that the merchant has lost, or else the first.
 * @param {Run} run
 * @param {Chain} chain
 * @param {number} tick
 * @param {number} node
 * @param {Spread | null} followed
 */
function paymentText(run, chain, tick, node, followed) {
  const ledger = ledgerOf(run);
  const entries = ledger?.entries(tick) ?? [];
  const preferredEntry = entries.find(({ payment, isReversed }) =>
    followed ? payment.id === followed.id : isReversed,
  );
  const entry = preferredEntry ?? entries[0];
  const payment = entry?.payment ?? gossipQueries(run).payments.list[0];
  if (!payment || payment.tick > tick) return '';
  const inChain = chain.depthIn(payment.id, chain.head(tick, node));
  const placement = inChain
    ? t('reason-payment', { version: versionText(payment, inChain.value), depth: inChain.depth })
    : t('reason-payment.missing', { payment: paymentName(payment) });
  if (node !== ledger?.merchant) return placement;
  const { shipment, isReversed } = entry;
  if (!shipment) {
    const isUp = !run.index.faults.isOffline(tick, node);
    return joinSentences(
      placement,
      isUp && t('reason-merchant.waits', { count: ledger.requiredConfirmations }),
    );
  }
  const version = versionText(payment, VERSION.a);
  return joinSentences(
    placement,
    t('reason-merchant', { version, time: timeText(shipment.tick) }),
    isReversed && t('reason-merchant.unpaid'),
  );
}

/**
 * Explains a miner's chain and its view of the merchant's payment, for the "Details" tab.
 * @param {import('../../views/details/parts.js').Context} context
 * @param {number} node
 */
export function explainChain({ run, state: { now: tick, stage } }, node) {
  const chain = chainOf(run);
  // Give no explanation for a crashed miner: it may have changed its chain without a recorded
  // event.
  if (run.index.faults.isCrashed(tick, node)) return '';
  const { tip, isSecret, isMining, isRelay } = minersOf(run);
  const miningTip = tip(tick, node);
  if (isSecret(tick, miningTip)) return t('reason-chain.secret', { name: chain.nameOf(miningTip) });
  const minesOffHead = isMining(tick, node) && miningTip !== chain.head(tick, node);
  const id = run.index.faults.isFaulty(tick, node)
    ? 'reason-chain.own-branch'
    : 'reason-chain.picked';
  return joinSentences(
    isRelay(tick, node) && t('reason-chain.relay'),
    chainReason(run, chain, tick, node),
    minesOffHead && t(id, { name: chain.nameOf(miningTip) }),
    paymentText(run, chain, tick, node, selectedPayment({ ...run, options: stage })),
  );
}
