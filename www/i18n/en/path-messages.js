// The sentences about runs that are too large to send, in English.

import { number, plural } from './format.js';

export const pathMessages = {
  /** @param {number} paths @param {string} messages */
  settled: (paths, messages) =>
    `No message was sent. Only ${plural(paths, 'path')} of ${number(
      messages,
    )} can change what the loyal generals decide (Lemma 1). ` +
    'So the page can compute the result.',
  general: 'General',
  decides: 'Decides',
  traitor: 'traitor',
  title: 'Messages',
  intro: 'You can still look at every message. The page computes it when you open it.',
  begin: 'Show the commander’s messages',
  trail: 'Path',
  /** @param {string} name @param {string} heard */
  teller: (name, heard) => `${name} heard ${heard} and says:`,
  /** @param {string} name */
  tellerInTheDark: (name) => `${name} heard nothing on this path and says:`,
  to: 'To',
  says: 'Says',
  silence: 'nothing',
  lie: 'a lie',
  /** @param {string} name */
  on: (name) => `What ${name} passes on`,
  /** @param {string} first @param {number} count @param {string} messages @param {number} round */
  place: (first, count, messages, round) =>
    `Messages ${number(first)} to ${number(
      BigInt(first) + BigInt(count - 1),
    )} of ${number(messages)} in round ${round}.`,
};
