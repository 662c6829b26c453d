// Random lotteries: each strategy, draw, kind of gossip and network, with few or many miners.

import { randomFaults } from '../../faults.js';
import { strategiesOf } from '../../strategies.js';

/** @import { Pick } from '../../../support/random.js' */

const STRATEGIES = [...strategiesOf('lottery'), 'private', 'private'];
const GRAPHS = [
  'complete',
  'ring',
  'star',
  'grid',
  'torus',
  'random',
  'regular',
  'small_world',
  'scale_free',
];
const SERVICES = ['push&ttl=1', 'pull', 'ranged', 'push_pull&ttl=1', 'direct', 'uniform_push'];

/**
 * @param {Pick} pick
 * @param {number} n
 * @param {number} t
 */
function randomDraw(pick, n, t) {
  const weights = Array.from({ length: n }, (_, id) => pick(1, 2, 5, id > 0 ? 0 : 1));
  const share = t > 0 && t < n ? `&power=${pick(0.3, 0.45, 0.5, 0.7)}` : '';
  const power = pick('', share, share, n > 1 ? `&power=${weights.join()}` : '');
  const slots = `&draw=slots&winners=${Math.min(n, pick(1, 1, 2, 3))}`;
  return pick(power, power, power, power + slots, '&draw=normal');
}

/**
 * @param {Pick} pick
 * @param {number} n
 */
function randomNetwork(pick, n) {
  if (n > 25) return `&graph=regular&delay=${pick(10, 60)}ms`;
  if (n > 8)
    return pick(
      ...GRAPHS.map((graph) => `&graph=${graph}&delay=${pick(10, 30, 80)}ms`),
      `&graph=grid&delay=10ms&gossip=${pick(...SERVICES)}`,
      '&network=p2psimpy',
    );
  const delay = `&delay=${pick(5, 10, 30, 80, 200)}ms`;
  if (n > 5) return delay + pick('', '&graph=ring', '&graph=regular');
  const service = `&gossip=${pick(...SERVICES)}`;
  return pick(
    delay,
    delay,
    delay,
    `${delay}&graph=random`,
    delay + service,
    pick('&network=p2psimpy', '&network=p2psimpy&graph=complete'),
  );
}

/**
 * Chosen wins and publications, often at the same moment as each other or as a fault.
 * @param {Pick} pick
 * @param {number} n
 * @param {number} ms about how long the run takes
 * @param {number} length
 */
const randomMoves = (pick, n, ms, length) =>
  Array.from({ length }, () => {
    const node = pick(0, n - 1, n - 1, pick(...Array(n).keys()));
    const at = Math.round(ms * pick(0, 0.05, 0.15, 0.25, 0.4, 0.6, 0.8));
    return `${pick('win', 'win', 'publish')}-${node}-at-${at}ms`;
  });

/**
 * Adds moves to a scenario, before or after the entries of its schedule.
 * @param {Pick} pick
 * @param {string} scenario
 * @param {string[]} moves
 */
function withMoves(pick, scenario, moves) {
  if (moves.length === 0) return scenario;
  if (!scenario.includes('schedule')) return `${scenario}&schedule=${moves}`;
  return scenario.replace(/(?<=schedule=)[^&]*/, pick(`$&,${moves}`, `${moves},$&`));
}

/**
 * @param {Pick} pick
 * @param {string} strategy
 * @param {number} confirmations
 */
const randomHeadStart = (pick, strategy, confirmations) =>
  strategy === 'private'
    ? `&head_start=${pick(0, 1, 1, Math.min(2, confirmations), confirmations)}`
    : '';

/**
 * A run in which the user chooses all winners, some of them at the same time.
 * @param {Pick} pick
 */
function randomManualScenario(pick) {
  const n = pick(2, 3, 4, 4, 5, 8, pick(1, 10));
  const strategy = pick(...STRATEGIES);
  const confirmations = pick(1, 2, 3);
  const client = strategy === 'private' ? 'honest' : pick('none', 'honest', 'conflicting');
  const ms = 400;
  const scenario = [
    `v=2&alg=lottery&n=${n}&draw=manual&strategy=${strategy}&t=${Math.min(n, pick(0, 1, 1, 2))}`,
    `&confirmations=${confirmations}&client=${client}`,
    randomHeadStart(pick, strategy, confirmations),
    pick('', '', '&delay=60ms', '&gossip=direct', n > 2 ? '&graph=ring' : ''),
    pick('', randomFaults(pick, { n, ms, values: ['a', 'b'] }).replace(/&churn=[^&]*/, '')),
  ].join('');
  return withMoves(pick, scenario, randomMoves(pick, n, ms, pick(0, 2, 5, 9, 16)));
}

/** @param {Pick} pick */
function randomDrawnScenario(pick) {
  const n = pick(2, 3, 3, 4, 4, 4, 5, 5, 8, 9, 12, pick(10, 16, 25), pick(1, 1, 6, 42));
  const t = Math.min(n, pick(0, 1, 1, 1, 2, pick(1, 2, n)));
  const strategy = pick(...STRATEGIES);
  const blocks = n > 12 ? 3 : pick(2, 4, 6, 10, n > 5 ? 12 : 25);
  const blockTime = pick(50, 100, 100, 300);
  const client = strategy === 'private' ? 'honest' : pick('none', 'honest', 'conflicting');
  const network = randomNetwork(pick, n);
  // The client of p2psimpy begins after a second, and runs out of money after about 20 payments.
  const isLong = client === 'conflicting' && n < 5 && pick(true, false, false, false);
  const time = isLong ? 600 : network.includes('p2psimpy') ? 300 : blockTime;
  const ms = Math.min(blocks * time, 6000);
  const faults = randomFaults(pick, { n, ms, values: ['a', 'b'] });
  const ofClient = pick(
    '',
    '',
    '',
    `request-${n}-at-${ms / 2}ms`,
    `crash-${n}-at-${ms / 10}ms`,
    `isolate-0-${n}-at-0ms,heal-at-${ms / 2}ms`,
  );
  const confirmations = pick(1, 1, 2, 2, 3, 6);
  const own = client !== 'none' && ofClient;
  const scenario = [
    `v=2&alg=lottery&n=${n}&strategy=${strategy}&block_time=${time}ms&blocks=${blocks}`,
    `&confirmations=${confirmations}&client=${client}`,
    randomHeadStart(pick, strategy, confirmations),
    t === 1 ? pick('&t=1', '&t=1', '&faulty=0') : `&t=${t}`,
    client === 'none' ? '' : `&payments=${isLong ? 30 : pick(1, 1, 1, 3)}`,
    ['selfish', 'private', 'honest'].includes(strategy) ? pick('', '&gamma=0.5', '&gamma=1') : '',
    pick('', '', '', '', '', '', '', '&leader=honest'),
    randomDraw(pick, n, t),
    network,
    own && !faults.includes('schedule') ? `&schedule=${own}` : '',
    faults,
    // Without a limit, a run in which few blocks spread may take a hundred times as long.
    faults.includes('until') ? '' : `&until=${3 * ms}ms`,
  ].join('');
  return withMoves(pick, scenario, randomMoves(pick, n, ms, pick(0, 0, 0, 1, 3, 8)));
}

/**
 * A short run with too many miners for tiles, or too many links to draw.
 * @param {Pick} pick
 */
function randomHugeScenario(pick) {
  const network = pick('n=306&graph=grid', 'n=301&graph=regular', 'n=70&graph=random&p=0.7');
  const client = pick('none', 'conflicting', 'conflicting');
  return `v=2&alg=lottery&${network}&blocks=1&delay=20ms&t=${pick(0, 1)}&client=${client}`;
}

/** @param {Pick} pick */
export function randomScenario(pick) {
  const usual = pick(randomManualScenario, ...Array(4).fill(randomDrawnScenario))(pick);
  return pick(true, ...Array(119).fill(false)) ? randomHugeScenario(pick) : usual;
}
