// Defines the charts that the "Many runs" tab offers for the generals. The initial chart shows how
// many generals are needed to tolerate a given number of traitors.

import { t } from '../../i18n/index.js';

/** @import { ParsedScenario } from '../../pkg/types.js' */
/** @import { ManyRuns } from '../../store/algorithm-ui.js' */

/**
 * Returns the charts that the "Many runs" tab offers for OM(m), SM(m) or the two generals problem.
 * @param {ParsedScenario} parsed
 * @returns {ManyRuns}
 */
export function manyRuns({ algorithm, n, m, faulty }) {
  const loss = { values: [0, 0.1, 0.2, 0.3, 0.4, 0.5] };
  const common = { show: 'all=held', runs: 100, measures: ['messages'] };
  if (m === undefined)
    return {
      ...common,
      question: t('runs-question-loss'),
      keys: ['loss'],
      // Remove scheduled faults, or the runs would lose messages even at a loss rate of 0.
      settings: { schedule: null },
      axes: { loss },
    };
  // Unless the scenario sets a different depth, m equals the number of traitors (at most n - 2),
  // and so changes along with that number during the sweep.
  const hasOwnDepth = m !== Math.max(0, Math.min(faulty.length, n - 2));
  return {
    ...common,
    question: t(hasOwnDepth ? 'runs-question-generals.depth' : 'runs-question-generals', {
      name: algorithm === 'sm' ? 'SM' : 'OM',
      m,
    }),
    keys: ['n', 't'],
    settings: hasOwnDepth ? { m } : {},
    axes: {
      n: { values: [3, 4, 5, 6, 7, 8, 9, 10] },
      t: { values: [0, 1, 2, 3] },
      'm-n-t': {
        // If all 13 generals observe, a run has too many messages.
        values: ['1-4-1', '2-7-2', '3-10-3', ...(algorithm === 'om-all' ? [] : ['4-13-4'])],
        changes: { rule: null },
      },
      loss,
    },
  };
}
