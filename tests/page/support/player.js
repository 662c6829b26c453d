// Plays a run with a clock that the test moves.

import { startPlayer } from '../../../www/app/player.js';
import { reduce } from '../../../www/store/reducer.js';
import { createStore } from '../../../www/store/store.js';
import { storeAt } from './store.js';

/** @import { Store } from '../../../www/store/store.js' */

export const FRAME_MS = 50;

/**
 * Starts the player of a store, with a clock that only the returned function moves.
 * @param {Store} store
 * @returns {() => void} lets one frame pass
 */
export function startClock(store, reducedMotion = false) {
  /** @type {((now: number) => void)[]} */
  const updates = [];
  let now = 0;
  startPlayer(store, { update: (task) => updates.push(task) }, () => reducedMotion);
  return () => {
    now += FRAME_MS;
    for (const update of new Set(updates.splice(0))) update(now);
  };
}

/**
 * Presses Play at the start of a run, and plays until its end or for some time.
 * @param {string} text
 * @param {{ ms?: number, reducedMotion?: boolean,
 *   onFrame?: (store: Store) => void }} options
 * @returns {Store}
 */
export function play(text, { ms = Infinity, reducedMotion = false, onFrame }) {
  const still = storeAt(text, 0);
  /** @type {(() => void)[]} */
  const paints = [];
  const store = createStore(reduce, still.state(), (notify) => paints.push(notify));
  store.setRun(still.run());
  const nextFrame = startClock(store, reducedMotion);
  store.dispatch({ type: 'play', on: true });
  for (let now = FRAME_MS; now <= ms && store.state().playing; now += FRAME_MS) {
    nextFrame();
    for (const paint of paints.splice(0)) paint();
    onFrame?.(store);
  }
  return store;
}
