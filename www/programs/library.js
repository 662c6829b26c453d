// The library: algorithms in Python, one in each folder of crate/programs/library. The build finds them.
// CONTRIBUTING.md says what a folder contains.

import { paramsOf } from '../trace/scenario.js';
import folders from '../pkg/library.json' with { type: 'json' };

/**
 * @typedef {object} LibraryAlgorithm
 * @property {string} name of its folder, and in links
 * @property {string} program
 * @property {string[]} sources
 * @property {Record<string, string>} defaults settings that differ from those of any program
 * @property {Record<string, { settings: string, digest: string }>} scenarios
 */

/** How every scenario with a user's program starts. */
export const PROGRAM = 'v=2&alg=program';
/** The scenario of a program that has none of its own. */
export const DEFAULT_SCENARIO = `${PROGRAM}&n=4`;

export const LIBRARY = /** @type {LibraryAlgorithm[]} */ (/** @type {unknown} */ (folders));

/** @param {string} [name] */
export const libraryAlgorithm = (name) => LIBRARY.find((algorithm) => algorithm.name === name);

/**
 * @param {string} scenario
 * @returns {string} the program that it contains or names, or nothing
 */
export const programIn = (scenario) =>
  paramsOf(scenario).py || (libraryAlgorithm(paramsOf(scenario).alg)?.program ?? '');
