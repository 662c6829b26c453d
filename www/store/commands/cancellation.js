// Provides helpers for cancellable asynchronous work in which only the most recent call matters.

/**
 * @template {any[]} A
 * @typedef {((...args: A) => Promise<boolean>) & { abort: () => void }} LatestOnly a function
 *   wrapped by `latestOnly`. Its promise says whether the call was still the most recent one when
 *   it ended. `abort` cancels the running call
 */

/**
 * Wraps an asynchronous function so that calls never overlap. A new call aborts the signal of the
 * running call and waits for it to end. The new call is skipped if an even newer one arrives first.
 * @template {any[]} A
 * @param {(signal: AbortSignal, ...args: A) => Promise<unknown>} work
 * @returns {LatestOnly<A>}
 */
export function latestOnly(work) {
  let latestController = new AbortController();
  /** @type {Promise<unknown>} */
  let runningCall = Promise.resolve();

  /** @param {A} args */
  async function call(...args) {
    latestController.abort();
    latestController = new AbortController();
    const { signal } = latestController;
    await runningCall;
    if (signal.aborted) return false;
    const result = work(signal, ...args);
    runningCall = result.catch(() => {});
    await result;
    return !signal.aborted;
  }
  return Object.assign(call, { abort: () => latestController.abort() });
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
