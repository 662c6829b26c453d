// The general statements about Ben-Or's algorithm.

import { range } from 'd3-array';
import { eventKind } from '../../../../www/trace/decode.js';
import { NO_PROPOSAL } from '../../../../www/trace/votes.js';
import { strategiesOf } from '../../claims/strategies.js';
import { run } from '../../support/core.js';
import { load } from '../../support/store.js';
import { about, crashes, delays, scheduled, seeded, SOME_TRIES, someOf } from './trials.js';

/** @import { Pick } from '../../support/random.js' */
/** @import { Entry, Trial } from './trials.js' */

const BEN_OR = 'Ben-Or (1983)';

/**
 * A run with f faulty nodes and late messages. Under protocol B, some of the faulty nodes lie.
 * @type {(pick: Pick, variant: string, n: number, f: number) => string}
 */
function faultyRun(pick, variant, n, f) {
  const faulty = someOf(pick, f, n);
  const liars = faulty.splice(0, variant === 'crash' ? 0 : pick(f, f - 1));
  const lies =
    liars.length > 0 ? `&faulty=${liars}&strategy=${pick(...strategiesOf('ben-or'))}` : '';
  const schedule = scheduled([...crashes(pick, faulty, n), ...delays(pick, n)]);
  return seeded(pick, `ben-or&n=${n}&f=${f}&variant=${variant}&rounds=300${lies}${schedule}`);
}

/**
 * Whether all properties hold with `more` nodes above the bound, which is 2f or 5f.
 * @type {(variant: string, ...more: number[]) => Trial}
 */
const toleratesWith =
  (variant, ...more) =>
  (pick) => {
    const f = variant === 'crash' ? pick(1, 2) : 1;
    const scenario = faultyRun(pick, variant, (variant === 'crash' ? 2 : 5) * f + pick(...more), f);
    const { violations, verdict } = run(scenario).report;
    return [scenario, violations.length === 0 && verdict.termination === 'held'];
  };

/**
 * What a node has sent, counted and done in each round, until it decides. The trace omits its
 * messages to itself, which arrive before any other that is still on its way.
 * @param {import('../../../../www/trace/decode.js').Trace} trace
 * @param {number} node
 */
function roundsOf(trace, node) {
  const { events, messages } = trace;
  const own = range(events.length).filter((event) => events.node[event] === node);
  /** @type {(kind: string, round: number) => number[]} */
  const eventsIn = (kind, round) =>
    own.filter((event) => eventKind(trace, event) === kind && events.round[event] === round);
  /** @type {(kind: string, round: number, phase: number) => number[]} */
  const inPhase = (kind, round, phase) =>
    eventsIn(kind, round).filter((event) => messages.phase[events.message[event]] === phase);
  /** @param {number} event */
  const valueOf = (event) => messages.value[events.message[event]];
  /** @type {(round: number, phase: number) => number[]} */
  function counted(round, phase) {
    const [sending] = inPhase('send', round, phase);
    const arrivals = inPhase('arrive', round, phase);
    const early = arrivals.filter((event) => event < sending);
    return (early.length >= 3 ? early : [sending, ...arrivals.slice(0, 2)]).map(valueOf);
  }
  const decision = own.find((event) => eventKind(trace, event) === 'decide');
  return range(1, decision === undefined ? 1 : events.round[decision] + 1).map((round) => ({
    values: counted(round, 1),
    proposal: valueOf(inPhase('send', round, 2)[0]),
    proposals: counted(round, 2).filter((value) => value !== NO_PROPOSAL),
    hasTossed: eventsIn('toss', round).length > 0,
    hasDecided: eventsIn('decide', round).length > 0,
    nextValue: valueOf(inPhase('send', round + 1, 1)[0]),
  }));
}

/**
 * Whether five nodes follow a rule in every round.
 * @type {(rule: (round: ReturnType<typeof roundsOf>[number]) => boolean) => Trial}
 */
const follow = (rule) => (pick) => {
  const schedule = scheduled(crashes(pick, someOf(pick, pick(0, 1, 2), 5), 5));
  const scenario = seeded(pick, `ben-or&n=5&f=2&variant=crash${schedule}`);
  const { trace, report } = load(scenario);
  const correct = report.nodes.filter((node) => node.correct);
  const rounds = correct.flatMap(({ id }) => roundsOf(trace, id));
  return [scenario, rounds.length >= correct.length && rounds.every(rule)];
};

/** @param {number[]} values */
const thrice = (values) =>
  values.find((value) => values.filter((other) => other === value).length >= 3);

/** @type {Entry[]} */
export const RANDOMISED = [
  {
    says: [
      'Each round of Ben-Or’s algorithm has two phases',
      'If a node sees that a majority of all five nodes hold the same value, it proposes that value to everyone',
      'Otherwise it sends “?”',
      '| three | decides on that value |',
      '| one or two | adopts that value |',
      '| none | tosses a coin |',
    ],
    source: `${BEN_OR}, protocol A`,
    always: follow(
      ({ values, proposal, proposals, hasTossed, hasDecided, nextValue }) =>
        proposal === (thrice(values) ?? NO_PROPOSAL) &&
        hasDecided === proposals.length >= 3 &&
        hasTossed === (proposals.length === 0) &&
        proposals.every((value) => value === nextValue),
    ),
    // Without the second exchange, a node would toss whenever its three values differ.
    butNot: follow(({ values, hasTossed }) => hasTossed === (thrice(values) === undefined)),
    tries: SOME_TRIES,
  },
  {
    says: [
      'To tolerate f crashes, Ben-Or’s algorithm needs more than 2f nodes',
      'By tossing coins, the nodes reach a decision with probability 1, even in an asynchronous network',
      'The coins affect when the nodes decide, but cannot cause a disagreement',
      'The probability that they never match is zero',
      ...about('about-ben-or', 'Protocol A tolerates f crashes if n > 2f'),
    ],
    source: `${BEN_OR}, theorem 1`,
    always: toleratesWith('crash', 1, 2),
    butNot: toleratesWith('crash', 0),
    tries: SOME_TRIES,
  },
  {
    says: [
      'Ben-Or’s stricter version tolerates f liars if there are more than 5f nodes',
      'To tolerate f liars, its stricter version needs more than 5f nodes',
      ...about(
        'about-ben-or',
        'Agreement: No two honest nodes decide differently',
        'Termination: With probability 1, every correct node eventually decides',
        'The number of rounds is random',
        'Protocol B tolerates f Byzantine nodes, which may lie or crash, if n > 5f',
        'Every message arrives eventually, but there is no limit on how long it may take',
      ),
      ...about(
        'question-rounds',
        'Ben-Or’s algorithm is randomised, so it may take one round or a great many',
      ),
    ],
    source: `${BEN_OR}, theorem 2`,
    always: toleratesWith('byzantine', 1, 2),
    butNot: toleratesWith('byzantine', 0),
    tries: SOME_TRIES,
  },
  {
    says: about(
      'about-ben-or',
      'Validity: If all honest nodes start with the same value, the correct nodes decide on that value in the first round',
    ),
    always(pick) {
      const [variant, n, f] = pick(['crash', 5, 2], ['byzantine', 6, 1], ['byzantine', 11, 2]);
      const value = pick('a', 'b');
      const scenario = `${faultyRun(pick, `${variant}`, +n, +f)}&inputs=${Array(n).fill(value)}`;
      const { trace, report } = load(scenario);
      const inFirstRound = range(trace.events.length)
        .filter((event) => eventKind(trace, event) === 'decide' && trace.events.round[event] === 1)
        .map((event) => trace.events.node[event]);
      const correct = report.nodes.filter((node) => node.correct);
      return [
        scenario,
        correct.every(({ id, decision }) => decision === value && inFirstRound.includes(id)),
      ];
    },
    tries: SOME_TRIES,
  },
  {
    says: ['An algorithm that tolerates crashes does not necessarily tolerate lies'],
    examples: [
      [
        'ben-or&n=5&t=2&variant=crash&strategy=split&seed=17174819183172863288',
        'agreement is violated',
      ],
    ],
  },
  {
    says: ['The nodes no longer have to wait until many separate coins happen to match'],
    source: 'Rabin (1983)',
  },
  {
    says: [
      'If messages can take any length of time and one node may crash, no deterministic algorithm can guarantee that the nodes agree on one of their initial values',
      ...about(
        'about-ben-or',
        'If messages can be delayed for any length of time and even one node may crash, no deterministic algorithm can guarantee a decision (the FLP theorem)',
      ),
      ...about(
        'question-coins',
        'Because no deterministic algorithm can guarantee a decision if messages can be delayed for any length of time and even one node may crash (Fischer, Lynch and Paterson, 1985)',
      ),
    ],
    source: 'Fischer, Lynch and Paterson (1985), theorem 1',
  },
];
