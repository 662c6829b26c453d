// The claims that are made only if every general observes (`om-all`), and its random scenarios. It
// shares all others with OM(m).

import { group } from 'd3-array';
import { randomFaults } from '../../faults.js';
import { strategiesOf } from '../../strategies.js';
import { areNodes, colourOf, fact, letterOf, sentence, take } from '../oracle.js';
import { happened, isSent } from '../shared/events.js';
import { hasObservingStage } from '../shared/stage.js';
import { isLieReported } from '../shared/story.js';
import { aboutGeneral } from './details.js';
import { looksOf, voteLooks, whileFollowing } from './follow.js';
import { oracles as generals, randomDelay, randomTraitors, randomValues } from './index.js';
import { nearest, textsIn } from './stage.js';
import {
  beginsRound,
  hasTooFewGenerals,
  hasTwoLoyal,
  isEntryOf,
  isLabelled,
  passesOn,
  traitorsOf,
} from './story.js';
import { decisionOf, defaultOf, depthOf, hasPlans, majorityOf, reportsOf } from './votes.js';

/** @import { RunRecord } from '../../record.js' */
/** @import { Context } from '../oracle.js' */

/**
 * What a general has for each general, by id. An entry is `?` until it is certain.
 * @type {(run: RunRecord, tick: number, node: number) => string[]}
 */
const vectorOf = (run, tick, node) => run.nodes.map(reportsOf(run, tick, node).voteOf);

/**
 * Whether a general has decided on a vector. A long one may be shortened.
 * @type {(context: Context, node: number, said: string[]) => boolean}
 */
function hasVector({ run, tick }, node, said) {
  const vector = vectorOf(run, tick, node);
  const isShortened = said.at(-1) === '…' && said.length <= vector.length;
  const expected = isShortened ? [...vector.slice(0, said.length - 1), '…'] : vector;
  return decisionOf(run, tick, node) !== undefined && String(said) === String(expected);
}

/**
 * The generals that have decided while they were loyal, each with its vector.
 * @type {(context: Context) => Map<number, string[]>}
 */
const loyalVectors = ({ run, tick }) =>
  new Map(
    run
      .upTo(tick, 'decide')
      .filter((event) => !run.isByzantine(event.tick - 1, event.node))
      .map(({ node }) => [node, vectorOf(run, tick, node)]),
  );

/** @type {(context: Context) => string[][]} the vectors of the generals that are loyal to the end */
const correctVectors = (context) =>
  context.run.correct.flatMap((node) => {
    const vector = loyalVectors(context).get(node);
    return vector ? [vector] : [];
  });

/** @type {(vectors: Iterable<string[]>) => boolean} */
const areEqual = (vectors) => new Set(Array.from(vectors, String)).size <= 1;

/**
 * Whether a general was loyal and running until the last round ended.
 * @type {(run: RunRecord, node: number) => boolean}
 */
function wasLoyal(run, node) {
  const tick = (run.all('decide')[0]?.tick ?? run.end) - 1;
  return !run.isByzantine(tick, node) && !run.isCrashed(tick, node);
}

/** @type {(run: RunRecord, vectors: Iterable<string[]>, ids: number[]) => boolean} */
const haveObservations = (run, vectors, ids) =>
  [...vectors].every((vector) => ids.every((id) => vector[id] === run.inputs[id]));

/** @type {(context: Context) => boolean} */
function hasWrongEntry(context) {
  const { run } = context;
  const loyal = run.nodes.filter((node) => wasLoyal(run, node));
  return !haveObservations(run, loyalVectors(context).values(), loyal);
}

/**
 * A sentence about the plan of the general whose vector the passage has just given. `isMajority` is
 * whether it says that a value has a majority, if it says so.
 * @type {(pattern: string, isMajority?: boolean) => import('../oracle.js').Oracle}
 */
const aboutPlan = (pattern, isMajority) =>
  aboutGeneral(
    pattern,
    ({ run, tick, node, votes }, value) =>
      hasPlans(run) &&
      value === decisionOf(run, tick, node) &&
      value === (majorityOf(votes) ?? defaultOf(run)) &&
      [undefined, majorityOf(votes) !== undefined].includes(isMajority),
  );

const story = [
  sentence(
    'Every general has observed the enemy.',
    ({ run }) => run.inputs.length === run.nodes.length,
  ),
  sentence('Will the loyal ones agree on who saw what?', ({ tick }) => tick === 0),
  sentence('Round 1: the generals tell each other what they have observed.', (context) =>
    beginsRound(context, 1),
  ),
  sentence('Round 2: the generals pass on the observations that they received.', (context) =>
    passesOn(context, 2),
  ),
  sentence(
    'Round {number}: the generals pass on the reports from round {number}.',
    (context, round, previous) => passesOn(context, round) && previous === round - 1,
  ),
  sentence(
    '{node} lied: it observed {value}, but told {node} {value}{, which never arrived|, too late|}.',
    (context, ...[from, held, to, value, remark]) =>
      held === context.run.inputs[from] &&
      isLieReported(
        context,
        [from, to, value, held],
        (lie) =>
          lie.round === 1 &&
          isEntryOf(context, lie) &&
          (remark === ', too late') === (lie.outcome === 'late'),
      ),
  ),
  sentence('{node} computed the vector {vector}.', (context, node, vector) => {
    context.node = node;
    return (
      isLabelled(context, depthOf(context.run) + 1) &&
      happened(context, 'decide', { node }) &&
      hasVector(context, node, vector)
    );
  }),
  sentence('The loyal generals agree on the vector {vector}.', (context, vector) => {
    const { correct } = context.run;
    context.node = correct[0];
    return (
      correct.length > 0 &&
      correct.every((node) => hasVector(context, node, vector)) &&
      areEqual(correctVectors(context))
    );
  }),
  sentence(
    'The loyal generals computed {number} different vectors.',
    (context, count) => count === new Set(correctVectors(context).map(String)).size,
  ),
  sentence(
    '{number} of {number} loyal general[s|] completed a vector.',
    (context, count, all) =>
      count === correctVectors(context).length && all === context.run.correct.length,
  ),
  aboutPlan('Most of the entries say {value}, so that is the general’s plan.', true),
  aboutPlan('Their plan is {value}.'),
  aboutPlan('No value has a majority in this vector, so the plan is the default: {value}.', false),
  sentence(
    'The loyal generals have different vectors.',
    (context) => !areEqual(loyalVectors(context).values()),
  ),
  sentence('At least one vector misreports what a loyal general observed.', hasWrongEntry),
  sentence(
    'In {node}’s vector, the entry for {node} is {value}, but in {node}’s it is {value}.',
    (context, ...[first, about, one, last, other]) =>
      one !== other &&
      loyalVectors(context).get(first)?.[about] === one &&
      loyalVectors(context).get(last)?.[about] === other,
  ),
  sentence(
    '{node} is loyal and observed {value}, but its entry in {node}’s vector is {value}.',
    (context, ...[about, observed, node, entry]) =>
      wasLoyal(context.run, about) &&
      observed === context.run.inputs[about] &&
      entry !== observed &&
      loyalVectors(context).get(node)?.[about] === entry,
  ),
  sentence(
    'No property was violated, but the algorithm gives no guarantee with {number} traitor[s|].',
    ({ run }, traitors) =>
      run.report.violations.length === 0 &&
      traitors === traitorsOf(run) &&
      hasTwoLoyal(run) &&
      (hasTooFewGenerals(run) || traitors > depthOf(run)),
  ),
  sentence(
    'OM({number}) is guaranteed to tolerate {number} traitor[s|] if there are at least {number} generals.',
    ({ run }, ...[m, traitors, needed]) =>
      m === depthOf(run) &&
      traitors === traitorsOf(run) &&
      traitors <= m &&
      needed === 2 * traitors + m + 1 &&
      run.nodes.length < needed,
  ),
  fact('no text speaks of a commander, or of a plan without plans', (moment, run, expect) => {
    for (const text of textsIn(moment)) {
      expect(/commander|lieutenant|\border/i.test(text), false, text);
      if (!hasPlans(run)) expect(/\bplan\b|chooses|these decisions/.test(text), false, text);
    }
  }),
];

/** @type {(run: RunRecord) => number[]} */
const neverCrashing = (run) =>
  run.correct.filter((id) => !run.all('crash').some(({ node }) => node === id));

/** A green or a red badge must be true by its own definition. */
const definitions = [
  sentence('Any two loyal generals that decide have the same vector.', (context) =>
    context.verdict === 'violated'
      ? !areEqual(loyalVectors(context).values())
      : areEqual(correctVectors(context)),
  ),
  sentence(
    'Each loyal general’s vector contains the true observation of every loyal general that has not crashed.',
    (context) =>
      context.verdict === 'violated'
        ? hasWrongEntry(context)
        : haveObservations(context.run, correctVectors(context), neverCrashing(context.run)),
  ),
  sentence(
    'In this run, either no loyal general has decided or all loyal generals have crashed.',
    (context) => correctVectors(context).length === 0 || neverCrashing(context.run).length === 0,
  ),
  sentence(
    'Every loyal general completes its vector, unless it crashes permanently.',
    ({ run, tick, verdict }) =>
      verdict !== 'held' ||
      run.correct.every((id) => decisionOf(run, run.isCrashed(tick, id) ? run.end : tick, id)),
  ),
];

const events = [
  sentence(
    '{node} told {node} that it had observed {value}.',
    (context, node, peer, value) => isSent(context, node, peer, value) && context.event.round === 1,
  ),
  sentence(
    '{node} completed its vector[ and chose {value} as its plan|].',
    (context, node, value) =>
      happened(context, 'decide', { node, value }) &&
      Boolean(value) === hasPlans(context.run) &&
      !vectorOf(context.run, context.tick, node).includes('?'),
  ),
];

const details = [
  aboutGeneral('It observed {value}.', ({ run, node }, value) => value === run.inputs[node]),
  aboutGeneral(
    'It has not completed its vector.',
    ({ run, tick, node }) => decisionOf(run, tick, node) === undefined,
  ),
  aboutGeneral('Its vector is {vector}.', (general, vector) =>
    hasVector(general, general.node, vector),
  ),
  aboutGeneral('observation: {value}[,|]', ({ run, node }, value) => value === run.inputs[node]),
  aboutGeneral('vector: {vector}[,|]', (general, vector) =>
    hasVector(general, general.node, vector),
  ),
  aboutPlan('plan: {value}[,|]'),
  sentence(
    'To fill in the entry for another general, it uses the value that the other general sent.',
    ({ run }) => depthOf(run) === 0,
  ),
  sentence(
    'To fill in the entry for another general, it takes the majority of the reports about that general. If there is no majority, it uses {value}.',
    ({ run }, value) => depthOf(run) === 1 && value === defaultOf(run),
  ),
  sentence(
    'To fill in the entry for another general, it takes the majority of the reports about that general, level by level. Wherever there is no majority, it uses {value}.',
    ({ run }, value) => depthOf(run) > 1 && value === defaultOf(run),
  ),
  sentence('Vectors of the loyal generals', (context) => {
    const { run, tick, text } = context;
    const loyal = run.nodes.filter((id) => decisionOf(run, tick, id) && !run.isByzantine(tick, id));
    context.groups = [...group(loyal, (id) => String(vectorOf(run, tick, id))).values()];
    return text.match(/: \(/g)?.length === context.groups.length;
  }),
  sentence('{nodes}: {vector}', (context, nodes, vector) => {
    const ids = context.groups?.shift() ?? [];
    return areNodes(nodes, ids) && hasVector(context, ids[0], vector);
  }),
];

const stage = [
  whileFollowing('a loyal camp shows its vector and its plan', (view, run, expect) => {
    const { marksBy, senders, nodes, tick } = view;
    const drawn = marksBy('vector');
    // On a small stage, no camp has room for its vector.
    if (drawn.size === 0) return;
    const loyal = senders.filter((id) => !run.isByzantine(tick, id));
    expect([...drawn.keys()], loyal, 'the camps with a vector');
    for (const [id, marks] of drawn) {
      const entries = vectorOf(run, tick, id).flatMap((value) => voteLooks(run, value));
      const plan = hasPlans(run) && decisionOf(run, tick, id);
      const planLooks = plan ? [`plan: ${letterOf(run, plan)}`] : [];
      expect(looksOf(marks), [...entries, ...planLooks], `the vector of general ${id}`);
      if (plan) expect(colourOf(marks[marks.length - 1]), plan, 'the colour of the plan');
      const boxes = marks.filter(({ text, data }) => !text && 'entry' in data);
      const places = boxes.map(({ x }) => x);
      expect(
        places,
        places.toSorted((a, b) => a - b),
        'the order of the entries',
      );
      const middle = { x: (places[0] + places[places.length - 1]) / 2, y: boxes[0].y };
      const above = nodes.map(({ x, y }) => ({ x, y: y < middle.y ? y : Infinity }));
      expect(nearest(above, middle), id, 'the camp above the vector');
    }
  }),
  // stage.js checks that each flag has its general's observation.
  sentence('observation', ({ view, mark }) => view === 'legend' && mark?.style === 'pole'),
  fact('an army without a stage has a note that says why', (moment, run, expect) => {
    if (hasObservingStage(run)) return;
    const n = run.nodes.length;
    const note =
      `This run has ${n} general${n === 1 ? '' : 's'}, but the table of reports can only be ` +
      'shown for 3 to 10 generals. The verdicts and the Story and Details tabs are still available.';
    expect(looksOf(take(moment.pictures.stage, /./)).join(' '), note);
    expect(moment.spokenTable?.summary, note, 'the note for screen readers');
  }),
];

export const oracles = [...story, ...definitions, ...events, ...details, ...stage, ...generals];

const STRATEGIES = strategiesOf('om-all');
/** For each number of generals, the values of m to draw from. No run has over 2,000 messages. */
const DEPTHS = {
  1: [0],
  2: [0],
  3: [0, 1, 1, 1],
  4: [0, 1, 1, 1, 1, 2, 2],
  5: [0, 1, 1, 2, 2],
  6: [1, 2],
  7: [1, 2],
  8: [1],
  10: [0, 1],
  11: [0, 1],
};
const ARMIES = Object.entries(DEPTHS).flatMap(([n, depths]) =>
  depths.map((m) => ({ n: Number(n), m })),
);
const NAMES = ['Ann', 'Bob', 'Cyd', 'Dov', 'Eve', 'Fay', 'Gus', 'Hal', 'Ida', 'Jil', 'Kit'];

/** @param {import('../../../support/random.js').Pick} pick */
export function randomScenario(pick) {
  const { names, keys } = pick(true, true, false) ? randomValues(pick) : { names: ['a'], keys: '' };
  const { n, m } = pick(...ARMIES);
  const values = [...names, 'r'];
  /** @type {(from: number, to: number) => string} */
  const injection = (from, to) => `inject-${from}-to-${to}-via-${from}-says-${pick(...values)}`;
  const faults = randomFaults(pick, { n, ms: 12 * (m + 1), values, injection });
  // Observations that are drawn from the seed rarely have a majority among many values.
  const alike = Array.from({ length: n }, () => pick(names[0], names[0], pick(...names)));
  return (
    `v=2&alg=om-all&n=${n}&m=${m}${randomTraitors(pick, n)}&strategy=${pick(...STRATEGIES)}${keys}` +
    pick('', `&inputs=${alike}`) +
    pick('', '', '', `&names=${NAMES.slice(0, n)}`) +
    pick('', '', '', '&jitter=0', '&jitter=0.9') +
    pick(faults, faults, faults, faults, faults, randomDelay(pick, n))
  );
}
