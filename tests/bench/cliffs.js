// Pairs of similar scenarios in which a shortcut could stop working, or a list could be searched too
// often. A run of a sweep should not take much longer in the second than in the first.

import { seedsFor, sweep } from './support/command.js';
import { add, race } from './support/rows.js';

/**
 * The scenario, the settings before and after the change, and the highest ratio of times that we aim
 * for.
 * @typedef {[scenario: string, before: string, after: string, goal?: number]} Change
 */

const FOUR_VALUES = 'values=w,x,y,z';
/** @type {Change[]} */
const GENERALS = [
  ['alg=om&t=1', 'n=60', 'n=70', 5],
  ['alg=om&t=2', 'n=60', 'n=70', 5],
  ['alg=om-all&t=1', 'n=60', 'n=70', 5],
  ['alg=om&n=60&t=1', '', FOUR_VALUES, 8],
  ['alg=om&n=30&t=2', '', FOUR_VALUES, 8],
  ['alg=om&n=10&t=3', '', FOUR_VALUES, 8],
  ['alg=om-all&n=7&t=2', '', FOUR_VALUES, 8],
  ['n=10&t=3&m=4', 'alg=om', 'alg=om-all'],
];
/** One strategy for each way in which sweeps compute lies, and the one that withholds messages. */
const STRATEGIES = ['flip', 'equivocate', 'random', 'silent'];

/** The settings for so many blocks, with the network split while the middle half of them is mined. */
const split = (/** @type {number} */ blocks) =>
  `blocks=${blocks}&schedule=isolate-0-1-2-at-${blocks / 4}s,heal-at-${(3 * blocks) / 4}s`;
/** @type {Change[]} */
const OTHERS = [
  ['alg=neighbours&graph=random&p=0.001&rounds=3', 'n=10001', 'n=10000'],
  ['alg=gossip&n=16&gossip=pull', 'payments=100', 'payments=1000', 15],
  ['alg=lottery&n=8&loss=0.1', 'blocks=400', 'blocks=4000', 15],
  ['alg=lottery&n=8&churn=0.1', 'blocks=400', 'blocks=4000', 15],
  ['alg=lottery&n=8', split(400), split(4000), 15],
];
/** A sweep gets so many seeds that it takes about this long, and its start does not count much. */
const SWEEP_MS = 100;

/**
 * Returns how many times as long a run takes with the settings `after` as with those `before`.
 * @param {string} scenario
 * @param {string} before
 * @param {string} after
 */
async function ratioOf(scenario, before, after) {
  const ways = [before, after].map((settings) => {
    const text = settings ? `${scenario}&${settings}` : scenario;
    const seeds = seedsFor(text, SWEEP_MS);
    return () => sweep(text, seeds).ms / seeds;
  });
  const times = await race(...ways);
  return times[1] / times[0];
}

for (const [scenario, before, after, goal] of GENERALS) {
  const ratios = [];
  for (const strategy of STRATEGIES) {
    ratios.push(await ratioOf(`${scenario}&strategy=${strategy}`, before, after));
  }
  add({ table: 'cliffs', scenario, before, after, ratio: Math.max(...ratios), goal });
}
for (const [scenario, before, after, goal] of OTHERS) {
  const ratio = await ratioOf(scenario, before, after);
  add({ table: 'cliffs', scenario, before, after, ratio, goal });
}
