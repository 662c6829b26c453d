// Explains why a miner has its chain, and what has become of the merchant's payment.

import { t } from '../../i18n/index.js';
import { joinSentences } from '../../ui/events.js';
import { nodePhrase, timeText } from '../../ui/names.js';
import { switchArguments } from './story.js';
import { paymentName, versionText } from '../gossip/names.js';
import { minersOf } from './miners.js';
import { VERSION } from '../gossip/payments.js';
import { chosenIn } from '../gossip/queries.js';
import { chainOf } from './chain.js';
import { ledgerOf } from './ledger.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Chain } from './chain.js' */
/** @import { Wave } from '../gossip/payments.js' */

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
 * @param {Wave | null} followed
 */
function paymentText(run, chain, tick, node, followed) {
  const ledger = ledgerOf(run);
  const entries = ledger?.entries(tick) ?? [];
  const chosen = entries.find(({ payment, unpaid }) =>
    followed ? payment.id === followed.id : unpaid,
  );
  const entry = chosen ?? entries[0];
  if (!ledger || !entry) return '';
  const { payment, shipped, unpaid } = entry;
  const found = chain.depthIn(payment.id, chain.head(tick, node));
  const placement = found
    ? t('reason-payment', { version: versionText(payment, found.value), depth: found.depth })
    : t('reason-payment.missing', { payment: paymentName(payment) });
  if (node !== ledger.shop) return placement;
  if (!shipped) {
    const isUp = !run.index.faults.offline(tick, node);
    return joinSentences(
      placement,
      isUp && t('reason-merchant.waits', { count: ledger.confirmations }),
    );
  }
  const version = versionText(payment, VERSION.a);
  return joinSentences(
    placement,
    t('reason-merchant', { version, time: timeText(shipped.tick) }),
    unpaid && t('reason-merchant.unpaid'),
  );
}

/**
 * Explains a miner's chain and its view of the merchant's payment, for the tab "Details".
 * @param {import('../../views/details/parts.js').Context} context
 * @param {number} node
 */
export function reasonOf({ run, state: { now: tick, stage } }, node) {
  const chain = chainOf(run);
  // Give no explanation for a crashed miner: it may have changed its chain without a recorded
  // event.
  if (run.index.faults.crashed(tick, node)) return '';
  const { tip, isSecret, isMining, isRelay } = minersOf(run);
  const own = tip(tick, node);
  if (isSecret(tick, own)) return t('reason-chain.secret', { name: chain.nameOf(own) });
  const isElsewhere = isMining(tick, node) && own !== chain.head(tick, node);
  const id = run.index.faults.faulty(tick, node)
    ? 'reason-chain.own-branch'
    : 'reason-chain.picked';
  return joinSentences(
    isRelay(tick, node) && t('reason-chain.relay'),
    chainReason(run, chain, tick, node),
    isElsewhere && t(id, { name: chain.nameOf(own) }),
    paymentText(run, chain, tick, node, chosenIn({ ...run, options: stage })),
  );
}
