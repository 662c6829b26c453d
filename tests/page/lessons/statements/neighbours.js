// The general statements about majorities among neighbours and among all nodes.

import { cross, range, sum } from 'd3-array';
import { run, resultsOf, sample } from '../../support/core.js';
import { about, answer, FEW_TRIES, mean, seeded, SOME_TRIES, someOf } from './trials.js';

/** @import { Pick } from '../../support/random.js' */
/** @import { Entry, Trial } from './trials.js' */

/** @type {(n: number, holders: number[]) => string} */
const inputs = (n, holders) =>
  `n=${n}&inputs=${range(n).map((id) => (holders.includes(id) ? 'a' : 'b'))}`;

/**
 * A random tree, in which node 0 is often a hub, and perhaps one more edge.
 * @type {(pick: Pick, n: number) => number[][]}
 */
const connectedGraph = (pick, n) => [
  ...range(1, n).map((id) => [pick(0, pick(...range(Math.max(1, id - 1)))), id]),
  ...pick([], [[n - 2, n - 1]]),
];

/**
 * A ring, in which each node is linked to the next one or two.
 * @type {typeof connectedGraph}
 */
const regularGraph = (pick, n) =>
  pick([1], [1, 2]).flatMap((step) => range(n).map((id) => [id, (id + step) % n]));

/**
 * A graph with a triangle, which is therefore not bipartite.
 * @type {typeof connectedGraph}
 */
const graphWithTriangle = (pick, n) => [
  [0, 1],
  [0, 2],
  [1, 2],
  ...range(3, n).map((id) => [pick(0, pick(...range(id))), id]),
];

/**
 * Whether A's chance in the voter model is its share of the nodes or of the degrees, within four
 * standard errors.
 * @type {(graph: typeof connectedGraph, shareOf: 'nodes' | 'degrees', update?: string) => Trial}
 */
const winsWithShare =
  (graph, shareOf, update = 'random') =>
  (pick) => {
    const n = pick(5, 6, 8);
    const [edges, holders] = [graph(pick, n), someOf(pick, pick(1, 2, 3), n)];
    const weights = shareOf === 'nodes' ? range(n) : edges.flat();
    const share = (100 * sum(weights, (id) => Number(holders.includes(id)))) / weights.length;
    const network = `${inputs(n, holders)}&edges=${edges.map((ends) => ends.join('-'))}`;
    const scenario = seeded(pick, `neighbours&${network}&update=${update}&sample=1`);
    return [scenario, Math.abs(percentWonByA(scenario, 400) - share) < 10];
  };

/** @type {(scenario: string, runs: number) => number} */
const percentWonByA = (scenario, runs) =>
  (100 * sum(resultsOf(sample(scenario, 'winner', runs)), (winner) => Number(winner === 'a'))) /
  runs;

/** @type {(graph: string) => Trial} */
const amplifiesLead = (graph) => (pick) => {
  const [n, share] = [pick(30, 50), pick(60, 70, 80)];
  const start = inputs(n, someOf(pick, (n * share) / 100, n, 1));
  const rule = `sample=3&tie=random&update=${pick('random', 'sync', 'in_place')}`;
  const scenario = seeded(pick, `neighbours&${start}&graph=${graph}&${rule}&rounds=50`);
  return [scenario, percentWonByA(scenario, 100) > share];
};

/**
 * Whether some rows of a grid of 6 by 6 keep A, whatever the others start with.
 * @type {(...widths: number[]) => Trial}
 */
const stripeStays =
  (...widths) =>
  (pick) => {
    const top = pick(0, 1, 2, 3);
    const stripe = range(6 * top, 6 * (top + pick(...widths)));
    const start = inputs(36, [...stripe, ...someOf(pick, pick(0, 9), 36)]);
    const scenario = seeded(
      pick,
      `neighbours&${start}&tie=random&rounds=10&update=${pick('in_place', 'sync', 'random')}`,
    );
    const { nodes } = run(scenario).report;
    return [scenario, stripe.every((id) => nodes[id].holds === 'a')];
  };

/** @type {(keys: string) => Trial} */
const hasShortPeriod = (keys) => (pick) => {
  const graph = pick('ring', 'grid', 'star', 'complete', 'random&p=0.15', 'random&p=0.3');
  const scenario = seeded(
    pick,
    `neighbours&n=${pick(5, 8, 13, 30)}&graph=${graph}&update=sync&${keys}`,
  );
  const hasAgreed = answer('convergence', scenario) === 'held';
  return [scenario, hasAgreed || [1, 2].includes(run(scenario).report.measures.stuck_period)];
};

/**
 * Whether one round is enough for a majority of all nodes. An odd number of votes for two values has no tie.
 * @type {(sizes: number[], strategies: string[]) => Trial}
 */
const agreesAtOnce = (sizes, strategies) => (pick) => {
  const faults = `t=${pick(0, 1, 2)}&strategy=${pick(...strategies)}`;
  const rule = `rule=${pick('plurality', 'strict')}&tie=${pick('own', 'first', 'random')}`;
  const scenario = seeded(pick, `majority&n=${pick(...sizes)}&${faults}&${rule}&rounds=3`);
  const { verdict, rounds } = run(scenario).report;
  return [scenario, verdict.convergence === 'held' && rounds <= 1];
};
const SAME_TO_ALL = ['honest', 'same', 'random', 'flip', 'stubborn'];
const SAMPLED_RULES = ['sample=2&own_vote=on&tie=own', 'sample=3&tie=random'];

/** @type {(graph: string) => Trial} */
const clearMajorityWinsFast = (graph) => (pick) => {
  const n = pick(40, 80);
  const start = inputs(n, someOf(pick, n * pick(0.75, 0.9), n));
  const rule = `${pick(...SAMPLED_RULES)}&update=sync&rounds=${2 * Math.ceil(Math.log2(n))}`;
  const scenario = seeded(pick, `neighbours&${start}&graph=${graph}&${rule}`);
  return [scenario, percentWonByA(scenario, 20) >= 90];
};

/**
 * Nodes on a path, and a hub that is linked to all of them and keeps A. So A gains one node of the
 * path in each round, and the last node with B hears nothing new for longer than it waits.
 * @type {Trial}
 */
function decidesTooEarly(pick) {
  const wait = pick(...range(1, 11));
  const hub = 2 * wait + 3;
  const edges = [
    ...range(hub).map((id) => `${id}-${hub}`),
    ...range(1, hub).map((id) => `${id - 1}-${id}`),
  ];
  const start = inputs(hub + 1, [...range(wait + 2), hub]);
  const scenario = `v=2&alg=neighbours&${start}&edges=${edges}&update=sync&tie=own&rounds=50`;
  const deciding = `${scenario}&stop=decided&stable=${wait}`;
  return [
    deciding,
    answer('convergence', scenario) === 'held' && answer('agreement', deciding) === 'violated',
  ];
}

/** @type {Entry[]} */
export const NEIGHBOURS = [
  {
    says: [
      'Suppose that the graph is connected, the turns are random, and no node is faulty',
      'Then a value’s chance of winning is the share of all degrees that its nodes have at the start',
      'The hub of a star has half of all degrees',
    ],
    source: 'Sood and Redner (2005)',
    always: winsWithShare(connectedGraph, 'degrees'),
    tries: FEW_TRIES,
  },
  {
    says: ['No fixed waiting time works in every network'],
    always: decidesTooEarly,
    tries: SOME_TRIES,
  },
  {
    says: ['With equal degrees, a value’s chance is its initial share'],
    always: winsWithShare(regularGraph, 'nodes'),
    butNot: winsWithShare(connectedGraph, 'nodes'),
    tries: FEW_TRIES,
  },
  {
    says: [
      'On a large complete graph, asking three nodes amplifies a lead',
      'They need no leader, and asking a few nodes can amplify a lead',
    ],
    source: 'Becchetti and others (2014)',
    always: amplifiesLead('complete'),
    butNot: amplifiesLead('star'),
    tries: FEW_TRIES,
  },
  {
    says: ['A straight stripe across the grid lasts for ever if it is at least two nodes wide'],
    always: stripeStays(2, 3),
    butNot: stripeStays(1),
  },
  {
    says: [
      'With this rule, two values and no faults, the nodes always reach a fixed point or a cycle of two rounds',
      'If there are two values and no faults, nodes that follow this rule always stop changing or end in a cycle of two rounds (Goles and Olivos, 1980)',
    ],
    source: 'Goles and Olivos (1980)',
    always: hasShortPeriod('tie=own'),
    butNot: hasShortPeriod('tie=own&t=2&strategy=equivocate'),
  },
  {
    says: [
      'We let complete graphs of 16, 64 and 256 nodes vote in synchronous rounds',
      'Copying one neighbour took 20, 79 and 346 rounds on average',
      'Asking three neighbours took only 5, 8 and 11 rounds',
    ],
    always() {
      const scenario = 'v=2&alg=neighbours&graph=complete&update=sync&tie=random&rounds=5000';
      const rounds = cross([1, 3], [16, 64, 256], (asked, n) =>
        Math.round(mean('rounds', `${scenario}&n=${n}&sample=${asked}`, 100)),
      );
      return [`${scenario}: ${rounds}`, rounds.join() === '20,79,346,5,8,11'];
    },
    tries: 1,
  },
  {
    says: [
      'Following your neighbours is simple, but it does not guarantee agreement',
      'Even at a fixed point, they may still disagree',
      ...about('about-neighbours', 'In general, nothing is guaranteed'),
    ],
    examples: [
      ['neighbours&n=6&edges=0-1,0-2,1-2,2-3,3-4,3-5,4-5&inputs=a,a,a,b,b,b', 'stuck_period is 1'],
    ],
  },
  {
    says: [
      'The result depends on the network, and a few liars can prevent agreement',
      'But they can get stuck, and a few liars can prevent agreement',
    ],
    examples: [['neighbours&n=9&graph=star&faulty=0&strategy=split', 'convergence is violated']],
  },
  {
    says: about(
      'about-majority',
      'If each node sends the same value to everyone, all nodes agree after one round, unless there is a tie',
      'Every node can reach every other node, and every message arrives within one round',
    ),
    always: agreesAtOnce([3, 5, 9], SAME_TO_ALL),
    butNot: agreesAtOnce([5, 9], ['split']),
  },
  {
    says: about(
      'question-rounds',
      'A majority vote among all nodes takes one round, provided there is no tie and each faulty node tells everyone the same thing',
    ),
    always: agreesAtOnce([7, 11], SAME_TO_ALL),
    butNot: agreesAtOnce([4, 6], SAME_TO_ALL),
    tries: SOME_TRIES,
  },
  {
    says: about(
      'about-majority',
      'If a liar (a Byzantine node) sends different values to different nodes, nothing is guaranteed',
    ),
    examples: [
      ['majority&n=5&t=1&inputs=a,b,a,b,a&strategy=split&rounds=20', 'convergence is violated'],
    ],
  },
  {
    says: [
      ...about(
        'question-rounds',
        'Among neighbours, it depends on the graph: the nodes may agree after two rounds, or never',
      ),
      ...about(
        'about-neighbours',
        'The result depends on how the nodes are connected and on the order in which they vote',
      ),
    ],
    examples: [
      ['neighbours&n=25&t=5&values=4&graph=random', 'rounds is 2'],
      ['neighbours&n=100', 'convergence is violated'],
      ['neighbours&n=6&graph=ring&inputs=a,b,a,b,a,b&update=sync', 'convergence is violated'],
      ['neighbours&n=6&graph=ring&inputs=a,b,a,b,a,b&update=in_place', 'convergence is held'],
    ],
  },
  {
    says: about(
      'about-neighbours',
      'Suppose there are only two values, and the run has no faults, noise or coin tosses',
      'If all nodes vote at the same time and count all their neighbours, the values eventually stop changing or alternate between two states',
      'Every message arrives within one round',
    ),
    source: 'Goles and Olivos (1980)',
    always(pick) {
      const rule = `rule=${pick('plurality', 'strict', 'two_thirds')}&own_vote=${pick('on', 'off')}`;
      return hasShortPeriod(`${rule}&tie=${pick('own', 'first', 'lowest')}`)(pick);
    },
    tries: SOME_TRIES,
  },
  {
    says: about(
      'about-neighbours',
      'Suppose all nodes vote at the same time on a connected graph without faults or noise',
      'In the voter model, the probability that a value wins is then its initial share of the nodes, with each node weighted by its degree (Hassin and Peleg)',
    ),
    source: 'Hassin and Peleg (2001)',
    always: winsWithShare(graphWithTriangle, 'degrees', 'sync'),
    butNot: winsWithShare((_, n) => range(1, n).map((id) => [0, id]), 'degrees', 'sync'),
    tries: FEW_TRIES,
  },
  {
    says: about(
      'about-neighbours',
      'The exception is a bipartite graph, such as a grid, whose two sides can keep swapping values forever',
      'This can also happen with 2-choices and 3-majority',
    ),
    examples: ['sample=1', ...SAMPLED_RULES].map((rule) => [
      `neighbours&n=9&inputs=a,b,a,b,a,b,a,b,a&update=sync&${rule}&rounds=20`,
      'convergence is violated',
    ]),
  },
  {
    says: about(
      'about-neighbours',
      'Suppose the graph is large and complete, there are only two values, and the run has no faults or noise',
      'A clear majority then almost always wins within O(log n) rounds, both with 2-choices (Cooper et al.) and with 3-majority (Becchetti et al.)',
    ),
    source: 'Cooper, Elsässer and Radzik (2014); Becchetti and others (2014)',
    always: clearMajorityWinsFast('complete'),
    butNot: clearMajorityWinsFast('ring'),
    tries: FEW_TRIES,
  },
  {
    says: [
      ...about(
        'question-stopping',
        'It cannot know for sure, because only an outside observer sees all nodes at once',
        'A node can stop once its value has not changed for a few rounds, but that may be too early',
      ),
      ...about(
        'about-neighbours',
        'The nodes themselves cannot see this, and liars (Byzantine nodes) might still break the agreement later',
        'Alternatively, each node stops once its value has not changed for a while, but that may be too early',
      ),
      ...about(
        'about-majority',
        'Alternatively, each node stops once its value has not changed for a few rounds, but that may be too early',
      ),
    ],
    examples: [
      ['neighbours&n=25&stop=decided', 'agreement is violated'],
      ['majority&n=5&t=1&inputs=a,b,a,b,a&strategy=split&stop=decided', 'agreement is violated'],
    ],
  },
];
