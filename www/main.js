// Where the page begins, whether it has many files or, as embed.html, one. While the engine starts,
// it loads the sentences of the reader's language, and then the page, whose modules need them.

import { startEngine } from './worker/index.js';
import { addressOfPage } from './platform/browser.js';
import { withRetry } from './platform/loading.js';

/** Top-level await would deadlock: the chunks that it loads import shared code from this one. */
async function loadPage() {
  const { languageOf, translateMarkup } = await import('./i18n/preference.js');
  const { setLanguage } = await import('./i18n/index.js');
  const { searchParams } = new URL(addressOfPage());
  const language = languageOf(window, searchParams);
  await setLanguage(language);
  document.documentElement.lang = language;
  translateMarkup(document);
  const { startSite } = await import('./app/site.js');
  return () => startSite(engine, searchParams);
}

document.getElementById('not-started')?.remove();
const engine = startEngine();
withRetry(loadPage).then((start) => start());
