// The general statements of the six main lessons and the three decks. Each bold sentence, each sentence
// after "Remember", and each title and sentence of a slide must be quoted here. An entry says why
// its statements are true: a search finds no counterexample, a run is an example, or a paper proves them.
//
// Draw the scenarios of a search from the words of the statement, not from the run of its step. Only
// the model goes without saying: nothing fails that the lesson or deck has not introduced.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cross, range, sum } from 'd3-array';
import { votesOf } from '../../../www/algorithms/generals/votes.js';
import { readOutlines } from '../../../www/build/decks.js';
import { strategiesOf } from '../claims/strategies.js';
import { ask, run, sample } from '../support/core.js';
import { lessonText, MAIN_LESSONS } from '../support/lessons.js';
import { byLevel } from '../support/level.js';
import { chooser } from '../support/random.js';
import { load } from '../support/store.js';

/** @import { Pick } from '../support/random.js' */
/**
 * Draws a scenario, and returns it with whether the statement is true of it.
 * @typedef {(pick: Pick) => [string, boolean]} Trial
 */
/**
 * @typedef {object} Entry
 * @property {string[]} says whole sentences, without markup
 * @property {Trial} [always] no trial may fail
 * @property {Trial} [butNot] the same without a condition of the statement. Some trial must fail,
 *   which shows that the condition is needed, and that the search can find a counterexample
 * @property {number} [tries] fewer than usual, if a trial needs many runs
 * @property {[string, string]} [example] a scenario, and a lesson's query that it answers with yes
 * @property {string} [source]
 */

const TRIES = byLevel(40, 60, 300);
const FEW_TRIES = byLevel(2, 4, 12);
const LAMPORT = 'Lamport, Shostak and Pease (1982)';
const NAKAMOTO = 'Nakamoto (2008)';

/** @type {(pick: Pick, keys: string) => string} */
const seeded = (pick, keys) => `v=2&alg=${keys}&seed=${pick(...range(1000))}`;
/** @type {(query: string, scenario: string) => string} */
const answer = (query, scenario) => ask(query, scenario).answer;
/** @type {(measure: string, scenario: string, runs?: number) => number} */
const mean = (measure, scenario, runs = 1) =>
  Number(answer(`mean ${measure} in ${runs} runs`, scenario));
/** @type {(fact: string, scenario: string, runs: number) => number} */
const percent = (fact, scenario, runs) =>
  Number(answer(`percent of ${runs} runs where ${fact}`, scenario));
/** @param {string} scenario */
const succeeds = (scenario) => run(scenario).report.violations.length === 0;

/**
 * Draws `count` distinct node ids, each at least `first` and less than `n`.
 * @type {(pick: Pick, count: number, n: number, first?: number) => number[]}
 */
function someOf(pick, count, n, first = 0) {
  const ids = range(first, n);
  return range(count).flatMap(() => ids.splice(pick(...ids.keys()), 1));
}

// Generals

/**
 * Generals with any order, strategy and messengers.
 * @type {(pick: Pick, algorithm: string, n: number, m: number, traitors: number[]) => string}
 */
function army(pick, algorithm, n, m, traitors) {
  const strategy = pick('equivocate', pick(...strategiesOf(algorithm)));
  const messengers = algorithm === 'om' ? pick('own', 'each', 'lockstep') : 'lockstep';
  const choices = `order=${pick('attack', 'retreat')}&strategy=${strategy}&messengers=${messengers}`;
  return seeded(pick, `${algorithm}&n=${n}&m=${m}&faulty=${traitors}&${choices}`);
}

/** @type {(algorithm: string, n: number, m: number, keys?: string) => Trial} */
const tolerates =
  (algorithm, n, m, keys = '') =>
  (pick) => {
    const scenario = army(pick, algorithm, n, m, someOf(pick, m, n)) + keys;
    return [scenario, succeeds(scenario)];
  };

/**
 * Whether some lies of m traitors defeat these generals.
 * @type {(algorithm: string, n: number, m: number) => Trial}
 */
const isDefeated = (algorithm, n, m) => (pick) => [
  `v=2&alg=${algorithm}&n=${n}&t=${m}`,
  counterexample(tolerates(algorithm, n, m), TRIES, pick) !== undefined,
];

/**
 * The votes that each loyal lieutenant has counted in the end.
 * @param {string} scenario
 */
function loyalVotes(scenario) {
  const { trace } = load(scenario);
  const { n, faulty, values } = trace.header;
  const loyal = range(1, n).filter((node) => !faulty.includes(node));
  return loyal.map((node) => {
    // The commander's order stands for the lieutenant's own branch.
    const votes = votesOf(trace).list(Infinity, node);
    return range(1, n).map(
      (id) => values[Number(votes.find(({ from }) => (from || node) === id)?.value)],
    );
  });
}

/** @type {(scenario: string) => ReturnType<Trial>} */
const countSameVotes = (scenario) => [
  scenario,
  new Set(loyalVotes(scenario).map(String)).size === 1,
];

/** @type {Entry[]} */
const GENERALS = [
  {
    says: [
      'Without signatures, three generals cannot tolerate one traitor',
      'Without signatures, two traitors are too many for four generals',
      'Without signatures, three have no rule against one traitor, so six have none against two',
      'Against m traitors, OM(m) needs 3m + 1 generals',
      'Oral messages need at least 3m + 1 generals',
    ],
    source: `${LAMPORT}, section 2, for all other rules`,
    always: (pick) => pick(isDefeated('om', 3, 1), isDefeated('om', pick(4, 5, 6), 2))(pick),
    butNot: isDefeated('sm', 3, 1),
    tries: FEW_TRIES,
  },
  {
    says: [
      'If messages arrive in time, four generals tolerate one traitor',
      'Four can, by comparing their orders',
      'If messages arrive in time, it tolerates m traitors among 3m + 1 generals',
    ],
    source: `${LAMPORT}, theorem 1`,
    always: (pick) => pick(tolerates('om', 4, 1), tolerates('om', 7, 2))(pick),
    butNot: tolerates('om', 4, 1, '&loss=0.2'),
  },
  {
    says: ['Among four generals, OM(1) outvotes one traitor'],
    always: tolerates('om', 4, 1),
    butNot: tolerates('om', 3, 1),
  },
  {
    says: ['Count each general once, not each message'],
    always: tolerates('om', 7, 2),
    butNot: tolerates('om', 7, 2, '&rule=flat'),
  },
  {
    says: ['OM(1): if only the commander lies, all count the same votes'],
    always: (pick) => countSameVotes(army(pick, 'om', pick(3, 4, 5, 8), 1, [0])),
    butNot: (pick) => countSameVotes(army(pick, 'om', 7, 1, [0, 6])),
  },
  {
    says: ['With two traitors among seven: if the commander is one, all count the same votes'],
    always: (pick) => countSameVotes(army(pick, 'om', 7, 2, [0, pick(...range(1, 7))])),
    butNot: (pick) => countSameVotes(army(pick, 'om', 7, 2, someOf(pick, 2, 7))),
  },
  {
    says: ['If not, the loyal generals outvote the traitors'],
    always(pick) {
      const traitors = someOf(pick, 2, 7, 1);
      const scenario = army(pick, 'om', 7, 2, traitors);
      const order = scenario.includes('order=attack') ? 'a' : 'r';
      const loyalBranches = loyalVotes(scenario).flatMap((row) =>
        row.filter((_, i) => !traitors.includes(i + 1)),
      );
      return [scenario, loyalBranches.every((vote) => vote === order) && succeeds(scenario)];
    },
  },
  {
    says: ['Each further round multiplies the messages'],
    always(pick) {
      const [n, m] = [pick(5, 7, 10), pick(1, 2, 3)];
      const scenario = `v=2&alg=om&n=${n}&m=${m}`;
      const { round } = load(scenario).trace.messages;
      const [before, last] = [m, m + 1].map((one) => round.filter((its) => its === one).length);
      return [scenario, last === before * (n - m - 1)];
    },
    tries: FEW_TRIES,
  },
  {
    says: [
      'A traitor cannot change the order of a loyal commander',
      'A traitor cannot change what a loyal general has signed',
      'Two signed orders expose the commander',
    ],
    source: `${LAMPORT}, assumption A4`,
    // A second order in V would make a lieutenant retreat, against a loyal commander's attack.
    always(pick) {
      const n = pick(4, 5, 7);
      const scenario = army(pick, 'sm', n, pick(0, 1, 2), someOf(pick, pick(1, n - 2), n, 1));
      return [scenario, succeeds(scenario)];
    },
  },
  {
    says: [
      'With signatures, three generals tolerate one traitor',
      'If messages arrive in time, SM(m) tolerates m traitors in m + 1 rounds, among any number of generals',
      'Signed messages work with any number',
    ],
    source: `${LAMPORT}, theorem 2`,
    always(pick) {
      const m = pick(1, 2, 3);
      return tolerates('sm', m + pick(2, 3, 5), m)(pick);
    },
    butNot: tolerates('sm', 3, 1, '&schedule=delay-0-to-1-by-20ms'),
  },
  {
    says: ['Two traitors are too many for SM(1)'],
    always(pick) {
      const lie = 'strategy=honest&schedule=alter-3-to-1-round-2-says-r';
      const scenario = seeded(pick, `sm&n=${pick(...range(4, 12))}&m=1&faulty=0,3&${lie}`);
      return [scenario, !succeeds(scenario)];
    },
  },
  { says: ['Both take m + 1 rounds'], source: `${LAMPORT}, sections 3 and 4` },
];

// Neighbours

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
 * Whether A's chance in the voter model is its share of the nodes or of the degrees, within four
 * standard errors.
 * @type {(graph: typeof connectedGraph, shareOf: 'nodes' | 'degrees') => Trial}
 */
const winsWithShare = (graph, shareOf) => (pick) => {
  const n = pick(5, 6, 8);
  const [edges, holders] = [graph(pick, n), someOf(pick, pick(1, 2, 3), n)];
  const weights = shareOf === 'nodes' ? range(n) : edges.flat();
  const share = (100 * sum(weights, (id) => Number(holders.includes(id)))) / weights.length;
  const network = `${inputs(n, holders)}&edges=${edges.map((ends) => ends.join('-'))}`;
  const scenario = seeded(pick, `neighbours&${network}&update=random&sample=1`);
  return [scenario, Math.abs(percentWonByA(scenario, 400) - share) < 10];
};

/** @type {(scenario: string, runs: number) => number} */
const percentWonByA = (scenario, runs) =>
  (100 * sum(sample(scenario, 'winner', runs).values, (winner) => Number(winner === 'a'))) / runs;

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

/** @type {Entry[]} */
const NEIGHBOURS = [
  {
    says: [
      'Take a connected graph, random turns and no faults',
      'A value’s chance is its nodes’ share of all degrees',
      'The hub of a star has half of them',
    ],
    source: 'Sood and Redner (2005)',
    always: winsWithShare(connectedGraph, 'degrees'),
    tries: FEW_TRIES,
  },
  {
    says: ['With equal degrees, that chance is the starting share'],
    always: winsWithShare(regularGraph, 'nodes'),
    butNot: winsWithShare(connectedGraph, 'nodes'),
    tries: FEW_TRIES,
  },
  {
    says: [
      'On a large complete graph, asking three amplifies a lead',
      'They need no leader, and asking a few nodes can amplify a lead',
    ],
    source: 'Becchetti and others (2014)',
    always: amplifiesLead('complete'),
    butNot: amplifiesLead('star'),
    tries: FEW_TRIES,
  },
  {
    says: ['But a straight stripe from side to side, at least two nodes wide, stays for ever'],
    always: stripeStays(2, 3),
    butNot: stripeStays(1),
  },
  {
    says: [
      'With this rule, two values and no faults, every vote ends in a fixed point or a cycle of two rounds',
      'With this rule, two values and no faults, every vote ends in a fixed point or a cycle of two rounds (Goles and Olivos, 1980)',
    ],
    source: 'Goles and Olivos (1980)',
    always: hasShortPeriod('tie=own'),
    butNot: hasShortPeriod('tie=own&t=2&strategy=equivocate'),
  },
  {
    says: [
      'Take complete graphs of 16, 64 and 256 nodes that vote at once',
      'Copying one neighbour took 20, 79 and 346 rounds',
      'Asking three took 5, 8 and 11 rounds',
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
      'Following your neighbours is simple, but it guarantees nothing',
      'A fixed point need not be an agreement',
    ],
    example: [
      'neighbours&n=6&edges=0-1,0-2,1-2,2-3,3-4,3-5,4-5&inputs=a,a,a,b,b,b',
      'stuck_period is 1',
    ],
  },
  {
    says: [
      'The result depends on the network, and a few liars can prevent agreement',
      'But they can get stuck, and a few liars can prevent agreement',
    ],
    example: ['neighbours&n=9&graph=star&faulty=0&strategy=split', 'convergence is violated'],
  },
];

// The lottery

/** @type {(pick: Pick, strategy: string, power: number) => string} */
const attack = (pick, strategy, power) =>
  seeded(pick, `lottery&n=${pick(3, 4)}&t=${pick(1, 2)}&strategy=${strategy}&power=${power}`);

/**
 * Whether two more confirmations lower the risk. One more would need too many runs to show.
 * @type {(...powers: number[]) => Trial}
 */
const waitingHelps =
  (...powers) =>
  (pick) => {
    const scenario = attack(pick, 'private', pick(...powers));
    const first = pick(1, 2);
    const [before, after] = [first, first + 2].map((count) =>
      percent('shipped_lost=1', `${scenario}&confirmations=${count}`, 100),
    );
    return [`${scenario}&confirmations=${first}`, after < before];
  };

/**
 * A miner has more than its share of the chain exactly if it loses a smaller share of its blocks
 * than the others do.
 * @type {(...powers: number[]) => Trial}
 */
const selfishGains =
  (...powers) =>
  (pick) => {
    const power = pick(...powers);
    const scenario = `${attack(pick, 'selfish', power)}&gamma=${pick(0, 0.5, 1)}&blocks=1000`;
    return [scenario, mean('faulty_blocks', scenario, 3) > 1000 * power];
  };

/** @type {(healing: string) => Trial} */
const settlesOnOneVersion = (healing) => (pick) => {
  const network = `n=${pick(3, 4, 6)}&delay=${pick(10, 100, 200)}ms&schedule=isolate-${pick('0', '1', '0-1')}-at-${pick(300, 600, 900)}ms${healing}`;
  const scenario = seeded(pick, `lottery&client=conflicting&payments=1&${network}`);
  return [scenario, answer('settled', scenario) === '1'];
};

/** @type {(...delays: string[]) => Trial} */
const agreesOnOldBlocks =
  (...delays) =>
  (pick) => {
    const miners = attack(pick, pick(...strategiesOf('lottery')), pick(0.1, 0.2, 0.3));
    const scenario = `${miners}&delay=${pick(...delays)}&confirmations=30&blocks=60`;
    return [scenario, percent('finality=violated', scenario, 20) <= 10];
  };

/**
 * Whether an attacker gains k blocks as often as the formula says, within four standard errors. It
 * has one block, and the others have just mined k.
 * @type {(...powers: number[]) => Trial}
 */
const gainsByFormula =
  (...powers) =>
  (pick) => {
    const [q, k] = [pick(...powers), pick(1, 2, 3)];
    const wins = range(k).map((i) => `win-0-at-${50 + 30 * i}ms`);
    const scenario = `${attack(pick, 'private', q)}&confirmations=${k}&block_time=60s&schedule=${wins}`;
    const chance = (q / (1 - q)) ** k;
    const error = Math.sqrt((chance * (1 - chance)) / 300);
    return [
      scenario,
      Math.abs(percent('shipped_lost=1', scenario, 300) / 100 - chance) < 4 * error,
    ];
  };

/** @type {Entry[]} */
const LOTTERY = [
  {
    says: [
      'With less than half of the power, the chance ever to gain k blocks is $(q/p)^k$',
      'The attacker has the share q of the power, and the others p = 1 − q',
      'If q is below one half, its chance ever to gain k blocks is (q/p)<sup>k</sup>',
    ],
    source: `${NAKAMOTO}, section 11, also near one half, where a race outlasts a run`,
    always: gainsByFormula(0.15, 0.25, 0.35),
    tries: FEW_TRIES,
  },
  {
    says: [
      'More miners on one computer get no more dice',
      'Computing power, not a vote, decides who writes the next block',
    ],
    always(pick) {
      const [names, power] = [pick(1, 3, 5), pick(0.1, 0.3, 0.6)];
      const scenario = seeded(
        pick,
        `lottery&n=${names + 2}&t=${names}&strategy=honest&power=${power}&blocks=100`,
      );
      return [scenario, Math.abs(mean('faulty_blocks', scenario, 10) - 100 * power) < 7];
    },
    tries: FEW_TRIES,
  },
  {
    says: ['Once the fork heals, all agree on one version'],
    always: settlesOnOneVersion(',heal-at-5s'),
    butNot: settlesOnOneVersion(''),
  },
  {
    says: ['If blocks come too fast, many are wasted'],
    always(pick) {
      const network = `n=${pick(4, 8)}&graph=${pick('complete', 'ring', 'star')}&delay=100ms`;
      const scenario = seeded(pick, `lottery&${network}&block_time=${pick(20, 50)}ms&blocks=40`);
      return [scenario, mean('stale', scenario) > 10];
    },
    tries: FEW_TRIES,
  },
  {
    says: [
      'Each confirmation makes that less likely, if the attacker has under half of the power',
      'A payment then gets safer with each block, but is never quite final',
    ],
    source: 'Rosenfeld (2014), also near one half, where the effect is too small for a search',
    always: waitingHelps(0.1, 0.2, 0.3),
    butNot: waitingHelps(0.8),
    tries: FEW_TRIES,
  },
  {
    says: [
      'But look at the stale ones: with 40 %, it loses a smaller share than the others, on average',
      'Above a third, selfish mining beats its share in the long run',
    ],
    source: 'Eyal and Sirer (2014), observation 1, also just above a third',
    always: selfishGains(0.4, 0.45, 0.6),
    butNot: selfishGains(0.2),
    tries: FEW_TRIES,
  },
  {
    says: [
      'Suppose that honest miners have most of the power, and blocks spread fast',
      'Then strangers very likely agree on all but the newest blocks',
    ],
    source: 'Garay, Kiayias and Leonardos (2015), the common prefix property',
    always: agreesOnOldBlocks('1ms', '50ms'),
    butNot: agreesOnOldBlocks('100s'),
    tries: FEW_TRIES,
  },
  {
    says: ['A longer secret chain can undo a payment', 'An attacker can take a payment back'],
    example: ['lottery&n=8&t=1&strategy=private&power=0.4&confirmations=2', 'shipped_lost is 1'],
  },
  {
    says: [
      'A client can promise the same coin to two merchants',
      'Passing payments on is not enough',
    ],
    example: ['gossip&n=6&graph=ring&client=conflicting&payments=1', 'convergence is violated'],
  },
  {
    says: [
      'The deeper a block, the more work you must catch up',
      'The deeper a block, the harder it is to replace',
      'To change a block, one must mine it again, and all blocks after it',
    ],
    source: `${NAKAMOTO}, section 4`,
  },
  {
    says: [
      'A payment is never quite final',
      'With more than half of the power, it would always win in the end',
    ],
    source: `${NAKAMOTO}, section 11`,
  },
];

/** Sentences that define a problem or an algorithm, and so cannot be refuted. */
const DEFINITIONS = [
  'Loyal generals must do the same, and obey a loyal commander',
  'OM(m) checks each general with an OM(m − 1)',
  'A commander sends an order',
  'Any general may be a traitor',
  'Messages arrive in time',
  'Agreement: all loyal generals do the same',
  'Validity: if the commander is loyal, they obey it',
  'The commander sends its order to all generals',
  'If m > 0, each passes it on, as the commander of OM(m − 1)',
  'Each obeys the majority of its values, or else retreats',
  'The commander signs its order',
  'Only traitors can sign for each other',
  'A general adds each new order to its set V, signs it and passes it on',
  'After m + 1 rounds, it obeys the only order in V, or else retreats',
  'Each node holds a value, and hears only its neighbours',
  'In each round, all take the value with the most votes',
  'In a tie, a node keeps its own',
  'The voter model: a random node copies a random neighbour',
  'All nodes must agree which payment counts',
  'Anybody may join, under any number of names',
  'A lottery decides who writes the next block',
  'A block is valid only if its hash starts with enough zeros',
  'Miners try nonces until it does',
  'Each block contains the hash of the one before',
  'Honest miners follow the longest chain',
  'After a fork, the longest chain wins',
];

/** Titles of slides that state nothing. */
const TOPICS = [
  'The problem',
  'Oral messages, OM(m)',
  'The recursion of OM(2)',
  'OM(1) beside OM(2)',
  'Six are like three',
  'The same two traitors against SM(2)',
  'Signed messages, SM(m)',
  'Against m traitors',
  'Agreement without a leader',
  'The local majority rule',
  'The theorem on periods',
  'The voter model’s rule of degrees',
  'What local rules can do',
  'Money without a bank',
  'Proof of work',
  'The race',
  'Selfish mining',
  'What the lottery achieves',
];

const ENTRIES = [...GENERALS, ...NEIGHBOURS, ...LOTTERY];

/**
 * The first scenario of which a statement is false. The seed is fixed, because some trials are statistical.
 * @param {Trial} trial
 * @param {number} tries
 */
function counterexample(trial, tries, pick = chooser(1)) {
  for (let i = 0; i < tries; i++) {
    const [scenario, isTrue] = trial(pick);
    if (!isTrue) return scenario;
  }
  return undefined;
}

/**
 * The sentences of some Markdown, without emphasis and full stops.
 * @param {string} text
 */
const sentencesOf = (text) =>
  text
    .replace(/> \*\*Remember:|\*/g, '')
    .split(/\.(?=\s|<|$)|(?<=\?)|<br>|\n/)
    .map((sentence) => sentence.replace(/\s/g, ' ').trim())
    .filter(Boolean);

/**
 * The sentences of a lesson's line that a student will remember. Bold terms have at most three words.
 * @param {string} line
 */
function stressedSentences(line) {
  if (line.startsWith('>')) return sentencesOf(line);
  const bold = line
    .split('**')
    .filter((part, i) => i % 2 === 1 && (part.endsWith('.') || part.split(' ').length > 3));
  return sentencesOf(line).filter((sentence) =>
    bold.flatMap(sentencesOf).some((part) => sentence.includes(part)),
  );
}

/** The titles and texts of all slides, except questions. A slide does not show the text of its link. */
function slideSentences() {
  const cells = readOutlines()
    .flatMap(({ slides }) => slides)
    .flatMap(({ title, content, fragment }) => (fragment ? title : [title, content]));
  return cells.flatMap(sentencesOf).filter((sentence) => !sentence.endsWith('?'));
}

test('each general statement is quoted here, and each quotation is still in use', () => {
  const lines = MAIN_LESSONS.flatMap((name) => lessonText(name).split('\n'));
  const quoted = [...ENTRIES.flatMap(({ says }) => says), ...DEFINITIONS, ...TOPICS];
  const required = [...lines.flatMap(stressedSentences), ...slideSentences()];
  const all = [...lines.flatMap(sentencesOf), ...required];
  const withoutEntry = required.filter((sentence) => !quoted.includes(sentence));
  const unused = quoted.filter((sentence) => !all.includes(sentence));
  assert.deepEqual({ withoutEntry, unused }, { withoutEntry: [], unused: [] });
});

for (const { says, always, butNot, example, source, tries = TRIES } of ENTRIES)
  test(says[0], () => {
    assert.ok(always || example || source, 'the statement needs a search, an example or a source');
    if (always) assert.equal(counterexample(always, tries), undefined);
    if (butNot) assert.ok(counterexample(butNot, TRIES), 'nothing fails without the condition');
    if (example) assert.equal(answer(example[1], `v=2&alg=${example[0]}`), 'yes', example[0]);
  });
