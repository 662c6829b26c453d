// The general statements about gossip, the lottery and the attacks on it.

import assert from 'node:assert/strict';
import { range } from 'd3-array';
import { LANGUAGES } from '../../../../www/i18n/catalogs.js';
import { strategiesOf } from '../../claims/strategies.js';
import { run } from '../../support/core.js';
import { lessonText } from '../../support/lessons.js';
import { load } from '../../support/store.js';
import {
  about,
  answer,
  FEW_TRIES,
  mean,
  percent,
  seeded,
  SOME_TRIES,
  someOf,
  succeeds,
} from './trials.js';

/** @import { Pick } from '../../support/random.js' */
/** @import { Entry, Trial } from './trials.js' */

const NAKAMOTO = 'Nakamoto (2008)';
const ROSENFELD = 'Rosenfeld (2014)';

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

/**
 * The chance, in percent, that an attacker ever gets ahead of a merchant who waits for some
 * confirmations. Meanwhile it mines a negative binomial number of blocks, and must gain the rest later.
 * @type {(q: number, confirmations: number, headStart: number) => number}
 */
function risk(q, confirmations, headStart) {
  const p = 1 - q;
  const needed = confirmations + 1 - headStart;
  let [chanceOfMined, safe] = [p ** confirmations, 0];
  for (let mined = 0; mined < needed; mined++) {
    safe += chanceOfMined * (1 - (q / p) ** (needed - mined));
    chanceOfMined *= (q * (confirmations + mined)) / (mined + 1);
  }
  return 100 * (1 - safe);
}

/**
 * The chances, in percent, that an attacker finds no block, one or more during two confirmations.
 * @param {number} q
 */
function threeCases(q) {
  const [none, one] = [1, 2 * q].map((factor) => 100 * factor * (1 - q) ** 2);
  return [none, one, 100 - none - one];
}

/**
 * The risk in Nakamoto's approximation, in which the attacker mines a Poisson number of blocks.
 * @type {(q: number, confirmations: number) => number}
 */
function nakamotosRisk(q, confirmations) {
  const odds = q / (1 - q);
  let [chanceOfMined, safe] = [Math.exp(-confirmations * odds), 0];
  for (let mined = 0; mined < confirmations; mined++) {
    safe += chanceOfMined * (1 - odds ** (confirmations - mined));
    chanceOfMined *= (confirmations * odds) / (mined + 1);
  }
  return 100 * (1 - safe);
}

/**
 * A selfish miner's share of the chain, in percent (Eyal and Sirer 2014, equation 8).
 * @type {(power: number, gamma: number) => number}
 */
const selfishShare = (a, gamma) =>
  (100 * (a * (1 - a) ** 2 * (4 * a + gamma * (1 - 2 * a)) - a ** 3)) / (1 - a * (1 + (2 - a) * a));

/**
 * How many of 100 found blocks enter the chain, for a selfish miner without help in a tie and for the
 * others (Eyal and Sirer 2014, equations 2, 3 and 7).
 * @type {(power: number) => number[]}
 */
function blocksInChain(a) {
  const noLead = (1 - 2 * a) / (2 * a ** 3 - 4 * a ** 2 + 1);
  const lostTies = noLead * a * (1 - a) ** 2;
  return [a - lostTies, noLead * (1 - a) + 2 * lostTies].map((share) => Math.round(100 * share));
}

/**
 * Whether a step of a lesson has some numbers, to one decimal place, in each language.
 * @param {string} name
 * @param {number} step from 1
 * @param {(text: string) => number[]} expected computes them from the assumptions in the step's text
 * @returns {Trial}
 */
const stepStates = (name, step, expected) => () => {
  const texts = Object.keys(LANGUAGES).map((language) => {
    const steps = lessonText(name, language).split(/^## /m);
    return steps[step].replace(/^::.*$/gm, '');
  });
  const wrong = texts.find((text) => {
    const found = text.match(/\d+([.,]\d+)?/g)?.map((one) => Number(one.replace(',', '.')));
    return !expected(text).every((number) => found?.includes(Number(number.toFixed(1))));
  });
  return [wrong ? `${expected(wrong)} is not in: ${wrong}` : '', !wrong];
};

/** @param {string} text */
const firstShareIn = (text) => Number(text.match(/(\d+)\s%/)?.[1]) / 100;
/** @param {string} text */
const headStartIn = (text) =>
  Number(/one secret block ahead|eine[mn] geheimen Block Vorsprung/.test(text));

/**
 * The bound is that of Pittel (1987) for push, with a margin. Pull is faster.
 * @type {(graph: string, ...sizes: number[]) => Trial}
 */
const spreadsFast =
  (graph, ...sizes) =>
  (pick) => {
    const n = pick(...sizes);
    const scenario = seeded(
      pick,
      `gossip&n=${n}&graph=${graph}&gossip=uniform_${pick('push', 'pull')}`,
    );
    const { verdict, rounds } = run(scenario).report;
    return [scenario, verdict.delivery === 'held' && rounds <= Math.log2(n) + Math.log(n) + 9];
  };

/**
 * Whether OM(m) among seven nodes spreads one vote correctly, although some of the nodes lie.
 * @type {(...counts: number[]) => Trial}
 */
const checksVote =
  (...counts) =>
  (pick) => {
    const m = pick(...counts);
    const liars = `faulty=${someOf(pick, m, 7)}&strategy=${pick(...strategiesOf('om'))}`;
    const scenario = seeded(pick, `om&n=7&m=${m}&order=${pick('attack', 'retreat')}&${liars}`);
    return [scenario, succeeds(scenario)];
  };

/** @type {Entry[]} */
export const PAYMENTS = [
  { says: ['Honest miners follow the longest chain'], source: `${NAKAMOTO}, section 5` },
  {
    says: about(
      'about-lottery',
      'This model leaves out Bitcoin’s difficulty adjustment, Merkle trees, transaction outputs and fees',
      'Bivouac first draws the winner of each block (unless you choose the winner) and only then searches for a valid nonce',
    ),
    source: `${NAKAMOTO}, sections 4, 6, 7 and 9, for what is left out`,
  },
  {
    says: [
      'If the attacker has less than half of the hash power, its chance of ever gaining $k$ blocks is $(q/p)^k$',
      'If $q < p$, then $x = q/p$',
      'The attacker has a share q of the hash power, and the honest miners have p = 1 − q',
      'If q is less than one half, the attacker’s chance of ever gaining k blocks is (q/p)<sup>k</sup>',
    ],
    source: `${NAKAMOTO}, section 11, also near one half, where a race outlasts a run`,
    always: gainsByFormula(0.15, 0.25, 0.35),
    tries: FEW_TRIES,
  },
  {
    says: [
      'The chance of winning a block depends on hash power, not on the number of names',
      'A miner’s chance of writing the next block is its share of the hash power',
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
    says: [
      'Once all miners have switched to that branch, they agree on one version',
      ...about(
        'about-lottery',
        'A chain puts its payments in a single order and contains only one version of each',
        'This is how it catches up after a partition or a crash',
      ),
    ],
    always: settlesOnOneVersion(',heal-at-5s'),
    butNot: settlesOnOneVersion(''),
  },
  {
    says: [
      'If blocks come too fast, many are wasted',
      ...about('about-lottery', 'Otherwise, there are many forks'),
    ],
    always(pick) {
      const network = `n=${pick(4, 8)}&graph=${pick('complete', 'ring', 'star')}&delay=100ms`;
      const scenario = seeded(pick, `lottery&${network}&block_time=${pick(20, 50)}ms&blocks=40`);
      return [scenario, mean('stale', scenario) > 10];
    },
    tries: FEW_TRIES,
  },
  {
    says: [
      'If the attacker has less than half of the hash power, each confirmation makes that less likely',
      'A payment becomes safer with each block, but it is never completely final',
      ...about(
        'about-lottery',
        'Each block added after a payment makes it less likely that the payment will be reversed, but never impossible',
        'The honest nodes have more than half of the hash power',
        'The time between blocks is much longer than the time a block takes to reach all nodes',
      ),
    ],
    source: `${ROSENFELD}, also near one half, where the effect is too small for a search`,
    always: waitingHelps(0.1, 0.2, 0.3),
    butNot: waitingHelps(0.8),
    tries: FEW_TRIES,
  },
  {
    says: [
      'Its share grows because the others lose a larger part of their blocks',
      'With more than a third of the hash power, it gets more than its fair share in the long run',
    ],
    source: 'Eyal and Sirer (2014), observation 1, also just above a third',
    always: selfishGains(0.4, 0.45, 0.6),
    butNot: selfishGains(0.2),
    tries: FEW_TRIES,
  },
  {
    says: [
      'Suppose that honest miners have most of the hash power, and that blocks spread fast',
      'Then strangers are very likely to agree on all but the newest blocks',
    ],
    source: 'Garay, Kiayias and Leonardos (2015), the common prefix property',
    always: agreesOnOldBlocks('1ms', '50ms'),
    butNot: agreesOnOldBlocks('100s'),
    tries: FEW_TRIES,
  },
  {
    says: ['A longer secret chain can undo a payment', 'An attacker can take a payment back'],
    examples: [['lottery&n=8&t=1&strategy=private&power=0.4&confirmations=2', 'shipped_lost is 1']],
  },
  {
    says: [
      'A client can promise the same coin to two merchants',
      'Passing payments on is not enough',
      'A signature proves who wrote a message, but not that everybody got the same one',
      'If the client cheats, gossip alone cannot guarantee that the nodes agree',
      ...about(
        'about-gossip',
        'If a client attempts a double spend, the nodes can end up with different versions of a payment',
        'Gossip does not guarantee agreement',
      ),
      ...about(
        'question-versions',
        'A payment has two valid versions',
        'Either one, as long as they all choose the same',
        'Gossip alone cannot ensure this, but a majority vote, oral messages, Ben-Or’s algorithm or a blockchain can, each under its own assumptions',
      ),
    ],
    examples: [['gossip&n=6&graph=ring&client=conflicting&payments=1', 'convergence is violated']],
  },
  {
    says: [
      'The deeper a block is in the chain, the more work it takes to replace it',
      'The deeper a block is in the chain, the harder it is to replace',
      'Anyone who changes a block must mine it again, and also every block after it',
    ],
    source: `${NAKAMOTO}, section 4`,
  },
  {
    says: [
      'With more than half of the hash power, it always gets ahead in the end',
      'With more than half, no number of confirmations is safe',
      'Proof of work lets anyone join, but it uses a lot of energy and is never completely final',
      ...about(
        'about-lottery',
        'Each block added after a payment makes it less likely that the payment will be reversed, but never impossible',
      ),
      ...about('question-confirmations', 'If it has half, no number is enough'),
    ],
    source: `${NAKAMOTO}, section 11`,
  },
  {
    says: ['Altogether, its chance is 25 %'],
    always: stepStates('attacks', 2, (text) => [100 / (1 / firstShareIn(text) - 1)]),
    tries: 1,
  },
  {
    says: [
      'Adding the two cases gives 20 % + 80 % × 1/4 = 40 %, so one confirmation is not enough',
    ],
    source: `${ROSENFELD}, table 1`,
    always: stepStates('attacks', 7, (text) => [risk(firstShareIn(text), 1, headStartIn(text))]),
    butNot: stepStates('attacks', 7, (text) => [risk(firstShareIn(text), 1, 0)]),
    tries: 1,
  },
  {
    says: ['In the remaining 10.4 % of cases, the attacker finds two or more blocks'],
    always: stepStates('attacks', 8, (text) => threeCases(firstShareIn(text))),
    tries: 1,
  },
  {
    says: [
      'The three cases add up to 20.8 %, so the second confirmation has almost halved the risk',
    ],
    source: `${ROSENFELD}, table 1`,
    always: stepStates('attacks', 9, (text) => {
      const q = firstShareIn(text);
      const cases = threeCases(q);
      const risks = cases.map((chance, found) => chance * (q / (1 - q)) ** (2 - found));
      return [...cases, ...risks, risk(q, 2, headStartIn(text))];
    }),
    butNot: stepStates('attacks', 9, (text) => [risk(firstShareIn(text), 2, 0)]),
    tries: 1,
  },
  {
    says: [
      'Five confirmations lower the risk to about 4 %, but no amount of waiting reduces it to zero',
    ],
    source: `${NAKAMOTO}, section 11`,
    always: stepStates('attacks', 10, (text) => [Math.round(risk(firstShareIn(text), 5, 1))]),
    tries: 1,
  },
  {
    says: [
      'The selfish miner finds no more blocks than before, but it gets almost half of the chain',
    ],
    always: stepStates('selfish-mining', 4, (text) => {
      const power = firstShareIn(text);
      const [own, others] = blocksInChain(power);
      assert.match(text, /still build on the honest block|weiter auf dem ehrlichen Block/);
      assert.ok(Math.abs((100 * own) / (own + others) - selfishShare(power, 0)) < 0.5);
      assert.equal(Math.round(selfishShare(power, 0)), 48);
      return [own, others];
    }),
    tries: 1,
  },
  {
    says: [
      'At first, the selfish miner earns 34 rewards a day instead of 40',
      'That becomes a profit only after the difficulty has dropped',
    ],
    source: 'Grunspan and Pérez-Marco (2018)',
    always: stepStates('selfish-mining', 5, () => {
      const [own, others] = blocksInChain(0.4);
      return [own, own + others];
    }),
    tries: 1,
  },
  {
    says: ['A selfish miner hides blocks to make honest blocks stale'],
    examples: [['lottery&n=3&t=1&strategy=selfish&power=0.4', 'stale is at least 10']],
  },
  {
    says: about(
      'question-confirmations',
      'It depends on the attacker’s share of the hash power',
      'If the attacker has a tenth, six confirmations reduce the risk to less than one in a thousand',
      'The table in Nakamoto’s paper is an approximation and can understate the risk: for 30 % of the hash power and 10 confirmations, it gives 4.2 %, but the exact result is 6.5 % (Rosenfeld)',
      'Rosenfeld gives the attacker a head start of one block, as Bivouac does by default',
      'Nakamoto instead counts a tie as a win for the attacker, which has the same effect as that head start',
    ),
    source: `${NAKAMOTO}, section 11; ${ROSENFELD}, table 1`,
    always() {
      const risks = [risk(0.1, 6, 1), nakamotosRisk(0.3, 10), risk(0.3, 10, 1)];
      return [
        `${risks}`,
        risks[0] < 0.1 && `${risks.slice(1).map((one) => one.toFixed(1))}` === '4.2,6.5',
      ];
    },
    // The approximation is not always too low.
    butNot: () => ['10 % of the power, one confirmation', nakamotosRisk(0.1, 1) < risk(0.1, 1, 1)],
    tries: 1,
  },
  {
    says: about(
      'about-gossip',
      'On a complete graph without faults, the standard push and pull algorithms deliver a payment to all nodes within O(log n) rounds with high probability',
      'The network is connected, and the nodes are online often enough',
    ),
    source: 'Pittel (1987); Karp and others (2000)',
    always: spreadsFast('complete', 16, 32, 64),
    butNot: spreadsFast('ring', 32),
    tries: SOME_TRIES,
  },
  {
    says: about(
      'about-gossip',
      'If a payment has two versions, each node keeps the one that arrived first',
    ),
    always(pick) {
      const network = `n=${pick(5, 9)}&graph=${pick('ring', 'grid', 'complete')}`;
      const scenario = seeded(
        pick,
        `gossip&${network}&gossip=${pick('flood', 'push')}&client=conflicting`,
      );
      const { trace, index, report } = load(scenario);
      /** @param {number} node */
      const firstVersion = (node) =>
        trace.header.values[
          trace.messages.value[trace.events.message[index.arrivals(Infinity, node)[0]]]
        ];
      const kept = report.payments?.[0].decisions ?? assert.fail('there is no payment');
      return [scenario, kept.every((version, node) => !version || version === firstVersion(node))];
    },
    tries: SOME_TRIES,
  },
  {
    says: about(
      'about-gossip',
      'Payments are signed',
      'Without signatures, a faulty node can pass on a forged payment',
    ),
    examples: [
      [
        'gossip&n=8&t=3&gossip=push&signatures=off',
        'greatest tampered_pm in 10 runs is at least 1',
      ],
      ['gossip&n=8&t=3&gossip=push&signatures=on', 'greatest tampered_pm in 10 runs is 0'],
    ],
  },
  {
    says: [
      ...about(
        'question-versions',
        'Gossip alone cannot ensure this, but a majority vote, oral messages, Ben-Or’s algorithm or a blockchain can, each under its own assumptions',
      ),
      ...about(
        'question-order',
        'Then it is not enough to agree on each payment separately',
        'All nodes must agree on a single ordered list of payments, which is what a blockchain provides',
      ),
      'The hash changes unpredictably, so each new nonce is a throw of the dice',
    ],
    source: `${NAKAMOTO}, sections 2 to 4; the entries of the other algorithms`,
  },
  {
    says: [
      'Messages arrive in time',
      'In the lottery, they arrive long before the next block is found',
      '| Tolerates | no liar | under 1/3 liars | under 1/2 of the com\u00adputing power |',
      '| Open to all | no | no | yes |',
      '| Result | may never come | final | almost final |',
    ],
    source: `Lamport, Shostak and Pease (1982), theorem 1; ${NAKAMOTO}, sections 4 and 11`,
    // The column of the neighbours: one liar, a vote without an end, and a decision that is too early.
    examples: [
      ['neighbours&n=9&graph=star&faulty=0&strategy=split', 'convergence is violated'],
      ['neighbours&n=6&graph=ring&inputs=a,b,a,b,a,b&update=sync', 'stuck_period is 2'],
      ['neighbours&n=25&stop=decided', 'agreement is violated'],
    ],
  },
  {
    says: [
      'A single liar can still choose its vote, but that vote is now the same at every honest node',
      'All honest nodes now hold the same list of votes, and it shows each honest node’s vote correctly',
      'A known group can reach a final decision if messages arrive in time and fewer than a third of its members lie',
    ],
    source: 'Pease, Shostak and Lamport (1980), section 3',
    always: checksVote(1, 2),
    butNot: checksVote(3),
    tries: SOME_TRIES,
  },
  {
    says: [
      'The attack also defeats the oral-messages algorithm',
      'However many rounds it uses, that algorithm needs more than two thirds of the names to be honest',
      'Counting votes is safe only if nobody can invent voters',
    ],
    source: 'Douceur (2002); Lamport, Shostak and Pease (1982), section 2',
    // Three honest generals, and four false names.
    examples: range(1, 6).map((m) => [
      `om&n=7&m=${m}&t=4&messengers=lockstep`,
      'validity is violated',
    ]),
  },
  {
    says: ['This choice can be undone only if the chain forks and a branch without A grows longer'],
    always(pick) {
      const network = `n=${pick(4, 7)}&graph=${pick('ring', 'complete')}&delay=${pick(10, 200)}ms`;
      const scenario = seeded(
        pick,
        `lottery&${network}&client=conflicting&confirmations=1&blocks=4`,
      );
      const { forks, settled, shipped_lost: lost } = run(scenario).report.measures;
      return [scenario, forks > 0 || (settled === 1 && lost === 0)];
    },
    tries: SOME_TRIES,
  },
];
