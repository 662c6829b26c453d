// This is the entry point of both the site and the single-file embed.html. It starts the worker
// and, while the worker is starting, loads the user's translations. The rest of the page is loaded
// only after that, because its modules need the translations as soon as they are imported.

import { startEngine } from './worker/index.js';
import { pageAddress } from './platform/browser.js';
import { readLink } from './platform/link.js';
import { showStartFailure, withRetry } from './platform/loading.js';

/** Top-level await would deadlock: the chunks that it loads import shared code from this one. */
async function loadPage() {
  const { preferredLanguage, translateMarkup } = await import('./i18n/preference.js');
  const { setLanguage } = await import('./i18n/index.js');
  const { options } = readLink(pageAddress());
  const language = preferredLanguage(window, options);
  await setLanguage(language);
  document.documentElement.lang = language;
  translateMarkup(document);
  const { startSite } = await import('./app/site.js');
  return () => startSite(engine, options);
}

document.getElementById('not-started')?.remove();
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
