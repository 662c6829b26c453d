// Loads the core's description of all algorithms and settings, and the UI texts for them. The
// dialog "All settings" and the tab "How it works" need both.

import { loadTranslations } from '../../i18n/index.js';
import { withRetry } from '../../platform/loading.js';

/**
 * Creates the command `loadDescription`. Also prefetches the description whenever the worker has
 * finished with a scenario, which may have switched it to the full WebAssembly module with more
 * settings.
 * @param {import('../store.js').Store} store
 * @param {import('../../worker/client.js').Client} client
 */
export function createDescribe(store, client) {
  const loadTexts = () => loadTranslations('later');

  async function loadDescription() {
    // Ignore a broken worker here, because opening a run reports it.
    const description = await client.describe().catch(() => null);
    if (description) store.dispatch({ type: 'descriptionLoaded', description });
  }

  /** @type {unknown} the preview for which the description was last prefetched */
  let prefetchedFor = null;
  store.subscribe(({ preview, phase }) => {
    if (preview === prefetchedFor || phase === 'running') return;
    prefetchedFor = preview;
    loadTexts().then(loadDescription, () => {});
  });
  return () => withRetry(loadTexts).then(loadDescription);
}
