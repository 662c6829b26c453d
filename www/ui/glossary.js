// Renders the glossary dialog and the links that open it. In UI texts, these links are marked with
// square brackets.

import { html } from 'lit';
import { classMap } from 'lit/directives/class-map.js';
import { translationKeySuffixes, t } from '../i18n/index.js';
import { replaceMarkup } from './values.js';

/** @import { Store } from '../store/store.js' */

/** Matches a link to the glossary in a UI text: `[term]` or `[term:displayed text]`. */
export const GLOSSARY_LINK = /\[(\w+)(?::([^\]]+))?\]/;

/**
 * Renders a text, turning each `[term]` into a button that opens the glossary.
 * @param {string} sentence
 * @param {Store} store
 */
export const withGlossaryLinks = (sentence, store) =>
  replaceMarkup(
    sentence,
    GLOSSARY_LINK,
    ([, term, label = term]) =>
      html`<button class="term" title=${t('glossary-link', { term: label })}
        @click=${() => store.dispatch({ type: 'dialog', dialog: `term-${term}` })}>${label}</button>`,
  );

/**
 * Renders the content of the glossary dialog, and highlights the term that the user clicked.
 * @param {Store} store
 */
export function glossary(store) {
  const requestedId = store.state().dialog;
  const entries = translationKeySuffixes('term-').map((key) => {
    const id = `term-${key}`;
    return html`<div id=${id} class="term-entry ${classMap({ 'term-asked': id === requestedId })}"
      tabindex=${id === requestedId ? 0 : -1}><dt>${t(id)}</dt>
      <dd>${t(`${id}.text`)}</dd></div>`;
  });
  return html`<p class="quiet">${t('glossary-intro')}</p>
    <dl class="terms">${entries}</dl>`;
}
