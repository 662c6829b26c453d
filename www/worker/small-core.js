// Decides whether the small build of the core is enough for a scenario. That build has the built-in
// algorithms, but no Python, checks, sweeps or questions.

import { unpack } from '../platform/packed-text.js';
import { parseParams } from '../scenario/text.js';

/**
 * If a compressed scenario expands to more than this many bytes, it is sent to the full WebAssembly
 * module without looking at its keys.
 */
const UNPACKED_BYTES_MAX = 1024 * 1024;

/**
 * Detects schedule entries with arguments in parentheses. These are Python expressions, which only
 * the full WebAssembly module can parse. `%` also counts, because a mail filter may have escaped
 * the parenthesis twice.
 */
const PYTHON_ARGUMENTS = /[(%]/;

/**
 * Returns true if the small core can run a scenario. A scenario with an unknown key needs the full
 * core, because only that core can tell whether the key is misspelt or meant for Python programs.
 * @param {{ algorithms: string[], keys: string[] }} small the algorithms and scenario keys that the
 *   small core supports
 * @param {string} text
 * @returns {Promise<boolean>}
 */
export async function fitsSmallCore({ algorithms, keys }, text) {
  const { z, ...params } = parseParams(text);
  const unpacked = z === undefined ? '' : await unpack(z, UNPACKED_BYTES_MAX);
  if (unpacked === null) return false;
  const { alg = algorithms[0], ...rest } = { ...params, ...parseParams(unpacked) };
  const knowsAllKeys =
    algorithms.includes(alg) && Object.keys(rest).every((key) => keys.includes(key));
  return knowsAllKeys && !PYTHON_ARGUMENTS.test(rest.schedule ?? '');
}
