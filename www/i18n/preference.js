// Chooses the language and the writing direction of the page: from the address (?lang=, ?dir=),
// else as the reader chose before, else from the browser's settings.

/** The name of each language in that language, and its writing direction. */
export const LANGUAGES = Object.freeze({
  en: { name: 'English', dir: 'ltr' },
  de: { name: 'Deutsch', dir: 'ltr' },
});
/** @typedef {keyof typeof LANGUAGES} Language */

const KEY = 'bivouac-language';

/** @param {unknown} tag such as de or de-CH @returns {Language | null} */
function known(tag) {
  const language = String(tag ?? '')
    .toLowerCase()
    .split('-')[0];
  return language in LANGUAGES ? /** @type {Language} */ (language) : null;
}

/** @param {Window} scope @returns {string | null} null in a sandbox, where reading `localStorage`
 * throws */
function remembered(scope) {
  try {
    return scope.localStorage.getItem(KEY);
  } catch {
    return null;
  }
}

/** @param {Window} scope @param {URLSearchParams} asked @returns {Language} */
export function languageOf(scope, asked) {
  const tags = [asked.get('lang'), remembered(scope), ...(scope.navigator.languages ?? [])];
  return tags.map(known).find((language) => language !== null) ?? 'en';
}

/** @param {Window} scope @param {Language} language @param {URLSearchParams} asked */
export function applyLanguage(scope, language, asked) {
  const dir = asked.get('dir');
  const root = scope.document.documentElement;
  root.lang = language;
  root.dir = dir === 'rtl' || dir === 'ltr' ? dir : LANGUAGES[language].dir;
}

/** @param {Window} scope @param {string} language @returns {boolean} whether the browser stored
 * it */
function remember(scope, language) {
  try {
    scope.localStorage.setItem(KEY, language);
    return true;
  } catch {
    return false;
  }
}

/** @typedef {{ all: Record<string, { name: string }>, now: string,
 *   change: (tag: string) => void }} LanguageMenu the languages, and how to change to another */

/** @param {Window} scope @param {() => string} href the address of what is shown now
 * @returns {LanguageMenu} */
export function languageMenuOf(scope, href) {
  return {
    all: LANGUAGES,
    now: scope.document.documentElement.lang,
    change: (tag) => changeLanguage(scope, tag, href()),
  };
}

/**
 * Reloads the page in another language. The address names the language only if the browser cannot
 * store it, or if the address named one before.
 * @param {Window} scope @param {string} language @param {string} href the address of what is shown
 * now
 */
export function changeLanguage(scope, language, href) {
  const address = new URL(href);
  const kept = remember(scope, language);
  if (!kept || address.searchParams.has('lang')) address.searchParams.set('lang', language);
  if (address.search !== scope.location.search) return scope.location.replace(address.href);
  try {
    scope.history.replaceState(scope.history.state, '', address.href);
  } catch {
    // A sandbox may refuse this. Then the reloaded page opens what its address names.
  }
  return scope.location.reload();
}
