// Loads the core's description of all algorithms and settings. The "All settings" dialog and the
// "How it works" view need it.

/**
 * Creates the `loadDescription` command. It also prefetches the description after every scenario,
 * because the worker may have switched to the full build of the core, which has more settings.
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
