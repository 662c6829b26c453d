// The glossary dialog. It scrolls to the term that the reader asked about.

import { html } from 'lit';
import { suffixesOf, t } from '../../i18n/index.js';

/** @import { Store } from '../../store/store.js' */

/** @param {Store} store */
export function glossary(store) {
  const asked = store.state().term;
  return html`<p class="dialog-intro">${t('glossary-intro')}</p>
    <dl class="terms">${suffixesOf('term-').map(
      (key) => html`<div
      id="term-${key}" class="term-entry ${key === asked ? 'term-asked' : ''}"
      tabindex=${key === asked ? 0 : -1}><dt>${t(`term-${key}`)}</dt>
      <dd>${t(`term-${key}.text`)}</dd></div>`,
    )}</dl>`;
}
