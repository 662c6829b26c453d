// Writes www/pkg/cores.js, which gives the page the URL, size and worker script of each compiled
// core.

import { readFileSync, statSync, writeFileSync } from 'node:fs';

/** @import { Description } from '../pkg/types.js' */

const PKG = new URL('../pkg/', import.meta.url);

/** The base name of the full core's files. */
export const FULL_CORE = 'bivouac_wasm';
/** The base name of the small core's files. */
export const SMALL_CORE = 'bivouac_small';

/** @param {string} name */
const wasmPath = (name) => new URL(`${name}_bg.wasm`, PKG);

/** @param {string} name */
const declaration = (name) => `
import ${name}_url from './${name}_bg.wasm?url';
import ${name}_worker from './${name}.worker.js?raw';
const ${name} = { url: ${name}_url, worker: ${name}_worker, bytes: ${statSync(wasmPath(name)).size} };`;

/**
 * Returns the algorithm names and scenario keys that the small WebAssembly module knows. The page
 * uses them to decide whether a scenario needs the full module.
 */
async function smallVocabulary() {
  const { call, initSync } = await import(new URL(`${SMALL_CORE}.js`, PKG).href);
  initSync({ module: readFileSync(wasmPath(SMALL_CORE)) });
  const { algorithms, params } = /** @type {Description} */ (call({ describe: {} }));
  return {
    algorithms: algorithms.map(({ name }) => name),
    keys: [...new Set(params.map(({ key }) => key))],
  };
}

/**
 * Writes www/pkg/cores.js, with or without the small core.
 * @param {{ hasSmall: boolean }} options
 */
export async function writeCores({ hasSmall }) {
  const small = hasSmall
    ? `{ ...${SMALL_CORE}, ...${JSON.stringify(await smallVocabulary())} }`
    : null;
  const lines = [
    declaration(FULL_CORE),
    hasSmall ? declaration(SMALL_CORE) : '',
    `export const FULL_CORE = ${FULL_CORE};`,
    '/** @type {typeof FULL_CORE & { algorithms: string[], keys: string[] } | null} */',
    `export const SMALL_CORE = ${small};`,
  ];
  writeFileSync(new URL('cores.js', PKG), lines.join('\n'));
}
