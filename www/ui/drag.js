// The ways in which a drag ends early. They are the same on the stage, the timeline and sliders.

/**
 * Watches the drag that is just beginning; call this on `pointerdown`. Escape stops the drag and
 * reverts it, and the key then does nothing else. Opening another scenario only stops it.
 * @param {import('../store/store.js').Store} store
 * @param {object} drag
 * @param {() => void} drag.stop makes the rest of the drag have no effect
 * @param {() => void} [drag.revert] takes back what the drag has changed so far
 * @param {import('../store/scenario-sources.js').SourceName} [drag.source] the source of the
 *   scenarios that drags of this kind open themselves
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
