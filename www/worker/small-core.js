// Decides whether the small core is enough for a scenario. It has the built-in algorithms, but no
// Python, checks, sweeps or questions.

import { unpack } from '../platform/packed-text.js';
import { paramsOf } from '../trace/scenario.js';

/** A packed text that is longer goes to the whole core. */
const UNPACKED_MAX = 1024 * 1024;

/** The arguments of a schedule entry are Python. A mail filter may have escaped them twice. */
const ARGUMENTS = /[(%]/;

/**
 * Any other key needs the whole core, which can tell whether it is misspelt or meant for programs.
 * @param {{ algorithms: string[], keys: string[] }} small what the small core knows
 * @param {string} text
 * @returns {Promise<boolean>}
 */
export async function fitsSmallCore({ algorithms, keys }, text) {
  const { z, ...plain } = paramsOf(text);
  const unpacked = z === undefined ? '' : await unpack(z, UNPACKED_MAX);
  if (unpacked === null) return false;
  const { alg = algorithms[0], ...rest } = { ...plain, ...paramsOf(unpacked) };
  const isKnown = algorithms.includes(alg) && Object.keys(rest).every((key) => keys.includes(key));
  return isKnown && !ARGUMENTS.test(rest.schedule ?? '');
}
