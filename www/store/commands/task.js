// Work that can be cancelled. Of several calls only the newest counts.

/** @import { Action, State } from '../state.js' */
/** @import { Store } from '../store.js' */

/**
 * @template {any[]} A
 * @typedef {((...args: A) => Promise<boolean>) & { abort: () => void }} Latest the promise says
 *   whether the call was still the newest when it ended; `abort` stops the call that works
 */

/**
 * Two calls never work at the same time. A new call aborts the signal of the call that works, waits
 * until that call has ended, and is dropped if a still newer call comes in the meantime.
 * @template {any[]} A
 * @param {(signal: AbortSignal, ...args: A) => Promise<unknown>} work
 * @returns {Latest<A>}
 */
export function latest(work) {
  let newest = new AbortController();
  /** @type {Promise<unknown>} */
  let working = Promise.resolve();

  /** @param {A} args */
  async function call(...args) {
    newest.abort();
    newest = new AbortController();
    const { signal } = newest;
    await working;
    if (signal.aborted) return false;
    const result = work(signal, ...args);
    working = result.catch(() => {});
    await result;
    return !signal.aborted;
  }
  return Object.assign(call, { abort: () => newest.abort() });
}

/**
 * @template S
 * @typedef {{ signal: AbortSignal, update: (change: Partial<S>) => void }} TaskContext `update`
 *   reports progress and results, unless the task was cancelled
 */
/** @typedef {{ code?: string, message: string }} Failure a cancelled task has the code STOPPED */

/**
 * Long work whose progress is in one part of the state. The `phase` of this part is `running` until
 * the work ends, fails or is cancelled.
 * @template {'sweep' | 'map'} K
 * @template {any[]} A
 * @param {Store} store @param {K} key of the part
 * @param {(context: TaskContext<State[K]>, ...args: A) => Promise<unknown>} work
 * @param {(failure: Failure) => Partial<State[K]>} onFailure
 * @returns {Latest<A>}
 */
export function createTask(store, key, work, onFailure) {
  const set = (/** @type {object} */ change) =>
    store.dispatch(/** @type {Action} */ ({ type: key, change }));
  return latest(async (signal, ...args) => {
    set({ phase: 'running', message: '' });
    try {
      await work({ signal, update: (change) => signal.aborted || set(change) }, ...args);
    } catch (failure) {
      set(onFailure(/** @type {Failure} */ (failure)));
    }
    set({ phase: 'idle' });
  });
}
