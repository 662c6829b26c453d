// The theme of the page, which is set on the root element, and whether the animation saves power.
// Both are remembered if the browser allows that.

/** @import { Store } from '../store/store.js' */
/** @import { Theme } from '../store/state.js' */
import { attempt } from '../platform/browser.js';

const KEY = 'bivouac-theme';
const POWER_KEY = 'bivouac-save-power';

/** @type {Theme[]} */
export const THEMES = ['auto', 'light', 'dark', 'contrast', 'projector'];

/** @param {unknown} value @returns {value is Theme} */
const isTheme = (value) => THEMES.some((theme) => theme === value);

/** @param {Window} scope @returns {Theme} from the address, else from the last visit */
export function firstTheme(scope) {
  const requested = new URL(scope.location.href).searchParams.get('theme');
  const stored = attempt(() => scope.localStorage.getItem(KEY));
  return [requested, stored].find(isTheme) ?? 'auto';
}

/** @param {Window} scope @returns {boolean} whether the animation saved power in the last visit */
export const firstSavePower = (scope) =>
  attempt(() => scope.localStorage.getItem(POWER_KEY)) === 'true';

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
export function rememberAppearance(store, scope) {
  return store.subscribe(({ theme, savePower }, before) => {
    if (theme !== before.theme) attempt(() => scope.localStorage.setItem(KEY, theme));
    if (savePower === before.savePower) return;
    attempt(() => scope.localStorage.setItem(POWER_KEY, String(savePower)));
  });
}
