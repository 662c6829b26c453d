// Fills the "Details" tab for the generals. The tab explains decisions, and shows a lieutenant's
// reports, a table of all lieutenants, and the path along which a message was relayed.

import { html } from 'lit';
import { t } from '../../i18n/index.js';
import { hasNamedOrders } from '../../trace/votes.js';
import { nodePhraseFor } from '../../ui/names.js';
import { coloredText } from '../../ui/values.js';
import { fact, section } from '../../views/details/parts.js';
import { receivedCountsTable } from './received-counts.js';
import { COMMANDER, hasRelays, hasTree, isOral, isSigned } from './orders.js';
import { explainDecision } from './reason.js';
import * as inboxView from './inbox-view.js';
import { chainText, forgedSigner } from './signatures.js';

/** @type {import('../../views/details/parts.js').Details} */
export const details = {
  view: inboxView.mount,

  node(context, node) {
    const { state, run } = context;
    const queued = run.index.queuedAtSender(state.now, node).length;
    return {
      reason: explainDecision(context, node),
      isViewFirst: hasTree(run),
      explainsFault: node === COMMANDER && hasRelays(run),
      facts: [
        queued > 0 && fact(t('details-general.queue'), t('details-all-messages', { all: queued })),
      ],
      sections:
        isOral(run) && !hasNamedOrders(run.trace.header)
          ? html`<details class="part"><summary>${t('counts-title')}</summary>
            ${receivedCountsTable(run, state.now)}</details>`
          : null,
    };
  },

  message({ run }, id) {
    const { trace, index } = run;
    const { header, messages } = trace;
    const name = nodePhraseFor(header);
    const path = [...index.relayPath(id), messages.to[id]].map(
      (node) => html`<li>${name(node)}</li>`,
    );
    const chain = isSigned(run) && chainText(run, id);
    const forged = forgedSigner(trace, id);
    return {
      hidesFields: isSigned(run),
      facts: [
        chain && fact(t('details-general.chain'), coloredText(chain)),
        forged !== undefined && fact(t('details-general.forged'), name(forged)),
      ],
      subtitle: t('details-message.round', { round: messages.round[id] }),
      sections: section(t('details-general.path'), html`<ol class="relay-path">${path}</ol>`),
    };
  },
};
