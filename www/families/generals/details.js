// What generals add to Details: the reports of a lieutenant, the counts of all, and the path of a
// message.

import { html } from 'lit';
import { t } from '../../i18n/index.js';
import { nodeNamesOf } from '../../ui/names.js';
import { valueLabel } from '../../ui/values.js';
import { fact, section } from '../../views/details/parts.js';
import { countsAt } from './counts.js';
import { COMMANDER, isOral, orderHeld } from './orders.js';
import * as reports from './reports.js';

/** @type {import('../../views/details/parts.js').Details} */
export const details = {
  view: reports.mount,

  node({ state, run }, node) {
    const { trace, index } = run;
    const [count, all] = [state.now, Infinity].map((tick) => index.arrivals(tick, node).length);
    const queued = index.waiting(state.now, node).count;
    const decision = valueLabel(
      trace.header,
      index.decision(state.now, node),
      t('details-not-yet'),
    );
    return {
      subtitle: node === COMMANDER ? '' : t('details-general.received', { count, all }),
      facts: [
        node === COMMANDER &&
          fact(t('details-general.order'), valueLabel(trace.header, orderHeld(run, 0, node))),
        !isOral(run) && fact(t('details-decision'), decision),
        queued > 0 && fact(t('details-general.queue'), t('details-all-messages', { all: queued })),
      ],
      sections: isOral(run) ? section(t('counts-title'), countsAt(run, state.now)) : null,
    };
  },

  message({ run: { trace, index } }, id) {
    const { header, messages } = trace;
    const { name } = nodeNamesOf(header);
    const path = [...index.path(id), messages.to[id]].map((node) => html`<li>${name(node)}</li>`);
    return {
      subtitle: t('details-message.round', { round: messages.round[id] }),
      sections: section(t('details-general.path'), html`<ol class="relay-path">${path}</ol>`),
    };
  },
};
