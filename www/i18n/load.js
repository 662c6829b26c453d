// Fetches the sentences of one language.

import { setLanguage } from './index.js';
import { setStrings } from './strings.js';

/** @import { Strings } from './strings.js' */

/** @type {Record<string, () => Promise<Strings>>} only the chosen one is fetched */
const LANGUAGES = {
  en: () => import('./en/index.js').then((found) => found.en),
  de: () => import('./de/index.js').then((found) => found.de),
};

/** @param {string} language one of those above @returns {Promise<void>} */
export async function loadLanguage(language) {
  await Promise.all([
    setLanguage(language),
    (LANGUAGES[language] ?? LANGUAGES.en)().then(setStrings),
  ]);
}
