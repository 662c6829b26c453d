// Implements the store, which holds the immutable state of the page. Listeners are called at most
// once per animation frame, however many actions were dispatched. The current run, with its large
// buffers, is kept outside the state.

/** @import { State, Action } from './state.js' */
/** @import { Run } from '../trace/run.js' */

/** @typedef {(state: State, previous: State) => void} Listener */

/**
 * @typedef {object} Store
 * @property {() => State} state the state now; a new object after every change
 * @property {() => Run | null} run the finished run on the page
 * @property {(action: Action) => void} dispatch
 * @property {(run: Run | null) => void} setRun sets the run on the page; only commands/open-run.js
 *   calls it
 * @property {(listener: Listener) => () => void} subscribe returns a function that unsubscribes
 */

/**
 * Creates the store.
 * @param {(state: State, action: Action) => State} reduce
 * @param {State} initial
 * @param {(notify: () => void) => void} schedule schedules one call of `notify`, normally for the
 *   next animation frame
 * @returns {Store}
 */
export function createStore(reduce, initial, schedule) {
  let state = initial;
  let notifiedState = initial;
  /** @type {Run | null} */
  let run = null;
  /** @type {Set<Listener>} */
  const listeners = new Set();

  function notify() {
    const previous = notifiedState;
    notifiedState = state;
    if (notifiedState === previous) return;
    // A listener may have unsubscribed while the others were called.
    for (const listener of [...listeners]) {
      if (listeners.has(listener)) listener(notifiedState, previous);
    }
  }

  return {
    state: () => state,
    run: () => run,
    setRun(next) {
      run = next;
    },
    dispatch(action) {
      const next = reduce(state, action);
      if (next === state) return;
      state = next;
      schedule(notify);
    },
    subscribe(listener) {
      listeners.add(listener);
      return () => {
        listeners.delete(listener);
      };
    },
  };
}
