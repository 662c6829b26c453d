// Defines the charts that the "Many runs" tab offers for votes. The initial chart usually shows
// whether agreement lasts despite liars. If the nodes decide by themselves, it shows how many
// rounds they need. For a sampled vote without liars, it shows the probability that A wins.
// With noise, it shows how much of the majority is left.

import { range } from 'd3-array';
import { t } from '../../i18n/index.js';
import { splitList } from '../../scenario/text.js';
import { VALUE_LETTERS } from '../../trace/votes.js';
import { firstLiars } from './controls.js';

/** @import { ParsedScenario } from '../../pkg/types.js' */
/** @import { Axis, ManyRuns } from '../../store/algorithm-ui.js' */

/**
 * Liars can cause a round in which all nodes agree by luck, so agreement counts only if it lasts
 * this many rounds.
 */
const LASTING_ROUNDS = 10;
/** A lower limit of rounds would leave no time for that, so the default replaces it. */
const ROUNDS_MIN = 100;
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
 * The axis for the probability that a node starts with A. The other values share the rest equally.
 * @param {ParsedScenario['values']} values
 * @returns {Axis}
 */
function shareAxis({ values, shares = '1,'.repeat(Number(values)).slice(0, -1), inputs, counts }) {
  const others = Number(values) - 1;
  const weights = (/** @type {number} */ tenths) =>
    [tenths * others, ...Array(others).fill(10 - tenths)].map((weight) => weight / 10).join();
  const isEven = new Set(splitList(shares).slice(1)).size === 1;
  return {
    values: range(1, 10).map(weights),
    current: isEven && !inputs && !counts ? shares : '',
    changes: { inputs: null, counts: null },
    show: 'winner=a',
  };
}

/**
 * The axis for the exact number of nodes that start with A. Most happens close to an even split.
 * @param {ParsedScenario} parsed
 * @returns {Axis}
 */
function countAxis({ n, values }) {
  const even = Math.round(n / Number(values.values));
  const counts = splitList(values.counts);
  return {
    values: range(Math.max(0, even - 3), Math.min(n, even + 3) + 1),
    current: new Set(counts.slice(1)).size <= 1 ? (counts[0] ?? '') : '',
    changes: { inputs: null, shares: null },
    show: 'winner=a',
  };
}

/**
 * Returns the opening chart of a vote.
 * @param {ParsedScenario} parsed
 * @param {number} stable the rounds for which agreement must last
 * @returns {Pick<ManyRuns, 'question' | 'show' | 'keys'> & Partial<ManyRuns>}
 */
function openingChart({ n, values, faulty }, stable) {
  /** @type {(id: string, show: string, key: string) => ReturnType<typeof openingChart>} */
  const chart = (id, show, key) => ({ question: t(id, { rounds: stable }), show, keys: [key] });
  if (Number(values.noise) > 0)
    return { ...chart('runs-question-votes.noise', 'winner_pm', 'noise'), runs: 20 };
  if (faulty.length === 0 && values.counts)
    return chart('runs-question-votes.counted', 'winner=a', 'counts');
  if (faulty.length > 0 || !values.sample)
    return values.stop === 'agreed'
      ? chart('runs-question-votes.lasting', 'convergence=held', 't')
      : chart('runs-question-votes', 'rounds', 't');
  // The axis of shares draws new initial values, so it does not suit a scenario that lists them.
  if (values.inputs) return chart('runs-question-votes.listed', 'winner=a', 't');
  return {
    ...chart('runs-question-votes.sampled', 'winner=a', 'shares'),
    baselines: [{ show: 'winner=a', key: 'shares', label: t('runs-proportional'), at: Number }],
    ...(n <= PRECISE_SWEEP.nodesMax && { runs: PRECISE_SWEEP.runs }),
  };
}

/**
 * Returns the charts that the "Many runs" tab offers for a majority vote.
 * @param {ParsedScenario} parsed
 * @returns {ManyRuns}
 */
export function manyRuns(parsed) {
  const { algorithm, n, values, faulty } = parsed;
  const stable = Math.max(Number(values.stable), LASTING_ROUNDS);
  const canLast = values.stop === 'agreed' && !(Number(values.noise) > 0);
  const lasting = canLast && {
    stable,
    ...(Number(values.rounds) < ROUNDS_MIN && { rounds: null }),
  };
  const winners = Array.from(
    VALUE_LETTERS.slice(0, +values.values),
    (letter) => `winner=${letter}`,
  );
  const isLarge = n > Math.max(...SWEEP_NODE_COUNTS);
  const isField = values.graph === 'torus' || (isLarge && ['grid', 'ring'].includes(values.graph));
  const isAmongNeighbours = algorithm === 'neighbours';
  const hasDegree = 'degree' in values;
  return {
    runs: n > 100 ? 20 : 100,
    measures: ['rounds', 'messages', ...winners, 'winner_pm'],
    settings: { ...(faulty.length > 0 && lasting), until: null },
    axes: {
      t: {
        values: faultyCounts(n),
        changes: {
          ...lasting,
          ...(isAmongNeighbours && faulty.length === 0 && firstLiars(parsed)),
        },
      },
      n: { values: isField ? FIELD_SIZES : SWEEP_NODE_COUNTS },
      values: { values: [2, 3, 4, 6, 8], changes: { inputs: null, shares: null, counts: null } },
      counts: countAxis(parsed),
      shares: shareAxis(values),
      ...(isAmongNeighbours && {
        degree: {
          values: [2, 4, 6, 8, 10],
          changes: hasDegree ? {} : { graph: 'regular', p: null, edges: null },
        },
        noise: {
          values: [0, 0.05, 0.1, 0.15, 0.2, 0.25, 0.3],
          changes: { stop: null, stable: null },
          show: 'winner_pm',
        },
      }),
    },
    ...openingChart(parsed, stable),
  };
}
