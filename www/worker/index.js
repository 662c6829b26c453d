// Compiles the cores, from files beside the page or from within embed.html, and makes the
// environments in which their workers start.

import { SMALL, WHOLE } from '../pkg/cores.js';
import { addressOfPage, setTimer } from '../platform/browser.js';
import { MissingFile, showProgress, withRetry } from '../platform/loading.js';
import { decompress } from '../platform/packed-text.js';
import { Client } from './client.js';
import { fitsSmallCore } from './small-core.js';
import { EngineError } from './supervised-worker.js';

/** @typedef {typeof WHOLE} Core its address, its size, and the script of its worker */

/**
 * @param {string} packed
 * @returns {Response} what a server would answer
 */
const unpacked = (packed) =>
  new Response(decompress(packed, 'gzip'), { headers: { 'Content-Type': 'application/wasm' } });

/**
 * @param {Response} response
 * @param {number} bytes its length without compression
 * @returns {Promise<number>} how many bytes have arrived
 */
async function followProgress({ body }, bytes) {
  const reader = /** @type {ReadableStream<Uint8Array>} */ (body).getReader();
  let received = 0;
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    received += part.value.length;
    showProgress(received / bytes);
  }
  return received;
}

/**
 * @param {Core} core
 * @param {RequestCache} cache
 * @returns {Promise<WebAssembly.Module>}
 * @throws {TypeError} if the download fails; a `MissingFile` if the host sends something else
 */
async function download({ url, bytes }, cache) {
  const response = await fetch(url, { cache });
  if (!response.ok) throw new MissingFile(url);
  const downloading = followProgress(response.clone(), bytes);
  // Some servers send the file with another type, which compileStreaming refuses.
  const compiling =
    response.headers.get('Content-Type') === 'application/wasm'
      ? WebAssembly.compileStreaming(response)
      : response.arrayBuffer().then(WebAssembly.compile);
  const [received, compiled] = await Promise.allSettled([downloading, compiling]);
  showProgress(null);
  if (received.status === 'rejected') throw new TypeError(`${received.reason}: ${url}`);
  // Many hosts answer a request for a missing file with index.html.
  if (compiled.status === 'rejected' && received.value !== bytes) throw new MissingFile(url);
  return compiling;
}

/** The shortest module. Only a policy or a setting of the browser can keep it from compiling. */
const EMPTY_MODULE = new Uint8Array([0, 0x61, 0x73, 0x6d, 1, 0, 0, 0]);

/**
 * @param {Core} core
 * @returns {Promise<WebAssembly.Module>}
 * @throws {TypeError | EngineError} if the download fails, or WebAssembly is forbidden
 */
async function compile(core) {
  // embed.html holds the core, gzipped and as base64.
  const packed = Array.from(document.querySelectorAll('script.core'), (part) => part.textContent);
  try {
    if (packed.length > 0) return await WebAssembly.compileStreaming(unpacked(packed.join('')));
    return await download(core, 'default');
  } catch (cause) {
    await WebAssembly.compile(EMPTY_MODULE).catch((refusal) => {
      throw new EngineError({ code: 'NO_WASM', message: String(refusal) });
    });
    // The wrong answer may have come from the browser's cache.
    if (cause instanceof MissingFile) return download(core, 'reload');
    throw cause;
  }
}

/**
 * @param {Core} core
 * @param {(url: string) => string} trust makes the address of a script acceptable to the policy
 */
function environmentOf(core, trust) {
  // Only a worker from a Blob also works in a sandbox and from a file, in every browser.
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
    spawn: () => new Worker(trust(url)),
    loadCore: () => withRetry(load),
    /** Downloads the core before it is needed. The user sees neither progress nor failure. */
    prefetch: () => void load(),
    setTimer,
  };
}

/** @typedef {ReturnType<typeof startEngine>} Engine */

/** The first worker starts at once, so that it is ready when the page has loaded. */
export function startEngine() {
  // With Trusted Types, the address of a script must come from a policy.
  const plain = { createScriptURL: (/** @type {string} */ url) => url };
  const policy = Reflect.get(window, 'trustedTypes')?.createPolicy('bivouac', plain) ?? plain;
  const trust = (/** @type {string} */ url) => policy.createScriptURL(url);
  const whole = environmentOf(WHOLE, trust);
  const small = SMALL && { ...environmentOf(SMALL, trust), fits: fitsSmallCore.bind(null, SMALL) };
  const client = new Client(whole, small);
  const { hash, searchParams } = new URL(addressOfPage());
  // Otherwise the page must first find the scenario, which says what core it needs.
  const isKnown = hash.startsWith('#v=') || (hash === '' && !searchParams.has('s'));
  if (isKnown || !small) client.prepare(hash.slice(1));
  return { client, whole, small };
}
