// The general statements about the programs of the library. The checker searches each program in the
// fault model of its first line (tests/core/checker/library.rs). These trials follow the words of its
// assumptions instead, which also admit other sizes, and crashes together with lies.

import { range } from 'd3-array';
import { libraryAlgorithm } from '../../../../www/programs/library.js';
import { strategiesOf } from '../../claims/strategies.js';
import { run } from '../../support/core.js';
import { IS_LONG } from '../../support/level.js';
import { about, crashes, delays, scheduled, seeded, SOME_TRIES, someOf } from './trials.js';

/** @import { RunReport } from '../../../../www/pkg/types.js' */
/** @import { Pick } from '../../support/random.js' */
/** @import { Entry, Trial } from './trials.js' */

/**
 * @typedef {object} Model the scenarios that some assumptions admit
 * @property {number[][]} sizes pairs of n and f. Each run has f faulty nodes
 * @property {boolean} [lies] whether faulty nodes may be Byzantine; they may always crash
 * @property {boolean} [restarts] whether crashed nodes may come back
 * @property {boolean} [isAsync] whether messages may be late
 * @property {number} [firstFaulty] 1 if node 0 is never faulty
 * @property {number} [extraCrashes] faults beyond f
 * @property {string} [keys] further settings
 */

/** @type {(pick: Pick, algorithm: string, model: Model) => { scenario: string, n: number, f: number }} */
function draw(pick, algorithm, model) {
  const { sizes, lies, restarts, isAsync, firstFaulty = 0, extraCrashes = 0, keys = '' } = model;
  const [n, f] = pick(...sizes);
  const crashed = someOf(pick, f + extraCrashes, n, firstFaulty);
  const liars = crashed.splice(0, lies ? pick(f, f, f - 1) : 0);
  const strategy = pick('equivocate', 'split', pick(...strategiesOf('program')));
  const schedule = scheduled([
    ...crashes(pick, crashed, n),
    ...(restarts ? crashed.slice(pick(0, 1)).map((node) => `restart-${node}-at-300ms`) : []),
    ...(isAsync ? delays(pick, n) : []),
  ]);
  const faults = liars.length > 0 ? `&faulty=${liars}&strategy=${strategy}` : '';
  return { scenario: seeded(pick, `${algorithm}&n=${n}&f=${f}${faults}${schedule}${keys}`), n, f };
}

/**
 * Whether a program violates no property, and leaves none open.
 * @param {string} algorithm
 * @param {Model} model
 * @param {(report: RunReport, size: { n: number, f: number }) => boolean} [also] a further guarantee
 * @returns {Trial}
 */
const holds =
  (algorithm, model, also = () => true) =>
  (pick) => {
    const { scenario, ...size } = draw(pick, algorithm, model);
    const { report } = run(scenario);
    const isKept = Object.values(report.verdict).every(
      (one) => one === 'held' || one === 'vacuous',
    );
    return [scenario, isKept && also(report, size)];
  };

/**
 * The trials of a program that tolerates f faults, but not a crash on top of them.
 * @param {Parameters<typeof holds>} parameters
 */
function toleratesF(...[algorithm, model, also]) {
  // A small run in which all start with B fails soonest, because programs fall back on A.
  const { sizes, keys = '&shares=0,1' } = model;
  const beyond = { ...model, sizes: sizes.slice(0, 1), keys, extraCrashes: 1 };
  return {
    always: holds(algorithm, model, also),
    butNot: holds(algorithm, beyond),
    tries: SOME_TRIES,
  };
}

/** @type {(times: number) => (report: RunReport, size: { f: number }) => boolean} */
const takesPhasesOf =
  (times) =>
  ({ rounds }, { f }) =>
    rounds === times * (f + 1);

// prettier-ignore
const SIZES = {
  above2F: [[3, 1], [4, 1], [5, 2]],
  above3F: [[4, 1], [5, 1], IS_LONG ? [7, 2] : [6, 1]],
  above4F: [[5, 1], [6, 1], [9, 2]],
  oneFault: [[4, 1], [5, 1], [6, 1]],
  allButOne: [[3, 2], [4, 1], [4, 3], [5, 2]],
};

/** @type {Model} */
const REPLICAS = { sizes: SIZES.above2F, restarts: true, isAsync: true };
const RAFT = { ...REPLICAS, keys: '&loss=0.1&requests=on&stop=decided&until=20s' };
/** A command is committed within three seconds only if an early election succeeds. */
const ELECTION = { sizes: [[4, 0]], keys: '&jitter=0&requests=on&stop=decided&until=3s' };
const PAXOS = { ...REPLICAS, keys: '&loss=0.1&until=20s' };
const COMMIT = { sizes: SIZES.allButOne, keys: '&shares=9,1' };

/** One Byzantine node is within f, but then a crash is not. A random search rarely finds this run. */
const LIE_AND_CRASH =
  'n=4&f=1&faulty=0&strategy=honest&inputs=b,b,b,b&schedule=drop-0-to-2,drop-0-to-3,crash-1-to-3-msg-1';

const WITH_GAP = libraryAlgorithm('missing-line')?.program ?? '';
/** @param {string} program */
const asBroadcast = (program) => `program&py=${encodeURIComponent(program)}`;

/** @type {Entry[]} */
export const PROGRAMS = [
  {
    says: about(
      'about-abd',
      'Linearizability: Each operation appears to take effect at a single moment between its request and its response',
      'Termination: A correct node answers each command that reaches it',
      'Fewer than half of the nodes crash, and none is Byzantine',
      'Every message eventually arrives, but may be delayed arbitrarily',
      'Clients do not retry, because a put sent to a second node would take effect twice',
    ),
    source: 'Attiya, Bar-Noy and Dolev (1995)',
    always: holds('abd', { sizes: SIZES.above2F, isAsync: true, keys: '&commands=2' }),
    tries: SOME_TRIES,
  },
  {
    says: about(
      'about-chang-roberts',
      'Agreement: All nodes elect the node with the greatest identifier and decide that node’s input',
      'Termination: The election takes between 2n − 1 and n(n + 1)/2 messages',
      'The announcement takes n more',
      'The nodes form a ring, and none is faulty',
      'Identifiers are unique',
      'Here, a node’s identifier is its input, and ties are broken by node number',
      'Every message eventually arrives, but may be delayed arbitrarily',
    ),
    source: 'Chang and Roberts (1979)',
    ...toleratesF(
      'chang-roberts',
      { sizes: range(3, 9).map((n) => [n, 0]), keys: '&jitter=0.9' },
      ({ messages: { sent } }, { n }) => sent - n >= 2 * n - 1 && sent - n <= (n * (n + 1)) / 2,
    ),
  },
  {
    says: about(
      'about-consistency',
      'Agreement: All correct nodes end up with the same vector, and therefore the same plan',
      'The vector contains the input of every correct node',
      'At most one node crashes or is Byzantine, and there are at least four nodes',
      'The network is synchronous: every message arrives within its round',
    ),
    source: 'Pease, Shostak and Lamport (1980), section 2',
    ...toleratesF('consistency', { sizes: SIZES.oneFault, lies: true }),
  },
  {
    says: about(
      'about-dolev-strong',
      'Agreement: No two honest nodes decide differently',
      'Validity: If node 0 is correct, the correct nodes decide its input',
      'Termination: All correct nodes decide after f + 1 rounds',
      'At most f nodes crash or are Byzantine',
      'Nobody can forge the signature of an honest node',
      'The network is synchronous: every message arrives within its round',
    ),
    source: 'Dolev and Strong (1983)',
    always: holds('dolev-strong', { sizes: SIZES.allButOne, lies: true }, takesPhasesOf(1)),
    examples: [[`dolev-strong&${LIE_AND_CRASH}`, 'agreement is violated']],
    tries: SOME_TRIES,
  },
  {
    says: about(
      'about-eig',
      'Agreement: No two honest nodes decide differently',
      'Validity: If all honest nodes have the same input, the correct nodes decide that value',
      'Termination: All correct nodes decide after f + 1 rounds',
      'At most f nodes crash or are Byzantine, and n > 3f',
      'The network is synchronous: every message arrives within its round',
    ),
    source: 'Lynch (1996), section 6.3',
    ...toleratesF('eig', { sizes: SIZES.above3F, lies: true }, takesPhasesOf(1)),
  },
  {
    says: about(
      'about-floodset',
      'Agreement: No two honest nodes decide differently',
      'Validity: The decision is the input of some node',
      'Termination: All correct nodes decide after f + 1 rounds',
      'At most f nodes crash, and none is Byzantine',
      'The network is synchronous: every message arrives within its round',
    ),
    source: 'Lynch (1996), section 6.2',
    always: holds('floodset', { sizes: SIZES.allButOne, keys: '&values=4' }, takesPhasesOf(1)),
    butNot: holds('floodset', { sizes: SIZES.oneFault, lies: true, keys: '&shares=0,1' }),
    tries: SOME_TRIES,
  },
  {
    says: about(
      'about-leader',
      'Agreement: No two honest nodes decide differently',
      'Validity: If node 0 is correct, the correct nodes decide its input',
      'Node 0 is honest',
      'Every message eventually arrives, but may be delayed arbitrarily',
    ),
    always: holds('leader', { sizes: SIZES.allButOne, lies: true, isAsync: true, firstFaulty: 1 }),
    butNot: holds('leader', { sizes: SIZES.oneFault, lies: true }),
    tries: SOME_TRIES,
  },
  {
    says: [
      ...about(
        'about-missing-line',
        'Agreement: No two honest nodes decide differently',
        'Validity: If node 0 is correct, the correct nodes decide its input',
        'The missing line has been filled in',
        'There are at least four nodes, and at most one of them crashes or is Byzantine',
        'The network is synchronous: every message arrives within its round',
      ),
      'Each node passes the order on to the others',
    ],
    source: 'Lamport, Shostak and Pease (1982), OM(1)',
    always: holds(asBroadcast(WITH_GAP.replace(/pass$/m, 'me.broadcast(message.value)')), {
      sizes: SIZES.oneFault,
      lies: true,
    }),
    // Without the line, even an honest node 0 is not enough.
    butNot: holds('missing-line', { sizes: SIZES.oneFault, keys: '&shares=0,1' }),
    tries: SOME_TRIES,
  },
  {
    says: [
      ...about(
        'about-paxos',
        'Agreement: No two honest nodes decide differently',
        'Validity: The decision is a value that some node has proposed',
        'Nodes may crash and restart, but none is Byzantine',
        'They store their promises and accepted values on disk',
        'Messages may be late, lost or duplicated',
      ),
      'Asking a majority is enough, because any two majorities share a node',
      'Two proposers can delay the decision for ever, but they can never cause two different decisions',
      'If a value is already chosen, at least one answer comes from a node that accepted it',
      'If the answers contain accepted values, the proposer takes the one with the highest ballot',
      'A proposer first collects promises from a majority',
      'It then proposes the accepted value with the highest ballot among the answers, or its own value if there is none',
      'If nobody lies or forgets, at most one value is chosen, but competing proposers can delay the choice',
      'Once a majority has made a promise for a ballot, none of those nodes votes in a lower ballot',
    ],
    source: 'Lamport (2001), sections 2.2 and 2.4',
    always: holds('paxos', PAXOS),
    tries: SOME_TRIES,
  },
  {
    says: about(
      'about-paxos',
      'Termination: A proposer decides if a majority answers before its timer expires and no other proposer interferes',
    ),
    always: holds('paxos', { sizes: SIZES.above2F, keys: '&delay=20ms' }),
    butNot: holds('paxos', { sizes: SIZES.above2F, keys: '&delay=200ms' }),
    tries: SOME_TRIES,
  },
  {
    says: [
      ...about(
        'about-pbft',
        'Agreement: No two honest nodes decide differently',
        'Termination: The correct nodes decide in a view with a correct primary, if all their messages arrive in time',
        'At most f nodes crash or are Byzantine, and n > 3f',
        'Nobody can forge the signature of an honest node',
        'Every message eventually arrives, but may be delayed arbitrarily',
      ),
      'With one liar among four nodes, any two quorums share an honest node',
      'A node should decide only when enough other nodes know about the quorum too',
      'The second vote tells a node whether enough others are prepared too',
      'Any three of the four nodes include one of those two',
      'The new primary therefore has to show a proof for B, and the others refuse any other value',
      'While you are the primary, only one value can get a quorum',
      'If a node decides that value, the proofs carry it into the next view',
      'If messages eventually arrive in time, PBFT tolerates f liars among 3f + 1 nodes by using quorums of 2f + 1 nodes',
      'The prepare vote ensures that only one value can win in a view',
      'The commit vote ensures that a decided value survives every view change',
    ],
    source: 'Castro and Liskov (1999), section 4.5',
    ...toleratesF('pbft', { sizes: SIZES.above3F, lies: true, isAsync: true }),
  },
  {
    says: about(
      'about-phase-king',
      'Each of the f + 1 phases has a different king, so at least one king is correct',
      'Agreement: No two honest nodes decide differently',
      'Validity: If all honest nodes have the same input, the correct nodes decide that value',
      'Termination: All correct nodes decide after 2(f + 1) rounds',
      'At most f nodes crash or are Byzantine, and n > 4f',
      'The network is synchronous: every message arrives within its round',
    ),
    source: 'Berman, Garay and Perry (1989)',
    ...toleratesF('phase-king', { sizes: SIZES.above4F, lies: true }, takesPhasesOf(2)),
  },
  {
    says: [
      ...about(
        'about-raft',
        'Election Safety: There is at most one leader per term',
        'Leader Completeness: A leader’s log contains all entries that were committed in earlier terms',
        'State Machine Safety: No two nodes commit different entries at the same index',
        'Termination: A command is committed if a leader receives it and stays in contact with a majority for long enough',
        'Nodes may crash and restart, but none is Byzantine',
        'Each node stores its term, vote and log on disk',
        'Messages may be late, lost or duplicated',
      ),
      'A node that sees a higher term adopts it and becomes a follower',
      'So a term never has two leaders',
      'A follower that hears no heartbeat starts an election in a new term',
      'A candidate needs votes from a majority of all nodes, so each term has at most one leader',
      'At most one side of a partition contains a majority, so the two leaders cannot commit conflicting commands',
      'An entry that was never committed can be replaced',
      'A leader commits an entry from its own term once a majority has stored it',
      'This also commits all earlier entries in its log',
      'The election restriction ensures that every later leader has all committed entries',
    ],
    source: 'Ongaro and Ousterhout (2014), figures 2, 3 and 8',
    always: holds('raft', RAFT),
    tries: SOME_TRIES,
  },
  {
    says: ['To tolerate f crashes, Raft needs 2f + 1 nodes'],
    ...toleratesF('raft', {
      sizes: [
        [3, 1],
        [5, 2],
      ],
      keys: '&requests=on&stop=decided',
    }),
  },
  {
    says: [
      'If the timers are random and much longer than a message takes, repeated split votes are unlikely',
    ],
    source: 'Ongaro and Ousterhout (2014), sections 5.6 and 9.3',
    always: holds('raft', ELECTION),
    butNot: holds('raft', {
      ...ELECTION,
      keys: `${ELECTION.keys}&constants=ELECTION_TIMEOUT_MAX:150`,
    }),
    tries: SOME_TRIES,
  },
  {
    says: about(
      'about-reliable-broadcast',
      'Agreement: No two honest nodes decide differently',
      'Validity: If node 0 is correct, the correct nodes decide its input',
      'Totality: If one honest node decides, all correct nodes do',
      'At most f nodes crash or are Byzantine, and n > 3f',
      'Every message eventually arrives, but may be delayed arbitrarily',
    ),
    source: 'Bracha (1987)',
    ...toleratesF('reliable-broadcast', { sizes: SIZES.above3F, lies: true, isAsync: true }),
  },
  {
    says: about(
      'about-signed-messages',
      'Agreement: No two honest nodes decide differently',
      'Validity: If node 0 is correct, the correct nodes decide its input',
      'At most f nodes crash or are Byzantine',
      'Nobody can forge the signature of an honest node',
      'The network is synchronous: every message arrives within its round',
      'Two different orders prove that node 0 is faulty',
    ),
    source: 'Lamport, Shostak and Pease (1982), theorem 2',
    always: holds('signed-messages', { sizes: SIZES.allButOne, lies: true }),
    examples: [[`signed-messages&${LIE_AND_CRASH}`, 'agreement is violated']],
    tries: SOME_TRIES,
  },
  {
    says: about(
      'about-three-phase-commit',
      'Agreement: No two honest nodes decide differently',
      'Validity: The nodes commit only if all of them voted to commit',
      'Termination: All correct nodes decide, even if coordinators crash',
      'Nodes may crash, but none is Byzantine',
      'The network is synchronous: every message arrives within its round',
    ),
    source: 'Skeen (1981)',
    always: holds('three-phase-commit', COMMIT),
    examples: [
      ['three-phase-commit&n=3&inputs=a,a,a&schedule=drop-0-to-1', 'agreement is violated'],
    ],
    tries: SOME_TRIES,
  },
  {
    says: about(
      'about-two-phase-commit',
      'Agreement: No two honest nodes decide differently',
      'Validity: The nodes commit only if all of them voted to commit',
      'Termination: All correct nodes decide, unless the coordinator crashes',
      'Nodes may crash, but none is Byzantine',
      'The network is synchronous: every message arrives within its round',
    ),
    source: 'Gray (1978)',
    always: holds('two-phase-commit', { ...COMMIT, firstFaulty: 1 }),
    butNot: holds('two-phase-commit', COMMIT),
    tries: SOME_TRIES,
  },
  {
    says: [
      'One failing run proves that a program does not tolerate the faults in that run',
      'A check that finds nothing is not a proof, however many random runs it tries',
      ...about(
        'about-program',
        'Bivouac checks whether these properties hold in a given run',
        'It cannot prove that they hold in every run',
      ),
    ],
    source: 'Dijkstra (1970). runs.test.js has a program whose defect 100 tries miss',
  },
];
