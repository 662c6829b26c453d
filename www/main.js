// This is the entry point of both the site and the single-file embed.html. It starts the worker
// and, while the worker is starting, loads the user's translations. The rest of the page is loaded
// only after that, because its modules need the translations as soon as they are imported.

import { startEngine } from './worker/index.js';
import { byId, isFramed, pageAddress } from './platform/browser.js';
import { createDocuments } from './platform/documents.js';
import { readLink } from './platform/link.js';
import { showStartFailure, withRetry } from './platform/loading.js';

const { text, options } = readLink(pageAddress());

/** Top-level await would deadlock: the chunks that it loads import shared code from this one. */
async function loadPage() {
  const { preferredLanguage, translateMarkup } = await import('./i18n/preference.js');
  const { setLanguage } = await import('./i18n/index.js');
  const language = preferredLanguage(window, options);
  await setLanguage(language);
  document.documentElement.lang = language;
  translateMarkup(document);
  const { startSite } = await import('./app/site.js');
  return () => startSite(engine, options);
}

document.getElementById('not-started')?.remove();
// A new visitor at the plain URL gets the first lesson, so show its layout and its poster at once.
// app/lessons.js takes the poster away. Any option but the language may change the layout.
const isPlain = !text && !isFramed() && [...options.keys()].every((key) => key === 'lang');
if (isPlain && !history.state && !createDocuments(window).read('visit', 'last')) {
  Object.assign(document.body.dataset, { poster: '', lesson: 'asking' });
  import('./algorithms/generals/poster.js').then(
    ({ showPoster }) => showPoster(/** @type {HTMLCanvasElement} */ (byId('poster'))),
    console.warn,
  );
}
const engine = startEngine();
/**
 * A slide deck announces the slide as soon as the frame has loaded, which can be before
 * app/deck.js listens. So the announcement is repeated once the page has started.
 * @type {MessageEvent | undefined}
 */
let slideEvent;
window.addEventListener('message', (event) => {
  if (['slide:start', 'slide:stop', 'slide:copy', 'slide:print'].includes(event.data))
    slideEvent = event;
});
withRetry(loadPage)
  .then((start) => {
    start();
    if (slideEvent) window.dispatchEvent(slideEvent);
  })
  .catch(showStartFailure);
