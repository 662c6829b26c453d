// The theme of the page. It is set on the root element, and remembered if the browser allows that.

import { attempt } from '../platform/browser.js';

/** @import { Store } from '../store/store.js' */
/** @import { Theme } from '../store/state.js' */

const KEY = 'bivouac-theme';

/** @type {Theme[]} */
export const THEMES = ['auto', 'light', 'dark'];

/** @param {unknown} value @returns {value is Theme} */
const isTheme = (value) => THEMES.some((theme) => theme === value);

/** @param {Window} scope @returns {Theme} from the address, else from the last visit */
export function firstTheme(scope) {
  const requested = new URL(scope.location.href).searchParams.get('theme');
  const stored = attempt(() => scope.localStorage.getItem(KEY));
  return [requested, stored].find(isTheme) ?? 'auto';
}

/** @param {Store} store @param {Window} scope @returns {() => void} stop */
export function applyTheme(store, scope) {
  const root = scope.document.documentElement;
  const apply = (/** @type {Theme} */ theme) => {
    if (theme === 'auto') delete root.dataset.theme;
    else root.dataset.theme = theme;
  };
  apply(store.state().theme);
  return store.subscribe((state, before) => {
    if (state.theme !== before.theme) apply(state.theme);
  });
}

/** For the next visit. @param {Store} store @param {Window} scope @returns {() => void} stop */
export function rememberTheme(store, scope) {
  return store.subscribe(({ theme }, before) => {
    if (theme !== before.theme) attempt(() => scope.localStorage.setItem(KEY, theme));
  });
}
