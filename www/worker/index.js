// Loads and compiles the WebAssembly cores, and prepares their workers. The site downloads the
// cores as separate files, whereas embed.html has its core built in.
//
// Workers start from a Blob and share no memory, so the page works in sandboxed frames, from local
// files, and on any static host.

import { SMALL_CORE, FULL_CORE } from '../pkg/cores.js';
import { pageAddress, setTimer } from '../platform/browser.js';
import { readLink } from '../platform/link.js';
import { MissingFileError, overNetwork, showProgress, withRetry } from '../platform/loading.js';
import { decompress } from '../platform/packed-text.js';
import { Client } from './client.js';
import { fitsSmallCore } from './small-core.js';
import { EngineError } from './supervised-worker.js';

/** @import { DownloadError } from '../platform/loading.js' */

/**
 * @typedef {typeof FULL_CORE} Core a build of the core: its URL, its size in bytes, and the script
 *   of its worker
 */

/**
 * Wraps the gzipped, base64-encoded core of embed.html in a Response, as if it had been fetched.
 * @param {string} base64
 * @returns {Response}
 */
const embeddedCoreResponse = (base64) =>
  new Response(decompress(base64, 'gzip'), { headers: { 'Content-Type': 'application/wasm' } });

/**
 * Reads a response to its end while showing the download progress.
 * @param {Response} response
 * @param {number} bytes the expected uncompressed length
 * @returns {Promise<number>} how many bytes have arrived
 */
async function readWithProgress({ body }, bytes) {
  const reader = /** @type {ReadableStream<Uint8Array>} */ (body).getReader();
  let received = 0;
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    received += part.value.length;
    showProgress(received / bytes);
  }
  return received;
}

/**
 * Downloads and compiles a core, showing the progress.
 * @param {Core} core
 * @param {RequestCache} cache
 * @returns {Promise<WebAssembly.Module>}
 * @throws {DownloadError} if the download fails; a `MissingFileError` if the host sends something else
 */
async function downloadAndCompile({ url, bytes }, cache) {
  const response = await overNetwork(fetch(url, { cache }));
  if (!response.ok) throw new MissingFileError(url);
  const downloading = overNetwork(readWithProgress(response.clone(), bytes));
  // Some servers send a wrong content type, which `compileStreaming` rejects.
  const compiling =
    response.headers.get('Content-Type') === 'application/wasm'
      ? WebAssembly.compileStreaming(response)
      : response.arrayBuffer().then(WebAssembly.compile);
  const [received, compilation] = await Promise.allSettled([downloading, compiling]);
  showProgress(null);
  if (received.status === 'rejected') throw received.reason;
  // Many hosts answer a request for a missing file with index.html.
  if (compilation.status === 'rejected' && received.value !== bytes)
    throw new MissingFileError(url);
  return compiling;
}

/**
 * The smallest valid WebAssembly module. If even this fails to compile, the browser or its security
 * policy forbids WebAssembly.
 */
const EMPTY_MODULE = new Uint8Array([0, 0x61, 0x73, 0x6d, 1, 0, 0, 0]);

/**
 * Compiles a core: the one embedded in embed.html, or else a downloaded one.
 * @param {Core} core
 * @returns {Promise<WebAssembly.Module>}
 * @throws {DownloadError | EngineError} if the download fails, or WebAssembly is forbidden
 */
async function compile(core) {
  // embed.html holds the core, gzipped and as base64.
  const base64 = Array.from(document.querySelectorAll('script.core'), (part) => part.textContent);
  try {
    if (base64.length > 0)
      return await WebAssembly.compileStreaming(embeddedCoreResponse(base64.join('')));
    return await downloadAndCompile(core, 'default');
  } catch (cause) {
    await WebAssembly.compile(EMPTY_MODULE).catch((refusal) => {
      throw new EngineError({ code: 'NO_WASM', message: String(refusal) });
    });
    // The bad response may have come from the browser's cache, so retry once without the cache.
    if (cause instanceof MissingFileError) return downloadAndCompile(core, 'reload');
    throw cause;
  }
}

/**
 * @param {Core} core
 * @param {(url: string) => string} toTrustedUrl converts a script URL for the Trusted Types policy
 */
function createEnvironment(core, toTrustedUrl) {
  // Start workers from a Blob URL, which also works in sandboxed frames and from local files.
  const url = URL.createObjectURL(new Blob([core.worker], { type: 'text/javascript' }));
  /** @type {Promise<WebAssembly.Module> | null} */
  let module = null;

  /** Compiles the core once for all workers. After a failure, the next call tries again. */
  function load() {
    if (!module) {
      module = compile(core);
      module.catch(() => (module = null));
    }
    return module;
  }

  return {
    spawn: () => new Worker(toTrustedUrl(url)),
    loadCore: () => withRetry(load),
    /** Downloads the core before it is needed. The user sees neither progress nor failure. */
    prefetch: () => void load(),
    setTimer,
  };
}

/** @typedef {ReturnType<typeof startEngine>} Engine */

/**
 * Creates the client for the core. If it is already clear which build of the core is needed, the
 * worker is started right away, so that it is ready when the page has loaded.
 */
export function startEngine() {
  // With Trusted Types, the address of a script must come from a policy.
  const passThroughPolicy = { createScriptURL: (/** @type {string} */ url) => url };
  const policy =
    Reflect.get(window, 'trustedTypes')?.createPolicy('bivouac', passThroughPolicy) ??
    passThroughPolicy;
  const toTrustedUrl = (/** @type {string} */ url) => policy.createScriptURL(url);
  const fullCore = createEnvironment(FULL_CORE, toTrustedUrl);
  const smallCore = SMALL_CORE && {
    ...createEnvironment(SMALL_CORE, toTrustedUrl),
    fits: fitsSmallCore.bind(null, SMALL_CORE),
  };
  const client = new Client(fullCore, smallCore);
  const { text } = readLink(pageAddress());
  // Start a worker now only if the URL shows whether the small or the full WebAssembly module is
  // needed. Otherwise the page must first find the scenario, for example in a lesson.
  const isCoreKnown = text === '' || text.startsWith('v=');
  if (isCoreKnown || !smallCore) client.prepare(text);
  return { client, fullCore, smallCore };
}
