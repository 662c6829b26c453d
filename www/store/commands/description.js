// Loads the core's description of all algorithms and settings. The dialog "All settings" and the
// view "How it works" need it.

/**
 * Creates the command `loadDescription`. Also prefetches the description whenever the worker has
 * finished with a scenario, which may have switched it to the full WebAssembly module with more
 * settings.
 * @param {import('../store.js').Store} store
 * @param {import('../../worker/client.js').Client} client
 */
export function createDescribe(store, client) {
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
    loadDescription();
  });
  return loadDescription;
}
