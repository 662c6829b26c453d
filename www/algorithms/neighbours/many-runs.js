// Defines the charts that the "Many runs" tab offers for votes. The initial chart usually shows
// whether agreement lasts despite liars. If the nodes decide by themselves, it shows how many
// rounds they need. For a sampled vote without liars, it shows the probability that A wins.

import { mean, range, sum } from 'd3-array';
import { t } from '../../i18n/index.js';
import { settingAxis, lossAxis } from '../../store/controls.js';
import { parseAmount, splitList } from '../../trace/scenario.js';
import { VALUE_LETTERS } from '../../trace/votes.js';
import { firstLiars } from './controls.js';

/** @import { ParsedScenario } from '../../pkg/types.js' */
/** @import { Axis, ManyRuns } from '../../store/algorithm-ui.js' */

/**
 * The round limits for runs with faulty nodes. These runs often use all their rounds, so they get a
 * tenth of the usual limit.
 */
const FAULTY_ROUNDS = { usual: 100, large: 1000 };
/**
 * Votes with more nodes than this get a higher round limit, because regions take longer to grow.
 */
const SMALL_NODES_MAX = 256;
/**
 * Liars can cause a round in which all nodes agree by luck, so agreement counts only if it lasts
 * this many rounds.
 */
const LASTING_ROUNDS = 10;
/**
 * Up to `nodesMax` nodes, the chance to win gets this many runs for each point. Its standard error
 * is then at most 1.6 %, so that a straight line looks straight.
 */
const PRECISE_SWEEP = { runs: 1000, nodesMax: 36 };
/** The values of `n` in a sweep over the number of nodes. */
export const SWEEP_NODE_COUNTS = [4, 6, 8, 11, 16, 21];
/**
 * The values of `n` in a sweep of a grid or a ring that is larger than all of `SWEEP_NODE_COUNTS`.
 */
const FIELD_SIZES = [16, 64, 144, 256, 576, 1024];

/**
 * Returns how many faulty nodes to try in a sweep with `n` nodes. The result has up to six evenly
 * spaced counts between 0 and n / 2.
 * @param {number} n
 */
export const faultyCounts = (n) =>
  range(6)
    .map((i) => i * Math.ceil(n / 15))
    .filter((count) => 2 * count <= n);

/**
 * The sweep axis for the probability that a node starts with A. The other values share the rest
 * equally. The axis has the share of A among the scenario's `inputs`, if it lists them.
 * @param {ParsedScenario['values']} values
 * @returns {Axis}
 */
function shareAxis({ values, shares, inputs }) {
  const others = Number(values) - 1;
  const weights = shares ? splitList(shares).map(parseAmount) : Array(others + 1).fill(1);
  const rounded = (/** @type {number} */ share) => Number(share.toFixed(4));
  return settingAxis('shares', [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9], {
    unit: 'share',
    current: rounded(
      mean(splitList(inputs), (input) => Number(input === 'a')) ?? weights[0] / sum(weights),
    ),
    isApproximate: new Set(weights.slice(1)).size > 1,
    toScenarioValue: (share) =>
      `[${[share * others, ...Array(others).fill(1 - share)].map(rounded)}]`,
    requiredChanges: { inputs: null },
  });
}

/**
 * Returns the initial chart of a sampled vote without liars, which shows the chance that A wins. The
 * axis of starting shares draws new initial values, so it is not used if the scenario lists them.
 * @param {ParsedScenario} parsed
 * @returns {Partial<ManyRuns>}
 */
function chanceChart({ n, values }) {
  if (values.inputs)
    return {
      question: t('runs-question-votes.listed'),
      initialChoice: { show: 'winner=a', keys: ['t'] },
    };
  return {
    question: t('runs-question-votes.sampled'),
    initialChoice: { show: 'winner=a', keys: ['shares'] },
    baseline: { label: t('runs-proportional'), at: (share) => share },
    initialRuns: n <= PRECISE_SWEEP.nodesMax && PRECISE_SWEEP.runs,
  };
}

/**
 * Returns the charts that the "Many runs" tab offers for a majority vote.
 * @param {ParsedScenario} parsed
 * @returns {ManyRuns}
 */
export function manyRuns(parsed) {
  const { algorithm, n, given, values, faulty } = parsed;
  const isObserved = values.stop === 'agreed';
  const stable = Math.max(Number(values.stable), LASTING_ROUNDS);
  const explicitRounds = given.includes('rounds') ? Number(values.rounds) : 0;
  const rounds = n > SMALL_NODES_MAX ? FAULTY_ROUNDS.large : FAULTY_ROUNDS.usual;
  /** @param {number} faultyCount */
  const durationsAt = (faultyCount) => ({
    rounds: Math.max(explicitRounds, faultyCount > 0 ? rounds : 10 * rounds),
    ...(isObserved && { stable: faultyCount > 0 ? stable : Number(values.stable) }),
  });
  const winners = Array.from(
    VALUE_LETTERS.slice(0, +values.values),
    (letter) => `winner=${letter}`,
  );
  const isField = ['grid', 'ring'].includes(values.graph) && n > Math.max(...SWEEP_NODE_COUNTS);
  /** @type {(Axis | false)[]} */
  const axes = [
    settingAxis('t', faultyCounts(n), {
      label: t(algorithm === 'neighbours' ? 'runs-setting-liars' : 'runs-setting-t'),
      durationsAt,
      requiredChanges: algorithm === 'neighbours' && faulty.length === 0 ? firstLiars(parsed) : {},
    }),
    settingAxis('n', isField ? FIELD_SIZES : SWEEP_NODE_COUNTS),
    settingAxis('values', [2, 3, 4, 6, 8], {
      requiredChanges: { inputs: null, shares: null },
    }),
    algorithm === 'neighbours' &&
      settingAxis('degree', [2, 4, 6, 8, 10], {
        requiredChanges: { graph: 'regular', p: null, edges: null },
      }),
    algorithm === 'neighbours' && shareAxis(values),
    lossAxis(),
  ];
  return {
    question: t(isObserved ? 'runs-question-votes.lasting' : 'runs-question-votes', {
      rounds: stable,
    }),
    initialChoice: { show: isObserved ? 'convergence=held' : 'rounds', keys: ['t'] },
    measures: ['rounds', 'messages', ...winners, 'winner_pm'],
    axes: axes.filter((one) => one !== false),
    fixedSettings: { ...durationsAt(faulty.length), until: null },
    runsPerPoint: n > 100 ? 20 : 100,
    ...(values.sample && faulty.length === 0 && chanceChart(parsed)),
  };
}
