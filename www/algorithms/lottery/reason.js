// Why a node has its version of a payment, or its chain, and what has become of the merchant's
// payment.

import { t } from '../../i18n/index.js';
import { sentences } from '../../ui/events.js';
import { nodeNamesOf, timeText } from '../../ui/names.js';
import { switchArguments } from './story.js';
import { paymentName, versionLetter, versionMarkup } from '../gossip/names.js';
import { VERSION } from '../gossip/payments.js';
import { minersOf } from './miners.js';
import { readersOf } from '../gossip/queries.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Chain } from './chain.js' */
/** @import { Payment, Wave } from '../gossip/payments.js' */

/**
 * Such as "version A of payment 1".
 * @param {Payment} payment
 * @param {number} value
 */
const versionText = (payment, value) =>
  t(value === VERSION.tampered ? 'reason-version.forged' : 'reason-version', {
    payment: paymentName(payment),
    version: versionMarkup(versionLetter(value)),
  });

/**
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 * @param {Wave | null} followed without one, the reason is about the payment that the node has got
 *   last
 */
function gossipReason(run, tick, node, followed) {
  const { header, events } = run.trace;
  const { payments } = readersOf(run);
  const latest = payments.arrivals(tick, node).at(-1);
  const wave = followed ?? (latest === undefined ? null : payments.wave(events.about[latest]));
  if (!wave) return t('reason-gossip.none');
  const stored = wave.by[node];
  if (!stored || stored.from === null || stored.tick > tick)
    return t('reason-gossip.missing', { payment: paymentName(wave) });
  return t('reason-gossip', {
    version: versionText(wave, stored.value),
    node: nodeNamesOf(header).name(stored.from),
    time: timeText(stored.tick),
  });
}

/**
 * A miner's chain, and the last time that it changed to another branch.
 * @param {Run} run
 * @param {Chain} chain
 * @param {number} tick
 * @param {number} node
 */
function chainReason(run, chain, tick, node) {
  const last = chain.blocks[chain.head(tick, node)];
  if (!last) return t('reason-chain.empty');
  const miner = nodeNamesOf(run.trace.header).name(last.miner);
  const change = chain.reorganisations.findLast((one) => one.node === node && one.tick <= tick);
  return sentences(
    t('reason-chain', { name: chain.nameOf(last.position), miner }),
    change &&
      t('reason-chain.switch', { ...switchArguments(chain, change), time: timeText(change.tick) }),
  );
}

/**
 * What the chain of a node has of a payment: the followed one, or one for which the merchant is
 * not paid, or the first.
 * @param {Run} run
 * @param {Chain} chain
 * @param {number} tick
 * @param {number} node
 * @param {Wave | null} followed
 */
function paymentText(run, chain, tick, node, followed) {
  const { ledger } = readersOf(run);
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
    return sentences(
      placement,
      isUp && t('reason-merchant.waits', { count: ledger.confirmations }),
    );
  }
  const version = versionText(payment, shipped.value);
  return sentences(
    placement,
    t('reason-merchant', { version, time: timeText(shipped.tick) }),
    unpaid && t('reason-merchant.unpaid'),
  );
}

/**
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 * @param {Wave | null} followed
 */
export function reasonOf(run, tick, node, followed) {
  const { chain, network } = readersOf(run);
  if (node >= network.nodeCount) return '';
  if (!chain) return gossipReason(run, tick, node, followed);
  // A miner that crashes while it sends may have changed its chain without any event.
  if (run.index.faults.crashed(tick, node)) return '';
  const { tip, isSecret, isMining, isRelay } = minersOf(run);
  const own = tip(tick, node);
  if (isSecret(tick, own)) return t('reason-chain.secret', { name: chain.nameOf(own) });
  const isElsewhere = isMining(tick, node) && own !== chain.head(tick, node);
  const id = run.index.faults.faulty(tick, node)
    ? 'reason-chain.own-branch'
    : 'reason-chain.picked';
  return sentences(
    isRelay(tick, node) && t('reason-chain.relay'),
    chainReason(run, chain, tick, node),
    isElsewhere && t(id, { name: chain.nameOf(own) }),
    paymentText(run, chain, tick, node, followed),
  );
}
