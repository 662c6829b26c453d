// The glossary, and the buttons that open it from the [terms] in a sentence.

import { html } from 'lit';
import { suffixesOf, t } from '../i18n/index.js';

/** @import { Store } from '../store/store.js' */

/** A link to the glossary: the term, and perhaps the word that is shown. */
export const TERM = /\[(\w+)(?::([^\]]+))?\]/;

/**
 * @param {string} sentence
 * @param {Store} store
 */
export function withGlossaryLinks(sentence, store) {
  const found = [];
  let rest = sentence;
  for (let hit = TERM.exec(rest); hit; hit = TERM.exec(rest)) {
    const [whole, term, shown = term] = hit;
    found.push(
      rest.slice(0, hit.index),
      html`<button class="term" title=${t('glossary-link', { term: shown })}
      @click=${() => store.dispatch({ type: 'dialog', dialog: `term-${term}` })}>${shown}</button>`,
    );
    rest = rest.slice(hit.index + whole.length);
  }
  return [...found, rest];
}

/**
 * The content of the glossary dialog. It marks the term that the reader asked about.
 * @param {Store} store
 */
export function glossary(store) {
  const asked = store.state().dialog;
  return html`<p class="dialog-intro">${t('glossary-intro')}</p>
    <dl class="terms">${suffixesOf('term-').map(
      (key) => html`<div
      id="term-${key}" class="term-entry ${`term-${key}` === asked ? 'term-asked' : ''}"
      tabindex=${`term-${key}` === asked ? 0 : -1}><dt>${t(`term-${key}`)}</dt>
      <dd>${t(`term-${key}.text`)}</dd></div>`,
    )}</dl>`;
}
