// The colour theme. It is set as `data-theme` on the root element, and saved in localStorage if
// possible.

import { tryOrNull } from '../platform/browser.js';

/** @import { Store } from '../store/store.js' */
/** @import { Theme } from '../store/state.js' */

const STORAGE_KEY = 'bivouac-theme';

/** @type {Theme[]} */
export const THEMES = ['auto', 'light', 'dark'];

/**
 * @param {unknown} value
 * @returns {value is Theme}
 */
const isTheme = (value) => THEMES.some((theme) => theme === value);

/**
 * Chooses the colour theme with which the page starts.
 * @param {URLSearchParams} query
 * @returns {Theme} the theme in the URL, or else the one saved on the last visit
 */
export const initialTheme = (query) =>
  [query.get('theme'), tryOrNull(() => localStorage.getItem(STORAGE_KEY))].find(isTheme) ?? 'auto';

/**
 * Applies the theme from the store to the page, and saves each change for the next visit.
 * @param {Store} store
 */
export function syncTheme(store) {
  const root = document.documentElement;
  const apply = () => (root.dataset.theme = store.state().theme);
  apply();
  // Switch to the print theme (style/print.css). Changing a root attribute also makes the views
  // repaint.
  window.addEventListener('beforeprint', () => (root.dataset.theme = 'paper'));
  window.addEventListener('afterprint', apply);
  store.subscribe(({ theme }, before) => {
    if (theme === before.theme) return;
    apply();
    tryOrNull(() => localStorage.setItem(STORAGE_KEY, theme));
  });
}
