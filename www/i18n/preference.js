// Chooses the page's language: from the URL (`?lang=`), or else the user's earlier choice, or else
// the browser's settings.

import { LANGUAGES } from './catalogs.js';
import { t } from './index.js';
import { tryOrNull } from '../platform/browser.js';
import { readLink, writeLink } from '../platform/link.js';

const STORAGE_KEY = 'bivouac-language';

/**
 * Finds the supported language for a tag.
 * @param {string | null} tag such as de-CH
 * @returns {string | undefined} de-CH if that is supported, otherwise de, otherwise undefined
 */
export function supportedLanguage(tag) {
  const find = (/** @type {string | undefined} */ wantedTag) =>
    Object.keys(LANGUAGES).find((language) => language.toLowerCase() === wantedTag?.toLowerCase());
  return find(tag ?? '') ?? find(tag?.split('-')[0]);
}

/**
 * Returns the tag of the language to use. It falls back to English if none of the user's preferred
 * languages is supported.
 * @param {Window} browserWindow
 * @param {URLSearchParams} query
 * @returns {string}
 */
export function preferredLanguage(browserWindow, query) {
  const storedTag = tryOrNull(() => browserWindow.localStorage.getItem(STORAGE_KEY));
  const tags = [query.get('lang'), storedTag, ...(browserWindow.navigator.languages ?? [])];
  return tags.map(supportedLanguage).find(Boolean) ?? 'en';
}

/**
 * Translates the texts of index.html, and its labels for screen readers.
 * @param {Document} document
 */
export function translateMarkup(document) {
  document.title = t('markup-title');
  for (const el of document.querySelectorAll('[data-text]')) {
    el.textContent = t(el.getAttribute('data-text') ?? '');
  }
  for (const el of document.querySelectorAll('[data-label]')) {
    el.setAttribute('aria-label', t(el.getAttribute('data-label') ?? ''));
  }
}

/**
 * Reloads the page in another language. The language is added to the URL only if the browser cannot
 * store the choice, or if the URL already names a language.
 * @param {string} language
 * @param {string} href the URL of what the page currently shows
 */
export function changeLanguage(language, href) {
  const { page, text, options } = readLink(href);
  const isStored = tryOrNull(() => localStorage.setItem(STORAGE_KEY, language)) !== null;
  if (!isStored || options.has('lang')) options.set('lang', language);
  const link = writeLink(page, [text, String(options)].filter(Boolean).join('&'));
  const isSamePage = new URL(link).search === location.search;
  if (link !== location.href) location.replace(link);
  if (isSamePage) location.reload();
}
