// The library: algorithms in Python, one in each folder beside this file. The build finds them.
// CONTRIBUTING.md says what a folder contains.

import { paramOf, withParams } from '../trace/scenario.js';
import folders from '../pkg/library.json' with { type: 'json' };

/**
 * @typedef {object} Texts
 * @property {string} title
 * @property {string} summary
 * @property {string[]} guarantees
 * @property {string[]} assumptions
 * @property {Record<string, { title: string, text: string }>} cards of the gallery, by scenario
 */
/**
 * @typedef {object} LibraryAlgorithm
 * @property {string} name of its folder, and in links
 * @property {string} program
 * @property {string[]} sources
 * @property {Record<string, string>} [defaults] of settings, which a canonical text leaves out
 * @property {Record<string, { settings: string, digest: string }>} scenarios
 * @property {Record<string, Texts>} texts by language
 */

export const LIBRARY = /** @type {LibraryAlgorithm[]} */ (/** @type {unknown} */ (folders));

/** @param {string | null} name */
export const libraryAlgorithm = (name) => LIBRARY.find((algorithm) => algorithm.name === name);

/** @param {LibraryAlgorithm} algorithm @param {string} [key] of a scenario; else the first one */
export const scenarioOf = ({ name, scenarios }, key = Object.keys(scenarios)[0]) =>
  `v=1&alg=${name}&${scenarios[key].settings}`;

/** @param {string} scenario @returns {string} the program that it contains or names, or nothing */
export const programIn = (scenario) =>
  decodeURIComponent(paramOf(scenario, 'py') ?? '') ||
  (libraryAlgorithm(paramOf(scenario, 'alg'))?.program ?? '');

/** @param {string} scenario @param {string} key
 * @returns {string | null} the value in the text, or else the default in the algorithm's folder */
export const settingOf = (scenario, key) =>
  paramOf(scenario, key) ?? libraryAlgorithm(paramOf(scenario, 'alg'))?.defaults?.[key] ?? null;

/** The scenarios that have a card in the gallery. */
export const CARDS = LIBRARY.flatMap((algorithm) =>
  Object.entries(algorithm.texts.en.cards).map(([key, { title }]) => ({
    name: `${algorithm.name}-${key}`,
    scenario: withParams(scenarioOf(algorithm, key), { title }),
    digest: algorithm.scenarios[key].digest,
    textsIn: (/** @type {string} */ language) => algorithm.texts[language].cards[key],
  })),
);

/** @param {string} language @returns {Record<string, Texts>} by algorithm */
export const libraryTexts = (language) =>
  Object.fromEntries(LIBRARY.map(({ name, texts }) => [name, texts[language]]));

/** @param {string} language @returns {Record<string, string>} what to look for, by card */
export const cardTexts = (language) =>
  Object.fromEntries(CARDS.map(({ name, textsIn }) => [name, textsIn(language).text]));
