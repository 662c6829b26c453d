// What Many runs offers for votes. It begins with: how many rounds do the nodes need?

import { t } from '../../i18n/index.js';
import { lossAxis } from '../../store/controls.js';
import { LETTERS } from '../../trace/votes.js';
import { ROUNDS_MAX } from './controls.js';

/** @import { Valid } from '../../pkg/types.js' */
/** @import { Axis, ManyRuns } from '../../store/family.js' */

/** The limit of rounds for Ben-Or in a sweep. With too many faults, a run would take a thousand. */
const ROUNDS = 100;
const SIZES = [4, 6, 8, 11, 16, 21];
/** The values of `n` in a sweep of a grid or a ring that is larger than all of `SIZES`. */
const FIELD_SIZES = [16, 64, 144, 256, 576, 1024];

/**
 * @param {Valid} valid
 * @returns {ManyRuns}
 */
export function manyRuns({ algorithm, n, given, values, faulty }) {
  const tosses = algorithm === 'ben-or';
  // The limit that the controls set is meant for one run, and would cut off the chart.
  const isByControls = algorithm !== 'neighbours' && Number(values.rounds) === ROUNDS_MAX;
  const hasOwnLimit = given.includes('rounds') && !isByControls;
  const winners = [
    ...[...LETTERS.slice(0, +values.values)].map((it) => `winner=${it}`),
    'winner_pm',
  ];
  const step = Math.ceil(n / 15);
  const counts = [0, 1, 2, 3, 4, 5].map((i) => i * step).filter((count) => 2 * count <= n);
  const isField = ['grid', 'ring'].includes(values.graph) && n > Math.max(...SIZES);
  /** @type {(Axis | false)[]} */
  const axes = [
    {
      key: 't',
      label: t(algorithm === 'neighbours' ? 'runs-setting-liars' : 'runs-setting-t'),
      values: counts,
      // The first liars are placed as their control places them.
      needs: algorithm === 'neighbours' && faulty.length === 0 ? { faulty: 'random' } : {},
    },
    { key: 'n', label: t('runs-setting-n'), values: isField ? FIELD_SIZES : SIZES },
    !tosses && {
      key: 'values',
      label: t('runs-setting-values'),
      values: [2, 3, 4, 6, 8],
      needs: { inputs: null, shares: null },
    },
    algorithm === 'neighbours' && {
      key: 'degree',
      label: t('runs-setting-degree'),
      values: [2, 4, 6, 8, 10],
      needs: { graph: 'regular', p: null, edges: null },
    },
    lossAxis(),
  ];
  return {
    question: t('runs-question-votes'),
    first: { show: 'rounds', keys: ['t'] },
    measures: ['rounds', 'messages', ...(tosses ? ['tosses'] : winners)],
    axes: axes.filter((axis) => axis !== false),
    fixed: hasOwnLimit ? {} : { rounds: tosses ? ROUNDS : null },
    runs: n > (tosses ? 16 : 100) ? 20 : 100,
  };
}
