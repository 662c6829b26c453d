// The sentences of the comparison of two runs in English.

import { capital, number, plural } from './format.js';
import { OM } from './glossary.js';

export const comparison = {
  intro: 'Compare this run with a second one. What should be different?',
  presets: {
    rule: 'Another way to count',
    loyal: 'Nobody is faulty',
    order: 'The other order',
    seed: 'Another seed',
    commander: 'The commander is the traitor',
    updates: 'Another order of votes',
  },
  gallery: 'One of the scenarios',
  choose: 'Choose…',
  link: 'A link or a scenario',
  compare: 'Compare',
  running: 'The other run is being computed…',
  tooLarge: 'The other run is too large.',
  /** @param {string} why */
  failed: (why) => `The other run failed: ${why}`,
  other: 'The other run',
  close: 'Close the comparison',
  open: 'Open the other run',
  first: 'First difference',
  same: 'All events are the same in both runs.',
  /** @param {number} m */
  sameCounted: (m) =>
    'Both runs have the same messages and the same decisions. Only the way to ' +
    'count is different. In one run every message counts as a vote. In the other run the ' +
    `generals use OM(${m}). ${OM}`,
  /** @param {number} t */
  at: (t) => `tick ${number(t)}`,
  here: 'This run',
  there: 'The other run',
  over: 'nothing more happens',
  view: 'Can it see a difference?',
  whose: 'Who',
  /** @param {string} who @param {number} count */
  alike: (who, count) =>
    count === 0
      ? `${capital(who)} has received nothing in both runs.`
      : `${capital(who)} received the same ${plural(count, 'message')} in both runs. So it cannot ` +
        'know in which run it is.',
  /** @param {string} who @param {number} count @param {number} all */
  unlike: (who, count, all) =>
    `${capital(who)} received ${plural(all, 'message')}. ${number(count)} ${
      count === 1 ? 'is' : 'are'
    } different in the other run.`,
  holds: 'Value: this run · the other run',
  way: 'Path',
  round: 'Round',
  nothing: 'nothing',
  more: (/** @type {number} */ count) => `and ${plural(count, 'earlier message')}`,
  table: 'What it received in each run',
};
