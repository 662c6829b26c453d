// The last messages that a node received, newest first.

import { html } from 'lit';
import { eventList } from '../../ui/events.js';
import { factsOf } from '../../explain/event-facts.js';
import { strings } from '../../i18n/strings.js';

/** @import { State } from '../../store/state.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Store } from '../../store/store.js' */

const LOG_ROWS = 8;

/** @param {State} state @param {Store} store @param {Run} run @param {number} node */
export function nodeLog({ t, hideTraitors }, store, run, node) {
  const rows = run.index.arrivals(t, node);
  const shown = Array.from(rows.slice(-LOG_ROWS)).reverse();
  const more = rows.length - shown.length;
  return html`<section class="part"><h3>${strings.logOf}</h3>
    ${rows.length === 0 ? html`<p class="small quiet">${strings.logNone}</p>` : null}
    ${eventList(
      shown.map((row) => factsOf(run, row, hideTraitors)),
      store,
      run,
    )}
    ${more > 0 ? html`<p class="small quiet">${strings.logEarlier(more)}</p>` : null}</section>`;
}
