// Starts the core: compiles it, from a file beside the page or from within embed.html, and gives it
// to a first worker. More workers can start in the same environment.

import wasmUrl from '../pkg/bivouac_wasm_bg.wasm?url';
import source from '../pkg/worker.iife.js?raw';
import { Client } from './client.js';

/** @import { WorkerEnvironment } from './supervised-worker.js' */

/**
 * @param {string} packed
 * @returns {Response} what a server would answer
 */
function unpacked(packed) {
  const letters = atob(packed);
  const bytes = new Uint8Array(letters.length);
  for (let i = 0; i < bytes.length; i += 1) bytes[i] = letters.charCodeAt(i);
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  return new Response(stream, { headers: { 'Content-Type': 'application/wasm' } });
}

/** @type {Promise<WebAssembly.Module> | null} */
let core = null;

/**
 * Compiles the core, once for all workers.
 * @param {Document} page
 */
function loadCore(page) {
  if (!core) {
    // embed.html holds the core, gzipped and as base64.
    const packed = page.getElementById('core')?.textContent;
    core = compile(async () => (packed ? unpacked(packed) : download(wasmUrl)));
    // Without a network, the next request tries again.
    core.catch(() => {
      core = null;
    });
  }
  return core;
}

/** @param {string} url */
async function download(url) {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${response.status} ${response.statusText}: ${url}`);
  return response;
}

/**
 * @param {() => Promise<Response>} get
 * @returns {Promise<WebAssembly.Module>}
 */
async function compile(get) {
  try {
    return await WebAssembly.compileStreaming(get());
  } catch {
    // Some servers send the file with another type, which compileStreaming refuses.
    return WebAssembly.compile(await (await get()).arrayBuffer());
  }
}

/** @typedef {ReturnType<typeof startEngine>} Engine */

/**
 * The first worker starts at once, so that it is ready when the page has loaded.
 * @param {Window & typeof globalThis} scope
 */
export function startEngine(scope) {
  // With Trusted Types, the address of a script must come from a policy.
  const plain = { createScriptURL: (/** @type {string} */ url) => url };
  const policy = Reflect.get(scope, 'trustedTypes')?.createPolicy('bivouac', plain) ?? plain;
  // Only a worker from a Blob also works in a sandbox and from a file, in every browser.
  const url = URL.createObjectURL(new Blob([source], { type: 'text/javascript' }));
  /** @type {WorkerEnvironment} */
  const environment = {
    spawn: () => new scope.Worker(policy.createScriptURL(url)),
    loadCore: () => loadCore(scope.document),
    setTimer: (task, ms) => scope.setTimeout(task, ms),
  };
  const client = new Client(environment);
  // The first run reports a failure.
  client.describe().catch(() => {});
  return { client, environment };
}
