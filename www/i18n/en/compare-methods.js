// The sentences of the comparison of algorithms that decide between two versions, in English.

import { number, perCent, plural } from './format.js';

export const methodsDialog = Object.freeze({
  title: 'Ways to decide',
  intro:
    'After gossip the peers have different versions of some payments. Here you can compare ' +
    'algorithms that decide which version counts. All of them start with the same versions.',
  notHere: 'Open a gossip scenario first. This one has no payments to decide about.',
  runs: 'Runs per algorithm',
  run: 'Compare',
  stop: 'Stop',
  noRuns: (/** @type {number} */ most) => `Choose 1 to ${number(most)} runs per algorithm.`,
  left: (/** @type {number} */ left) => `${plural(left, 'algorithm')} left.`,
  failed: 'The runs failed. ',
  stopped: 'Stopped. ',
  caption: 'Results',
  columns: {
    way: 'Algorithm',
    items: 'Agreement',
    valid: 'Agreement and validity',
    runs: 'Runs with full agreement',
    rounds: 'Rounds',
    messages: 'Messages needed',
  },
  way: /** @type {Record<string, string>} */ ({
    majority: 'Majority of all peers',
    neighbours: 'Majority of neighbours',
    benor: 'Ben-Or’s algorithm',
    om: 'Oral messages (OM)',
    lottery: 'Blockchain',
    program: 'Your own algorithm',
  }),
  open: (/** @type {string} */ way) => `Show a run with: ${way}`,
  ofAll: (/** @type {number} */ count, /** @type {number} */ all) =>
    `${number(count)} of ${number(all)}`,
  interval: (/** @type {{ share: number, low: number, high: number }} */ { share, low, high }) =>
    `${perCent(share)} (${perCent(low)} to ${perCent(high)})`,
  note: 'In brackets: the true share is in this range with 95 % confidence.',
  height: 'blocks',
  number: (/** @type {number} */ value) =>
    value >= 100 ? number(Math.round(value)) : String(Math.round(value * 10) / 10),
  refused: 'not possible',
  sure: /** @type {Record<string, string>} */ ({
    neighbours: 'There is no theorem. The result depends on the connections.',
  }),
});
