// Cancels a drag early, for example when the user presses Escape. The stage, the timeline and the
// sliders all use this module, so that they behave in the same way.

/**
 * Watches a drag for events that should cancel it. Call this on `pointerdown`. Pressing Escape
 * stops the drag and reverts its changes, and no other handler receives that key press. Opening
 * another scenario stops the drag without reverting it.
 * @param {import('../store/store.js').Store} store
 * @param {object} drag
 * @param {() => void} drag.stop makes the rest of the drag have no effect
 * @param {() => void} [drag.revert] undoes what the drag has changed so far
 * @param {import('../store/scenario-sources.js').SourceName} [drag.source] pass this if the drag
 *   opens scenarios itself. Scenarios from this source do not stop the drag
 */
export function watchDrag(store, { stop, revert, source }) {
  const before = store.state();
  const watching = new AbortController();
  /** @type {(type: string, listener: (event: any) => void) => void} */
  const listen = (type, listener) =>
    window.addEventListener(type, listener, { signal: watching.signal, capture: true });

  function stopIfOutdated() {
    const { opened, preview } = store.state();
    if (opened?.from === source || (opened === before.opened && preview === before.preview)) return;
    watching.abort();
    stop();
  }
  for (const type of ['pointermove', 'pointerup', 'keydown']) listen(type, stopIfOutdated);
  listen('keydown', (event) => {
    if (event.key !== 'Escape') return;
    event.stopPropagation();
    revert?.();
    stop();
  });
  // The browser cancels the pointer when it begins to scroll.
  listen('pointercancel', () => revert?.());
  for (const type of ['pointerup', 'pointercancel', 'contextmenu'])
    listen(type, () => watching.abort());
}
