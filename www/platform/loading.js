// Downloads that the reader waits for. The element #loading of index.html shows their progress. A
// download that fails waits to be tried again, so its callers need no error handling and keep
// their state.

/** Tests under Node have no document. */
const element = globalThis.document?.getElementById('loading');

let activeCount = 0;
/**
 * Each function lets a download that has failed try again.
 * @type {((value?: unknown) => void)[]}
 */
const failed = [];

function showState() {
  const state = failed.length > 0 ? 'failed' : activeCount > 0 ? 'active' : 'idle';
  element?.setAttribute('data-state', state);
}

function retryAll() {
  for (const retry of failed.splice(0)) retry();
}

element?.querySelector('button')?.addEventListener('click', retryAll);
globalThis.addEventListener?.('online', retryAll);

/** @param {number | null} share from 0 to 1; null if it is not known */
export function showProgress(share) {
  const bar = element?.querySelector('progress:last-of-type');
  if (share === null) bar?.removeAttribute('value');
  else bar?.setAttribute('value', String(share));
}

/**
 * @template T
 * @param {() => Promise<T>} load
 * @returns {Promise<T>} pending until `load` has succeeded, or has failed for another reason than
 *   the network
 */
export async function withRetry(load) {
  activeCount += 1;
  showState();
  try {
    return await load();
  } catch (cause) {
    // `fetch` and `import()` report a failed download as a TypeError.
    if (!element || !(cause instanceof TypeError)) throw cause;
    console.warn(cause);
    return new Promise((retry) => failed.push(retry)).then(() => withRetry(load));
  } finally {
    activeCount -= 1;
    showState();
  }
}
