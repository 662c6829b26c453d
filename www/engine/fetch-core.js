// The compiled core and interpreter: from files beside the page, or from within embed.html.

import wasmUrl from '../pkg/bivouac_wasm_bg.wasm?url';
import interpreterUrl from '../pkg/interpreter.wasm?url&no-inline';

/** @param {Document} page
 * @returns {HTMLElement | null} in embed.html, the element that holds the core, gzipped and as
 *   base64 */
export const containedCore = (page) => page.getElementById('core');

/** @param {string} packed @returns {Response} what a server would answer */
function unpacked(packed) {
  const letters = atob(packed);
  const bytes = new Uint8Array(letters.length);
  for (let i = 0; i < bytes.length; i += 1) bytes[i] = letters.charCodeAt(i);
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  return new Response(stream, { headers: { 'Content-Type': 'application/wasm' } });
}

const URLS = { core: wasmUrl, interpreter: interpreterUrl };

/** Each is compiled once. @type {Map<string, Promise<WebAssembly.Module>>} */
const modules = new Map();

/** @param {Document} page @param {keyof typeof URLS} name */
function load(page, name) {
  let module = modules.get(name);
  if (!module) {
    const packed = page.getElementById(name)?.textContent;
    module = compile(() => (packed ? Promise.resolve(unpacked(packed)) : download(URLS[name])));
    modules.set(name, module);
    // Without a network, the next request tries again.
    module.catch(() => modules.delete(name));
  }
  return module;
}

/** @param {Document} page @param {boolean} runsPrograms
 * @returns {Promise<WebAssembly.Module[]>} the core, and the interpreter if `runsPrograms` */
export const loadCore = (page, runsPrograms) =>
  Promise.all([load(page, 'core'), ...(runsPrograms ? [load(page, 'interpreter')] : [])]);

/** @param {string} url */
async function download(url) {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${response.status} ${response.statusText}: ${url}`);
  return response;
}

/** @param {() => Promise<Response>} get @returns {Promise<WebAssembly.Module>} */
async function compile(get) {
  try {
    return await WebAssembly.compileStreaming(get());
  } catch {
    // Some servers send the file with another type, which compileStreaming refuses.
    return WebAssembly.compile(await (await get()).arrayBuffer());
  }
}
