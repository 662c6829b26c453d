// The sentences of the search for the worst lie in English.

import { plural } from './format.js';

/** @param {number} count */
const lies = (count) => plural(count, 'combination', 'combinations');

export const search = {
  /** @param {number} tried */
  stopped: (tried) => `Stopped after ${lies(tried)}.`,
  failed: 'The search failed. ',
  refused:
    'The page cannot search this run. It must have few generals, and no message may be ' + 'lost.',
};
