// Repeats a part of a run while it plays.

/** @import { Store } from '../store/store.js' */

/**
 * @param {Store} store
 * @param {number} from @param {number} to
 * @returns {() => void} stop
 */
export function loopSection(store, from, to) {
  return store.subscribe((state, before) => {
    const end = Math.min(to, state.ticks);
    const ran = before.playing && state.scenario === before.scenario && state.phase === 'ready';
    const over = state.t >= end && before.t < end;
    // At the end of the run the page stops by itself. If it stopped before that, the reader moved
    // the playhead.
    if (!ran || !over || (!state.playing && state.t < state.ticks)) return;
    store.dispatch({ type: 'seek', t: Math.min(from, end) });
    store.dispatch({ type: 'play', on: true });
  });
}
