// The general statements about OM(m), SM(m) and the two generals.

import { range } from 'd3-array';
import { votesOf } from '../../../../www/algorithms/generals/votes.js';
import { strategiesOf } from '../../claims/strategies.js';
import { run } from '../../support/core.js';
import { load } from '../../support/store.js';
import {
  about,
  answer,
  counterexample,
  FEW_TRIES,
  seeded,
  SOME_TRIES,
  someOf,
  succeeds,
  TRIES,
} from './trials.js';

/** @import { Pick } from '../../support/random.js' */
/** @import { Entry, Trial } from './trials.js' */

const LAMPORT = 'Lamport, Shostak and Pease (1982)';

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

/**
 * Whether at most m traitors do no harm, and the generals take m + 1 rounds.
 * @type {(algorithm: string, n: number, m: number) => Trial}
 */
const keepsGuarantees = (algorithm, n, m) => (pick) => {
  const scenario = army(pick, algorithm, n, m, someOf(pick, pick(1, m), n));
  const { violations, rounds } = run(scenario).report;
  return [scenario, violations.length === 0 && rounds === m + 1];
};

/**
 * Whether 2t + m + `more` generals withstand t < m traitors.
 * @type {(more: number) => Trial}
 */
const outvotesFewerThanM = (more) => (pick) => {
  const m = pick(2, 3);
  const t = pick(...range(1, m));
  const n = 2 * t + m + more;
  const scenario = army(pick, 'om', n, m, someOf(pick, t, n));
  return [scenario, succeeds(scenario)];
};

/**
 * Whether some lies of m traitors split the loyal lieutenants.
 * @type {(n: number, m: number, rule: string) => Trial}
 */
const canBeSplit = (n, m, rule) => (pick) => {
  /** @type {Trial} */
  function agrees() {
    const traitors = pick([0, ...someOf(pick, m - 1, n, 1)], someOf(pick, m, n, 1));
    const lies = `faulty=${traitors}&strategy=${pick('split', 'equivocate')}`;
    const scenario = seeded(pick, `om&n=${n}&m=${m}&rule=${rule}&${lies}`);
    return [scenario, answer('agreement', scenario) === 'held'];
  }
  return [
    `v=2&alg=om&n=${n}&t=${m}&rule=${rule}`,
    counterexample(agrees, TRIES, pick) !== undefined,
  ];
};

/** @type {(keys: string) => Trial} */
const twoGeneralsAgree = (keys) => (pick) => {
  const scenario = seeded(
    pick,
    `two-generals&n=2&rounds=${pick(1, 2, 5)}&shares=${pick('0,1', '1,0')}${keys}`,
  );
  return [scenario, succeeds(scenario)];
};

/**
 * Generals who all observe, with any observations, values and strategy.
 * @type {(pick: Pick, n: number, m: number, traitors: number) => string}
 */
function observers(pick, n, m, traitors) {
  const values = pick('', '&values=x,y,z', '&values=1,2,3,4&default=unknown');
  const lies = `faulty=${someOf(pick, traitors, n)}&strategy=${pick('equivocate', pick(...strategiesOf('om')))}`;
  return seeded(pick, `om-all&n=${n}&m=${m}&${lies}${values}`);
}

/**
 * Whether the loyal generals end with one vector and one plan, after m + 1 rounds, and that vector
 * has their observations.
 * @type {(n: number, m: number, traitors: number) => Trial}
 */
const shareVector = (n, m, traitors) => (pick) => {
  const scenario = observers(pick, n, m, traitors);
  const { nodes, inputs, decisions, rounds } = run(scenario).report;
  const loyal = range(n).filter((id) => !load(scenario).trace.header.faulty.includes(id));
  const results = new Set(loyal.map((id) => `${nodes[id].vector} ${decisions[id]}`));
  const isValid = loyal.every((id) => nodes[loyal[0]].vector[id] === inputs[id]);
  return [scenario, results.size === 1 && isValid && rounds === m + 1];
};

/** @type {Entry[]} */
export const GENERALS = [
  {
    says: [
      'As a result, the loyal generals have the same vector even if one of the four generals is a traitor',
      'If they have the same vector, they have the same plan',
      'To defend against Dan’s lies, the generals add a second round of messages, in which each general passes on what the others have reported',
      'Bea also passes on what she heard, so all three loyal generals have the same three reports about Dan and compute the same entry',
      'The entry for a loyal general is always that general’s true observation',
      'Each general passes on the others’ observations, so that all loyal generals compute the traitor’s entry from the same reports',
      'If no value has a majority, they all use the same default',
    ],
    always: shareVector(4, 1, 1),
    butNot: shareVector(4, 0, 1),
  },
  {
    says: about(
      'about-om-all',
      'Agreement: All loyal generals have the same vector, and therefore the same plan',
      'Validity: The entry for a loyal general is that general’s true observation',
      'Termination: Every loyal general decides after m + 1 rounds',
      'The number of traitors, t, is at most m, and there are at least 2t + m + 1 generals',
      'Every message that is sent arrives, and the receiver knows who sent it',
      'A general can also detect a missing message',
    ),
    source: `${LAMPORT}, section 3`,
    always(pick) {
      const m = pick(1, 2);
      const traitors = pick(1, m);
      return shareVector(2 * traitors + m + 1, m, traitors)(pick);
    },
    butNot: shareVector(3, 1, 1),
  },
  {
    says: about(
      'about-om-all',
      'However, the plan also depends on the traitors’ entries, so it may differ from what most loyal generals observed',
    ),
    examples: [
      ['om-all&n=4&t=1&strategy=retreat&inputs=attack,attack,retreat,attack', 'decision of 0 is r'],
    ],
  },
  {
    says: [
      'Without signatures, three generals cannot tolerate one traitor',
      'Without signatures, two traitors are too many for four generals',
      'It also works if each general plays m roles: without signatures, 3m generals cannot tolerate m traitors',
      'With six generals and two traitors, OM(2) can violate validity',
      'Without signatures, it takes at least 3m + 1 generals to tolerate m traitors: four for one traitor, and seven for two',
      'Oral messages need at least 3m + 1 generals',
      ...about(
        'question-three-m',
        'If 3m generals are too few, why do they sometimes still agree?',
      ),
    ],
    source: `${LAMPORT}, section 2, for all other rules`,
    always: (pick) => pick(isDefeated('om', 3, 1), isDefeated('om', pick(4, 5, 6), 2))(pick),
    butNot: isDefeated('sm', 3, 1),
    examples: [
      ['om&n=6&t=2&m=2', 'validity is violated'],
      [
        'om-all&n=3&m=1&faulty=2&strategy=retreat&inputs=attack,retreat,attack',
        'validity is violated',
      ],
    ],
    tries: FEW_TRIES,
  },
  {
    says: [
      'If messages arrive in time, four generals tolerate one traitor',
      'A search is not a proof, but Lamport, Shostak and Pease proved the general rule: in a synchronous network, OM(m) tolerates m traitors among at least 3m + 1 generals',
      'In a synchronous network, it tolerates m traitors among at least 3m + 1 generals',
    ],
    source: `${LAMPORT}, theorem 1`,
    always: (pick) =>
      pick(tolerates('om', pick(4, 4, 5), 1), tolerates('om', pick(7, 7, 8), 2))(pick),
    butNot: tolerates('om', 4, 1, '&loss=0.2'),
  },
  {
    says: ['Among four generals, OM(1) outvotes one traitor'],
    always: tolerates('om', 4, 1),
    butNot: tolerates('om', 3, 1),
  },
  {
    says: [
      'Branches give each general only one vote',
      ...about(
        'question-counting',
        'Because a lie is passed on again and again, and every copy would count as another vote',
        'OM gives each general just one vote, no matter how often its message is passed on',
      ),
    ],
    always(pick) {
      const [scenario, holds] = tolerates('om', 7, 2)(pick);
      const { trace } = load(scenario);
      const loyal = range(1, 7).filter((node) => !trace.header.faulty.includes(node));
      const hasOneVoteEach = loyal.every((node) => {
        const voters = votesOf(trace)
          .list(Infinity, node)
          .map(({ from }) => from);
        return voters.length === 6 && new Set(voters).size === 6;
      });
      return [scenario, holds && hasOneVoteEach];
    },
    butNot: tolerates('om', 7, 2, '&rule=flat'),
  },
  {
    says: ['If only the commander lies, all lieutenants count the same votes in OM(1)'],
    always: (pick) => countSameVotes(army(pick, 'om', pick(3, 4, 5, 8), 1, [0])),
    butNot: (pick) => countSameVotes(army(pick, 'om', 7, 1, [0, 6])),
  },
  {
    says: [
      'If the commander is one of two traitors among seven, OM(2) gives all loyal lieutenants the same votes',
    ],
    always: (pick) => countSameVotes(army(pick, 'om', 7, 2, [0, pick(...range(1, 7))])),
    butNot: (pick) => countSameVotes(army(pick, 'om', 7, 2, someOf(pick, 2, 7))),
  },
  {
    says: [
      'In the branch of a loyal lieutenant, three true reports outvote two lies',
      'The traitors therefore win only their own two branches, and validity holds',
    ],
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
    says: ['It takes m + 1 rounds, and each round multiplies the number of messages'],
    always(pick) {
      const [n, m] = [pick(5, 7, 10), pick(1, 2, 3)];
      const scenario = `v=2&alg=om&n=${n}&m=${m}`;
      const { round } = load(scenario).trace.messages;
      const [before, last] = [m, m + 1].map((one) => round.filter((its) => its === one).length);
      return [scenario, last === before * (n - m - 1) && !round.includes(m + 2)];
    },
    tries: FEW_TRIES,
  },
  {
    says: [
      'A traitor cannot change the order of a loyal commander',
      'A traitor cannot change what a loyal general has signed',
      'Two different orders with valid signatures prove that the commander is a traitor',
      ...about(
        'about-sm',
        'A traitor can withhold a loyal commander’s order, but cannot change it',
      ),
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
      'With signatures, three generals tolerate one traitor if messages arrive in time',
      'With signatures, three generals are enough to tolerate one traitor',
      'If messages arrive in time, SM(m) tolerates m traitors in m + 1 rounds, among any number of generals',
      'Signed messages work with any number of generals',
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
  {
    says: [
      'Loyal lieutenants must agree with each other and obey a loyal commander',
      'OM(m) checks each lieutenant with an OM(m − 1)',
    ],
    source: `${LAMPORT}, conditions IC1 and IC2, and section 3`,
  },
  { says: ['Both algorithms take m + 1 rounds'], source: `${LAMPORT}, sections 3 and 4` },
  {
    says: [
      ...about(
        'about-om',
        'If enough of them are loyal, they outvote the traitors',
        'Agreement: All loyal lieutenants make the same decision',
        'Validity: If the commander is loyal, every loyal lieutenant obeys its order',
        'Termination: Every loyal lieutenant decides after m + 1 rounds',
        'There are at most m traitors and at least 3m + 1 generals',
        'Every message that is sent arrives, and the receiver knows who sent it',
        'A general can also detect a missing message',
      ),
      ...about(
        'question-finished',
        'They count the rounds',
        'After m + 1 rounds, every message has either arrived or will never arrive',
        'A real system needs a timeout to detect this',
        'When the messengers ride in lockstep, each round has a fixed length',
        'Otherwise, Bivouac ends the run when no more messages are in transit',
      ),
    ],
    source: `${LAMPORT}, assumptions A1 to A3, theorem 1 and section 6`,
    always(pick) {
      const m = pick(1, 2);
      return keepsGuarantees('om', 3 * m + pick(1, 2), m)(pick);
    },
    butNot: keepsGuarantees('om', 6, 2),
    tries: SOME_TRIES,
  },
  {
    says: about(
      'about-om',
      'If the actual number of traitors, t, is less than m, then 2t + m + 1 generals are enough',
    ),
    source: `${LAMPORT}, lemma 1 and the induction of theorem 1`,
    always: outvotesFewerThanM(1),
    butNot: outvotesFewerThanM(0),
    tries: SOME_TRIES,
  },
  {
    says: [
      ...about(
        'about-sm',
        'Agreement: All loyal lieutenants make the same decision',
        'Validity: If the commander is loyal, every loyal lieutenant obeys its order',
        'Termination: Every loyal lieutenant decides after m + 1 rounds',
        'There are at most m traitors',
        'The number of generals does not matter',
        'Nobody can forge a loyal general’s signature, and anyone can verify it',
        'Traitors can sign for each other',
        'Bivouac only records who signed what, and does not compute real signatures',
        'Every message arrives within its round',
      ),
      'A real third signature would come from a loyal lieutenant, who would already have passed the order on',
    ],
    source: `${LAMPORT}, assumption A4 and theorem 2`,
    always(pick) {
      const m = pick(1, 2, 3);
      return keepsGuarantees('sm', m + pick(2, 4), m)(pick);
    },
    tries: SOME_TRIES,
  },
  {
    says: about(
      'about-om',
      'The alternative rule, counting every message as a vote, is not safe: two traitors can make the loyal lieutenants disagree, no matter how large the army is',
    ),
    always: (pick) => canBeSplit(pick(...range(7, 16)), 2, 'flat')(pick),
    butNot: canBeSplit(7, 2, 'recursive'),
    tries: FEW_TRIES,
  },
  {
    says: about(
      'question-three-m',
      'If the m traitors always say “retreat”, all loyal lieutenants retreat, so they do agree',
      'But if the order was “attack”, they have disobeyed it, which violates validity',
    ),
    always(pick) {
      const m = pick(1, 2, 3);
      const traitors = someOf(pick, m, 3 * m);
      const keys = `n=${3 * m}&m=${m}&faulty=${traitors}&order=${pick('attack', 'retreat')}`;
      const scenario = `v=2&alg=om&${keys}&strategy=retreat`;
      const { decisions } = run(scenario).report;
      return [
        scenario,
        range(1, 3 * m).every((id) => traitors.includes(id) || decisions[id] === 'r'),
      ];
    },
    tries: SOME_TRIES,
  },
  {
    says: about(
      'question-three-m',
      'With other lies, two or more traitors can violate agreement as well',
    ),
    always: (pick) => pick(canBeSplit(6, 2, 'recursive'), canBeSplit(9, 3, 'recursive'))(pick),
    butNot: canBeSplit(3, 1, 'recursive'),
    tries: FEW_TRIES,
  },
  {
    says: [
      'However many receipts they exchange, losing the last one makes a general attack alone',
      'If any message can be lost, no algorithm can guarantee both that two generals always act alike and that they follow the order when nothing is lost',
      'This is the two generals problem',
      'General 1 cannot know whether its receipt arrived, so it attacks alone',
      'But nobody confirms the last message, so its sender attacks whether or not that message arrives',
      ...about(
        'about-two-generals',
        'If the last message is lost, one general may attack alone, no matter how many receipts they exchange',
      ),
    ],
    source: 'Gray (1978), section 5.8.3.3, for all other rules',
    always(pick) {
      const rounds = pick(...range(1, 12));
      const last = `drop-${(rounds + 1) % 2}-to-${rounds % 2}-msg-${Math.ceil(rounds / 2)}`;
      const scenario = `v=2&alg=two-generals&n=2&rounds=${rounds}&schedule=${last}`;
      return [scenario, answer('agreement', scenario) === 'violated'];
    },
    tries: SOME_TRIES,
  },
  {
    says: about(
      'about-two-generals',
      'Agreement: Both generals make the same decision',
      'Both generals are loyal, and every message arrives within its round',
    ),
    always: twoGeneralsAgree(''),
    butNot: twoGeneralsAgree('&loss=0.3'),
    tries: SOME_TRIES,
  },
];
