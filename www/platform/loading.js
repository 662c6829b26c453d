// Downloads that the user waits for. The element #loading of index.html shows their progress. A
// download that fails waits to be tried again, so its callers need no error handling and keep
// their state.

/** Tests under Node have no document. */
const element = globalThis.document?.getElementById('loading');

/** The host has answered, but not with the file that was requested. The message is its address. */
export class MissingFile extends TypeError {}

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

/**
 * @param {'missing' | 'policy' | 'network'} cause chooses the sentence that explains a failure
 * @param {string} [detail] the name of a file or of a directive
 */
function showCause(cause, detail = '') {
  element?.setAttribute('data-cause', cause);
  element?.querySelector('code')?.replaceChildren(detail);
}

/** If the cache holds an error page in place of a script, not even a reload would replace it. */
function refreshScripts() {
  const suspects = performance.getEntriesByType('resource').filter((entry) => {
    const type = Reflect.get(entry, 'contentType') ?? '';
    return entry.name.endsWith('.js') && !type.includes('javascript');
  });
  const addresses = [...new Set(suspects.map(({ name }) => name))];
  return Promise.allSettled(
    addresses.map(async (address) => (await fetch(address, { cache: 'reload' })).blob()),
  );
}

async function retryAll() {
  if (failed.length === 0) return;
  const retries = failed.splice(0);
  showCause('network');
  await refreshScripts();
  for (const retry of retries) retry();
}

element?.querySelector('button')?.addEventListener('click', retryAll);
globalThis.addEventListener?.('online', retryAll);
// `fetch` reports a request that the host's policy blocks as if the network had failed.
globalThis.addEventListener?.('securitypolicyviolation', (event) => {
  if (event.disposition === 'enforce' && /\.(wasm|js)$/.test(event.blockedURI))
    showCause('policy', event.effectiveDirective);
});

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
    if (cause instanceof MissingFile) showCause('missing', cause.message.split('/').at(-1));
    return new Promise((retry) => failed.push(retry)).then(() => withRetry(load));
  } finally {
    activeCount -= 1;
    showState();
  }
}
