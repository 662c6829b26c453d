// Turns [terms] in a sentence into buttons that open the glossary. Everything else stays text.

import { html } from 'lit';
import { t } from '../i18n/index.js';

/** @import { Store } from '../store/store.js' */

const TERM = /\[(\w+)(?::([^\]]+))?\]/;

/** @param {string} sentence @param {Store} store */
export function withGlossaryLinks(sentence, store) {
  const found = [];
  let rest = sentence;
  for (let hit = TERM.exec(rest); hit; hit = TERM.exec(rest)) {
    const [whole, term, shown = term] = hit;
    found.push(
      rest.slice(0, hit.index),
      html`<button class="term" title=${t('glossary-link', { term: shown })}
      @click=${() => store.dispatch({ type: 'dialog', dialog: 'glossary', term })}>${
        shown
      }</button>`,
    );
    rest = rest.slice(hit.index + whole.length);
  }
  return [...found, rest];
}

/** @param {string} sentence @returns {string[]} the terms in it */
export const termsIn = (sentence) =>
  [...sentence.matchAll(new RegExp(TERM, 'g'))].map(([, term]) => term);
