// How a run that the checker has found relates to the scenario on the page.

import { sameRun } from '../trace/scenario.js';

/** @import { State } from './state.js' */

/**
 * A counterexample has settings that the checker chose. They must not narrow what comes next.
 * @param {State} state
 * @returns {string} the scenario that the reader set up
 */
export const baseScenario = ({ scenario, check: { opened } }) =>
  opened && sameRun(opened.scenario, scenario) ? opened.base : scenario;

/**
 * @param {State} state
 * @returns {boolean} whether the run that was found is on the page, and not one of a comparison
 */
export const showsCounterexample = ({ scenario, comparison, check: { report } }) =>
  !comparison && !!report?.scenario && sameRun(report.scenario, scenario);
