// Helpers for cancellable asynchronous work in which only the most recent call matters.

/**
 * @template {any[]} A
 * @typedef {((...args: A) => Promise<boolean>) & { abort: () => void }} Latest a function wrapped
 *   by `latest`. Its promise says whether the call was still the most recent one when it ended.
 *   `abort` cancels the running call
 */

/**
 * Wraps an asynchronous function so that calls never overlap. A new call aborts the signal of the
 * running call and waits for it to end. The new call is skipped if an even newer one arrives first.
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
