// The link from a run to the map. The map shows what happens with other numbers of nodes and
// traitors.

import { html } from 'lit';
import { hasPart } from '../store/state.js';
import { t } from '../i18n/index.js';

/** @import { Store } from '../store/store.js' */

/** @param {Store} store */
export function mapLink(store) {
  if (!hasPart(store.state(), 'map')) return null;
  const open = (/** @type {Event} */ { target }) => {
    store.dispatch({ type: 'view', view: 'map' });
    // On a narrow page the tabs are far above this button.
    const page = /** @type {HTMLElement} */ (target).ownerDocument;
    page.getElementById('panel')?.scrollIntoView({ block: 'start' });
  };
  return html`<p class="map-link"><button class="plain link" data-action="map-ask" @click=${open}>${t(
    'map-open',
  )}</button></p>`;
}
