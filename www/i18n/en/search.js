// The sentences of the search for the worst lie in English.

import { plural } from './format.js';

/** @param {number} count */
const generals = (count) => plural(count, 'loyal general');
/** @param {number} count */
const lies = (count) => plural(count, 'combination', 'combinations');

export const search = {
  title: 'The worst lies',
  intro: 'The page can search for lies of these traitors that break agreement or validity.',
  /** What lies can be searched for. */
  goals: {
    most: 'Find the worst lies',
    agreement: 'Fewest lies against agreement',
    validity: 'Fewest lies against validity',
  },
  further: 'Search longer',
  stop: 'Stop',
  open: 'Show this run',
  /** @param {number} tried @param {number} harm */
  progress: (tried, harm) =>
    `${lies(tried)} of lies tried. ${
      harm === 0
        ? 'None does any harm so far.'
        : `The worst one makes ${generals(harm)} decide wrongly.`
    }`,
  opened: 'This is the run shown.',
  /** @param {number} tried */
  stopped: (tried) => `Stopped after ${lies(tried)}.`,
  failed: 'The search failed. ',
  refused:
    'The page cannot search this run. It must have few generals, and no message may be ' + 'lost.',
};
