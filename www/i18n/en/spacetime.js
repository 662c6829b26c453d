// The sentences of the space-time view in English.

import { number, plural } from './format.js';

export const spacetime = {
  title: 'Space-time: one line for each node, one arrow for each message, time from top to bottom',
  by: 'Show time in',
  ways: { events: 'events', rounds: 'rounds', time: 'ticks' },
  closer: 'Zoom in',
  further: 'Zoom out',
  whole: 'The whole run',
  keys: 'Up and down go from message to message. Plus and minus change the size.',
  /** @param {number} seen @param {number} all */
  each: (seen, all) => `${number(seen)} of ${plural(all, 'message')} shown`,
  /** @param {number} seen */
  dense: (seen) =>
    `About ${plural(seen, 'message')}. Bars show how many messages each node ` +
    'receives, red shows lies. Zoom in to see arrows.',
  /** @param {number} seen */
  lanes: (seen) =>
    `About ${plural(seen, 'message')}, too many nodes for single lines. Bars show ` +
    'how many messages are received.',
  failures: /** @type {Record<string, string>} */ ({
    lost: 'lost',
    cut: 'too late',
    refused: 'ignored',
    missed: 'missed, its receiver is offline',
    rejected: 'not valid',
  }),
  /** @param {string} held @param {string} value */
  lie: (held, value) => `should say ${held}, says ${value}`,
  /** @param {number} t */
  now: (t) => `tick ${number(t)}`,
};
