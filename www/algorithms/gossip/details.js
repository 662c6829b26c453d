// Adds information about gossip to the "Details" tab: the payments that a node has stored, and the
// payments in a message. The lottery uses this module too.

import { html } from 'lit';
import { t } from '../../i18n/index.js';
import { messageKind } from '../../trace/fields.js';
import { TAMPERED } from '../../trace/votes.js';
import { fact } from '../../views/details/parts.js';
import { carriedVersions, paymentIds } from './messages.js';
import { paymentName, versionLabel } from './names.js';
import { gossipQueries } from './queries.js';

/** @import { Context } from '../../views/details/parts.js' */

/** At most this many payments of a message are listed. */
const LISTED_PAYMENTS_MAX = 12;

/**
 * Renders the list of the payments in a message.
 * @param {Context} context
 * @param {number} id
 */
function paymentsFact({ run }, id) {
  const { trace } = run;
  const versions = carriedVersions(trace, id);
  const ids = paymentIds(trace, id);
  if (ids.length === 0) return null;
  const names = ids.slice(0, LISTED_PAYMENTS_MAX).map((one, i) => {
    const payment = gossipQueries(run).payments.payment(one);
    return html`${payment ? paymentName(payment) : one}
      ${versions[i] && versionLabel(versions[i].value)} `;
  });
  const more = ids.length > LISTED_PAYMENTS_MAX ? `+${ids.length - LISTED_PAYMENTS_MAX}` : null;
  return fact(t(versions.length > 0 ? 'details-content' : 'details-content.listed'), [names, more]);
}

/**
 * Returns what gossip and the lottery add to a node's card in the "Details" tab.
 * @param {Context} context
 * @param {number} node
 * @param {(context: Context, node: number) => string} explainNode explains the node's state. It is
 *   not called if the node is a client
 * @param {string | false} [role] the first part of the subtitle, such as "merchant"
 */
export function nodeDetails(context, node, explainNode, role) {
  const { now } = context.state;
  const { trace, index } = context.run;
  const { payments, network } = gossipQueries(context.run);
  const { regions, region_of: regionOf } = trace.header;
  const region = regions[regionOf[node]];
  const storedCounts = {
    count: payments.holds(now, node).count,
    all: payments.countMadeUntil(now),
  };
  const unreadCount = network.inboxes(now).get(node)?.length;
  return {
    reason: node < payments.nodeCount ? explainNode(context, node) : '',
    subtitle: [role, index.faults.isOffline(now, node) && t('stage-offline')]
      .filter(Boolean)
      .join(' · '),
    facts: [
      region && fact(t('details-holder.region'), region),
      payments.list.length > 1 &&
        fact(t('details-holder.payments'), t('details-holder.part', storedCounts)),
      unreadCount && fact(t('details-holder.inbox'), unreadCount),
    ],
  };
}

/**
 * Returns what gossip and the lottery add to a message's card in the "Details" tab.
 * @param {Context} context
 * @param {number} id
 * @param {unknown} [content] the row of the card that says what the message contains
 */
export function messageDetails(context, id, content = paymentsFact(context, id)) {
  const { trace } = context.run;
  const type = messageKind(trace, id);
  const hop = type === 'item' || type === 'block' ? trace.messages.round[id] : 0;
  const isForged = carriedVersions(trace, id).some(({ value }) => value === TAMPERED);
  return {
    subtitle: t(`details-type-${type}`),
    facts: [content, hop > 0 && fact(t('details-content.hop'), hop)],
    sections: isForged ? html`<p class="lie">${t('details-content.forged')}</p>` : null,
  };
}
