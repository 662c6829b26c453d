// Where the page begins, whether it has many files or, as embed.html, one. While the engine starts,
// it loads the sentences of the reader's language, and then the page, whose modules need them.

import { inlinedCore, startEngine } from './worker/index.js';
import { setLanguage } from './i18n/index.js';
import { languageOf, translateMarkup } from './i18n/preference.js';

/** Top-level await would deadlock: the chunks that it loads import shared code from this one. */
async function main() {
  const engine = startEngine(window);
  const { searchParams } = new URL(window.location.href);
  /** A page in a frame shows what its author chose. */
  const isEmbedded = inlinedCore(document) !== null || searchParams.has('controls');
  const request = isEmbedded ? (await import('./embed/request.js')).readRequest(window) : null;
  const query = request?.query ?? searchParams;
  const language = languageOf(window, query);
  await setLanguage(language);
  document.documentElement.lang = language;
  translateMarkup(document);
  if (request) (await import('./embed/page.js')).startEmbed(engine, request);
  else (await import('./app/site.js')).startSite(engine);
}
main();
