// Prevents that the reader changes the seed, if the parameter `seedlock` is on.

import { paramOf, withParams } from '../trace/scenario.js';

/** @import { Action, State } from '../store/state.js' */

/** @typedef {(state: State, action: Action) => State} Reduce */

/** @param {Reduce} reduce
 * @returns {Reduce} gives a scenario that the reader edits the seed of the run shown */
export const withSeedLocked = (reduce) => (state, action) => {
  if (action.type !== 'draft' || !state.scenario) return reduce(state, action);
  const text = withParams(action.text, { seed: paramOf(state.scenario, 'seed') });
  return reduce(state, { ...action, text });
};
