// Explains how a node in a gossip run got its version of a payment.

import { t } from '../../i18n/index.js';
import { nodePhrase, timeText } from '../../ui/names.js';
import { paymentName, versionText } from './names.js';
import { followedPayment, gossipQueries } from './queries.js';

/**
 * Explains how a node got its version of a payment. It uses the payment that the stage is
 * following, or else the last one that the node received.
 * @param {import('../../views/details/parts.js').Context} context
 * @param {number} node
 */
export function explainVersion({ run, state: { now: tick, stage } }, node) {
  const followed = followedPayment({ ...run, options: stage });
  const { header, events } = run.trace;
  const { payments } = gossipQueries(run);
  const latest = payments.arrivals(tick, node).at(-1);
  const spread = followed ?? (latest === undefined ? null : payments.spread(events.about[latest]));
  if (!spread) return t('reason-gossip.none');
  const receipt = spread.receiptByNode[node];
  if (!receipt || receipt.from === null || receipt.tick > tick)
    return t('reason-gossip.missing', { payment: paymentName(spread) });
  return t('reason-gossip', {
    version: versionText(spread, receipt.value),
    node: nodePhrase(header, receipt.from),
    time: timeText(receipt.tick),
  });
}
