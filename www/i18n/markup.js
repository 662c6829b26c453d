// Translates the texts in the page's markup.

import { applyLanguage } from './preference.js';
import { strings } from './strings.js';

/** @import { Language } from './preference.js' */

/** Sets the texts of the markup, and the labels for screen readers. */
function translateMarkup() {
  const page = /** @type {Record<string, string>} */ (strings.page);
  document.title = page.title;
  for (const el of document.querySelectorAll('[data-words]')) {
    el.textContent = page[/** @type {HTMLElement} */ (el).dataset.words ?? ''];
  }
  for (const el of document.querySelectorAll('[data-label]')) {
    el.setAttribute('aria-label', page[/** @type {HTMLElement} */ (el).dataset.label ?? '']);
  }
}

/** Translates the page into a language whose sentences are loaded.
 * @param {Language} language @param {URLSearchParams} asked */
export function translatePage(language, asked) {
  applyLanguage(window, language, asked);
  translateMarkup();
}
