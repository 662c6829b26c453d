// What many runs of a scenario share. Single lies and interventions were made for one run.

import { paramOf, withParams } from './params.js';

/** The strategy of faulty nodes that only tell the lies in a list. Without the list they are
 * honest. */
export const LISTED = 'scripted';

/** @param {string} scenario @returns {Record<string, string | null>} the changes that remove the
 * list of lies. The faulty nodes behave as usual again. */
export const withoutList = (scenario) => ({
  say: null,
  ...(paramOf(scenario, 'adv') === LISTED ? { adv: null } : {}),
});

/** @param {string} scenario @returns {Record<string, string | null>} the changes that remove what
 * was made for one run */
export const ofOneRun = (scenario) => ({ do: null, ...withoutList(scenario) });

/** @param {string} scenario @returns {string} */
export const forManyRuns = (scenario) => withParams(scenario, ofOneRun(scenario));
