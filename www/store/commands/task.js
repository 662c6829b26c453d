// Work that can be cancelled. Of several calls only the newest counts.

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
 * Waits for a promise, but rejects as soon as the signal is aborted.
 * @template T
 * @param {Promise<T>} promise
 * @param {AbortSignal} signal
 * @returns {Promise<T>}
 */
export const unlessAborted = (promise, signal) =>
  new Promise((resolve, reject) => {
    promise.then(resolve, reject);
    signal.throwIfAborted();
    signal.addEventListener('abort', () => reject(signal.reason), { once: true });
  });
