// Gives access to the library of algorithms written in Python. The build collects them from
// crate/programs/library, which has one folder per algorithm. CONTRIBUTING.md says what a folder
// contains.

import { parseParams } from '../scenario/text.js';
import folders from '../pkg/library.json' with { type: 'json' };

/**
 * @typedef {object} LibraryAlgorithm
 * @property {string} name the name of its folder, which is also its name in scenarios
 * @property {string} program
 * @property {string[]} sources
 * @property {Record<string, string>} defaults the settings whose defaults differ from those of a
 *   user's program
 * @property {number} [nodes_per_fault] k, if the algorithm needs k · f + 1 nodes, and `f` should
 *   follow the number of nodes
 * @property {Record<string, { settings: string, digest: string }>} scenarios
 */

/** All algorithms of the library, as the build collected them. */
export const LIBRARY = /** @type {LibraryAlgorithm[]} */ (/** @type {unknown} */ (folders));

/**
 * Finds a library algorithm by name.
 * @param {string} [name]
 */
export const libraryAlgorithm = (name) => LIBRARY.find((algorithm) => algorithm.name === name);

/**
 * Returns the Python program that a scenario runs.
 * @param {string} scenario
 * @returns {string} the Python source that the scenario contains, or that of its library algorithm;
 *   otherwise empty
 */
export const programIn = (scenario) =>
  parseParams(scenario).py || (libraryAlgorithm(parseParams(scenario).alg)?.program ?? '');
