// Explains why a node of gossip has its version of a payment.

import { t } from '../../i18n/index.js';
import { nodePhrase, timeText } from '../../ui/names.js';
import { paymentName, versionText } from './names.js';
import { followedIn, queriesOf } from './queries.js';

/**
 * Explains how a node got its version of the payment whose spread the stage shows. If the stage
 * shows no single payment, explains the last payment that the node received.
 * @param {import('../../views/details/parts.js').Context} context
 * @param {number} node
 */
export function reasonOf({ run, state: { now: tick, stage } }, node) {
  const followed = followedIn({ ...run, options: stage });
  const { header, events } = run.trace;
  const { payments } = queriesOf(run);
  const latest = payments.arrivals(tick, node).at(-1);
  const wave = followed ?? (latest === undefined ? null : payments.wave(events.about[latest]));
  if (!wave) return t('reason-gossip.none');
  const stored = wave.by[node];
  if (!stored || stored.from === null || stored.tick > tick)
    return t('reason-gossip.missing', { payment: paymentName(wave) });
  return t('reason-gossip', {
    version: versionText(wave, stored.value),
    node: nodePhrase(header, stored.from),
    time: timeText(stored.tick),
  });
}
