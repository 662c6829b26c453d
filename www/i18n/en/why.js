// The sentences of "Why did General 3 decide that?" in English. {a} and {r} are values in their
// colours.

import { number, plural } from './format.js';

export const why = {
  title: 'Why?',
  /** @param {string} who @param {string} value as it is marked in a sentence */
  decides: (who, value) => `Why does ${who} decide ${value}?`,
  /** @param {string} who @param {string} value */
  holds: (who, value) => `Why does ${who} hold ${value}?`,
  short: 'Why?',
  leave: 'Show all messages again',
  escape: 'Esc',
  /** @param {number} past @param {number} all */
  past: (past, all) =>
    past === 0
      ? 'No message led to this decision.'
      : `${number(past)} of ${plural(all, 'message')} led to this decision. Every view highlights ` +
        'them.',
  turns: 'Which messages matter?',
  /** @param {number} count @param {boolean} over the run has come to the decision */
  pivots: (count, over) => {
    const what = over ? 'the decision' : 'the result so far';
    return count === 0
      ? `A change of one message would not change ${what}.`
      : `${plural(count, 'message')}: a change of any one of them would change ${what}.`;
  },
  /** @param {string[]} way from the commander to the one who decides @param {string} value */
  report: (way, value) => `${way.join(' › ')}: ${value}`,
  more: (/** @type {number} */ count) =>
    `and ${number(count)} more, with a frame in “Who told ` + 'whom”',
};
