// What gossip and lotteries add to Details: why a node has its payment or its chain, and what a
// message contains.

import { html } from 'lit';
import { t } from '../../i18n/index.js';
import { present } from '../../trace/decode.js';
import { kindOf } from '../../trace/fields.js';
import { TAMPERED } from '../../trace/votes.js';
import { fact } from '../../views/details/parts.js';
import { carriedBy, paymentsIn } from './messages.js';
import { blockText, paymentName, versionLabel } from './names.js';
import { followedIn, readersOf } from './queries.js';
import { reasonOf } from '../lottery/reason.js';

/** @import { Context, Details } from '../../views/details/parts.js' */

/** The most payments of a message that are listed. */
const PAYMENTS_MAX = 12;

/**
 * The block or the payments in a message.
 * @param {Context} context
 * @param {number} id
 */
function contentFact({ run }, id) {
  const { trace } = run;
  const type = kindOf(trace, id);
  if (type.startsWith('block'))
    return fact(t(`details-content.${type}`), blockText(run, present(trace.messages.about, id)));
  const versions = carriedBy(trace, id);
  const ids = paymentsIn(trace, id);
  if (ids.length === 0) return null;
  const names = ids.slice(0, PAYMENTS_MAX).map((one, i) => {
    const payment = readersOf(run).payments.payment(one);
    return html`${payment ? paymentName(payment) : one}
      ${versions[i] && versionLabel(versions[i].value)} `;
  });
  const more = ids.length > PAYMENTS_MAX ? `+${ids.length - PAYMENTS_MAX}` : null;
  return fact(t(versions.length > 0 ? 'details-content' : 'details-content.listed'), [names, more]);
}

/** @type {Details} */
export const details = {
  node(context, node) {
    const { now } = context.state;
    const { trace, index } = context.run;
    const { payments, network, ledger } = readersOf(context.run);
    const { regions, region_of: regionOf } = trace.header;
    const region = regions[regionOf[node]];
    const stored = { count: payments.holds(now, node).count, all: payments.madeBy(now) };
    const unread = network.inboxes(now).get(node)?.length;
    const followed = followedIn({ trace, options: context.state.stage });
    return {
      reason: reasonOf(context.run, now, node, followed),
      subtitle: [
        ledger?.shop === node && t('stage-merchant'),
        index.faults.offline(now, node) && t('stage-offline'),
      ]
        .filter(Boolean)
        .join(' · '),
      facts: [
        region && fact(t('details-holder.region'), region),
        payments.list.length > 1 &&
          fact(t('details-holder.payments'), t('details-holder.part', stored)),
        unread && fact(t('details-holder.inbox'), unread),
      ],
    };
  },

  message(context, id) {
    const { trace } = context.run;
    const type = kindOf(trace, id);
    const hop = type === 'item' || type === 'block' ? trace.messages.round[id] : 0;
    const isForged = carriedBy(trace, id).some(({ value }) => value === TAMPERED);
    return {
      subtitle: t(`details-type-${type}`),
      // The fields call a block 3_1, and the stage calls it 5a.
      hidesFields: readersOf(context.run).chain !== null,
      facts: [contentFact(context, id), hop > 0 && fact(t('details-content.hop'), hop)],
      sections: isForged ? html`<p class="lie">${t('details-content.forged')}</p>` : null,
    };
  },
};
