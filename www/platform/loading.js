// Manages the #loading element of index.html, which shows the progress of any download that the
// user is waiting for and offers to retry it. Every such download goes through `withRetry`. After a
// network failure, the download's promise stays pending until the user retries, so callers keep
// their state and need no error handling.

/**
 * The element that shows the state of downloads. It is undefined in tests under Node, which have no
 * document.
 */
const loadingIndicator = globalThis.document?.getElementById('loading');

/** Thrown when a file cannot be downloaded. */
export class DownloadError extends Error {}

/**
 * Thrown when the server answers with something other than the requested file. The message is the
 * file's URL.
 */
export class MissingFileError extends DownloadError {}

/**
 * Waits for a part of a download, such as `fetch` or the reading of its response.
 * @template T
 * @param {Promise<T>} transfer
 * @returns {Promise<T>}
 * @throws {DownloadError} if it fails
 */
export const overNetwork = (transfer) =>
  transfer.catch((cause) => {
    throw new DownloadError(String(cause), { cause });
  });

/**
 * Whether an error means that a download has failed. `import()` reports that as a TypeError, which
 * only its message tells from a mistake in the imported script.
 * @param {unknown} error
 */
const isFailedDownload = (error) =>
  error instanceof DownloadError ||
  (error instanceof TypeError && /imported module|module script|MIME type/.test(error.message));

let activeDownloadCount = 0;
/**
 * One callback for each failed download; calling it retries the download.
 * @type {((value?: unknown) => void)[]}
 */
const pendingRetries = [];

function showState() {
  const state = pendingRetries.length > 0 ? 'failed' : activeDownloadCount > 0 ? 'active' : 'idle';
  loadingIndicator?.setAttribute('data-state', state);
}

/**
 * @param {'missing' | 'policy' | 'network' | 'error'} cause selects the message that explains the
 *   failure
 * @param {string} [detail] the missing file, the CSP directive that blocked it, or the error
 */
function showCause(cause, detail = '') {
  loadingIndicator?.setAttribute('data-cause', cause);
  loadingIndicator?.querySelector('code')?.replaceChildren(detail);
}

/**
 * Refetches scripts that arrived with a wrong content type, bypassing the cache. Otherwise a cached
 * error page in place of a script would survive even a reload.
 */
function refetchMistypedScripts() {
  const mistypedScripts = performance.getEntriesByType('resource').filter((entry) => {
    const type = Reflect.get(entry, 'contentType') ?? '';
    return entry.name.endsWith('.js') && !type.includes('javascript');
  });
  const addresses = [...new Set(mistypedScripts.map(({ name }) => name))];
  return Promise.allSettled(
    addresses.map(async (address) => (await fetch(address, { cache: 'reload' })).blob()),
  );
}

async function retryAll() {
  if (pendingRetries.length === 0) return;
  const retries = pendingRetries.splice(0);
  showCause('network');
  await refetchMistypedScripts();
  for (const retry of retries) retry();
}

loadingIndicator?.querySelector('button')?.addEventListener('click', retryAll);
globalThis.addEventListener?.('online', retryAll);
// Listen for CSP violations, because `fetch` reports a blocked request as a network failure.
globalThis.addEventListener?.('securitypolicyviolation', (event) => {
  if (event.disposition === 'enforce' && /\.(wasm|js)$/.test(event.blockedURI))
    showCause('policy', event.effectiveDirective);
});

/**
 * Sets the download progress bar.
 * @param {number | null} fraction from 0 to 1; null if it is not known
 */
export function showProgress(fraction) {
  const bar = loadingIndicator?.querySelector('progress:last-of-type');
  if (fraction === null) bar?.removeAttribute('value');
  else bar?.setAttribute('value', String(fraction));
}

/**
 * Runs a download while showing the loading indicator. After a network failure it shows a retry
 * button, and calls `load` again when the user clicks it or the browser comes back online.
 * @template T
 * @param {() => Promise<T>} load
 * @returns {Promise<T>} rejects only for errors other than a failed download
 */
export async function withRetry(load) {
  activeDownloadCount += 1;
  showState();
  try {
    return await load();
  } catch (cause) {
    if (!loadingIndicator || !isFailedDownload(cause)) throw cause;
    console.warn(cause);
    if (cause instanceof MissingFileError) showCause('missing', cause.message.split('/').at(-1));
    for (const notify of failureListeners.splice(0)) notify();
    return new Promise((retry) => pendingRetries.push(retry)).then(() => withRetry(load));
  } finally {
    activeDownloadCount -= 1;
    showState();
  }
}

/**
 * Shows an error that has kept the page from starting. Trying again then reloads the page.
 * @param {unknown} error
 */
export function showStartFailure(error) {
  reportError(error);
  showCause('error', String(error));
  pendingRetries.push(() => location.reload());
  showState();
}

/** @type {(() => void)[]} */
const failureListeners = [];

/**
 * Resolves once a download has failed and is waiting for the user to retry.
 * @returns {Promise<void>}
 */
export const whenDownloadFails = () =>
  new Promise((resolve) =>
    pendingRetries.length > 0 ? resolve() : failureListeners.push(resolve),
  );
