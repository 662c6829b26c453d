// Provides the selectors for counterexamples, which are violating runs that the checker has found.

import { isSameRunScenario } from '../trace/scenario.js';

/** @import { State } from './state.js' */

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
 * Checks whether the user is looking at the violating run that the checker found.
 * @param {State} state
 * @returns {boolean} always false while two runs are compared
 */
export const showsCounterexample = ({ scenario, comparison, check: { report } }) =>
  !comparison && !!report?.scenario && isSameRunScenario(report.scenario, scenario);
