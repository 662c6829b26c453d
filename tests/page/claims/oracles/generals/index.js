// The oracles for OM(m), and its random scenarios.

import { randomFaults } from '../../faults.js';
import { strategiesOf } from '../../strategies.js';
import { oracles as details } from './details.js';
import { oracles as follow } from './follow.js';
import { oracles as graph } from './graph.js';
import { oracles as lockstep } from './lockstep.js';
import { oracles as stage } from './stage.js';
import { oracles as story } from './story.js';

/** @import { Pick } from '../../../support/random.js' */

export const oracles = [...story, ...details, ...stage, ...follow, ...graph, ...lockstep];

const STRATEGIES = strategiesOf('om');

/**
 * For each number of generals, the values of m to draw from. A value is repeated to make it more
 * likely. No run has more than about 4,000 messages.
 */
const DEPTHS = {
  2: [0, 0],
  3: [0, 1, 1, 1, 1, 1],
  4: [0, 1, 1, 1, 1, 1, 1, 2, 2, 2, 2, 2],
  5: [0, 1, 1, 1, 2, 2, 2, 3],
  6: [0, 1, 2, 2, 3, 4],
  7: [1, 1, 2, 2, 2, 3, 4],
  8: [2],
  9: [1],
  10: [1, 2, 3],
  13: [1, 2],
  14: [1],
  20: [0],
  44: [1],
};
const ARMIES = Object.entries(DEPTHS).flatMap(([n, depths]) =>
  depths.map((m) => ({ n: Number(n), m })),
);

/** Names for the values: letters, numbers, wide words, and letters that the page uses as codes. */
const VALUE_NAMES = [
  ['x', 'y', 'z'],
  ['1', '2', '3', '4'],
  ['WWW', 'mmm'],
  ['n', 'b', 't', 'Ok', '10', 'u', '0', 'sea'],
];

/**
 * Keys that name the values, and perhaps make the default unknown.
 * @param {Pick} pick
 */
export function randomValues(pick) {
  const names = pick(...VALUE_NAMES);
  return { names, keys: `&values=${names}${pick('', '&default=unknown')}` };
}

/**
 * Keys that choose the traitors among `n` generals.
 * @type {(pick: Pick, n: number) => string}
 */
export function randomTraitors(pick, n) {
  const t = Math.min(n, pick(1, 1, 1, 2, 2, 3));
  return pick('', `&t=${t}`, `&t=${t}`, `&t=${t}&faulty=random`, '&faulty=0', `&faulty=0,${n - 1}`);
}

/**
 * A schedule that delays the messages between two of `n` generals, perhaps beyond their round.
 * @type {(pick: Pick, n: number) => string}
 */
export const randomDelay = (pick, n) =>
  `&schedule=delay-${pick(0, 0, n - 1)}-to-${n > 2 ? pick(1, n - 2) : 1}-by-${pick(5, 12, 40)}ms`;

/**
 * A random scenario with a commander.
 * @param {Pick} pick
 * @param {typeof ARMIES} armies
 * @param {string[]} values as a schedule has them
 * @param {() => string} randomRules draws the keys for the values, the order and the rule
 */
function randomCommand(pick, armies, values, randomRules) {
  const { n, m } = pick(...armies);
  const traitors = randomTraitors(pick, n);
  const messengers = pick('own', 'own', 'each', 'lockstep', 'lockstep', 'lockstep');
  const ms = messengers !== 'own' ? 11 * (m + 1) : 10 * n * (1 + m * (n - 2) ** (m - 1));
  /** @type {(from: number, to: number) => string} */
  const injection = (from, to) =>
    `inject-${from}-to-${to}-via-0${from === 0 ? '' : `-${from}`}-says-${pick(...values)}`;
  // In lockstep, only orders are injected, because they cannot arrive before their round.
  const faults = randomFaults(pick, { n, ms, values, injection });
  const late = randomDelay(pick, n);
  return (
    `v=2&alg=om&n=${n}&m=${m}${traitors}&strategy=${pick(...STRATEGIES)}&messengers=${messengers}` +
    randomRules() +
    pick('', '', '', '&jitter=0', '&jitter=0.9') +
    (messengers === 'lockstep' ? pick(faults, faults, faults, faults, late) : faults)
  );
}

/** @param {Pick} pick */
export const randomScenario = (pick) =>
  randomCommand(
    pick,
    ARMIES,
    ['a', 'r'],
    () =>
      pick('', '', '&order=retreat', '&order=random') +
      pick('', '', '', '&rule=flat', '&rule=flat&tie=first'),
  );

/**
 * A scenario with named values. The largest runs are left out, because they are slow to check.
 * @param {Pick} pick
 */
export function randomNamedScenario(pick) {
  const { names, keys } = randomValues(pick);
  const armies = ARMIES.filter(({ n, m }) => n ** (m + 1) < 1500);
  const orders = ['', '&order=random', `&order=${names.at(-1)}`];
  return randomCommand(pick, armies, [...names, 'r'], () => keys + pick(...orders));
}
