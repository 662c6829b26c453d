// Provides the selectors for counterexamples, which are violating runs that the checker has found.

import { isSameRunScenario } from '../scenario/text.js';

/** @import { State } from './state.js' */
/** @import { CheckReport, Counterexample } from '../pkg/types.js' */

/** @typedef {CheckReport | Counterexample} Explanation */

/**
 * Returns the scenario that the user set up. While a counterexample is displayed, this is the
 * scenario from before the check, so that the checker's choices do not carry over into the next
 * edit or check.
 * @param {State} state
 * @returns {string}
 */
export const scenarioBeforeCheck = (
  { scenario: shownScenario, check: { opened } },
  scenario = shownScenario,
) => (opened && isSameRunScenario(opened.scenario, scenario) ? opened.base : scenario);

/**
 * Returns the explanation of the displayed run, if the checker has found that run, either here or on
 * the page that made the link.
 * @param {State} state
 * @returns {Explanation | null} always null while two runs are compared
 */
export function shownCounterexample({ scenario, comparison, check }) {
  const isShown = (/** @type {Explanation | null} */ found) =>
    found?.scenario && isSameRunScenario(found.scenario, scenario);
  return (!comparison && [check.report, check.linked].find(isShown)) || null;
}

/**
 * Whether the user is looking at the violating run of the last check on this page.
 * @param {State} state
 */
export const showsCounterexample = (state) =>
  state.check.report !== null && shownCounterexample(state) === state.check.report;
