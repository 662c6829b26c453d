// The scenarios that come with the programs of the library.

/**
 * @param {import('../../../www/programs/library.js').LibraryAlgorithm} algorithm
 * @param {string} [key] of a scenario; else the first one
 */
export const scenarioOf = ({ name, scenarios }, key = Object.keys(scenarios)[0]) =>
  `v=2&alg=${name}&${scenarios[key].settings}`;
