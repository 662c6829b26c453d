// Defines the charts that the "Many runs" tab offers for the generals. The initial chart shows how
// many generals are needed to tolerate a given number of traitors.

import { t } from '../../i18n/index.js';
import { settingAxis, lossAxis } from '../../store/controls.js';

/** @import { ParsedScenario } from '../../pkg/types.js' */
/** @import { ManyRuns } from '../../store/algorithm-ui.js' */

/**
 * Returns the charts that the "Many runs" tab offers for OM(m), SM(m) or the two generals problem.
 * @param {ParsedScenario} parsed
 * @returns {ManyRuns}
 */
export function manyRuns({ algorithm, n, m, faulty, values }) {
  const loss = lossAxis([0, 0.1, 0.2, 0.3, 0.4, 0.5]);
  if (m === undefined) {
    const initialChoice = { show: 'all=held', keys: ['loss'] };
    return {
      question: t('runs-question-loss'),
      initialChoice,
      measures: ['messages'],
      axes: [loss],
      runsPerPoint: 100,
    };
  }
  // Unless the scenario sets a different depth, m equals the number of traitors (at most n - 2),
  // and so changes along with that number during the sweep.
  const hasOwnDepth = m !== Math.max(0, Math.min(faulty.length, n - 2));
  // The variants have no fast evaluation, and do not count attacks and retreats.
  const isVariant = algorithm === 'om-all' || 'values' in values;
  return {
    question: t(hasOwnDepth ? 'runs-question-generals.depth' : 'runs-question-generals', {
      name: algorithm === 'sm' ? 'SM' : 'OM',
      m,
    }),
    fixedSettings: hasOwnDepth ? { m } : {},
    initialChoice: { show: 'all=held', keys: ['n', 't'] },
    measures: isVariant ? ['messages'] : ['messages', 'heard_attack', 'heard_retreat'],
    axes: [
      settingAxis('n', [3, 4, 5, 6, 7, 8, 9, 10], { label: t('runs-setting-generals') }),
      settingAxis('t', [0, 1, 2, 3], { label: t('runs-setting-traitors') }),
      settingAxis('m', isVariant ? [1, 2, 3] : [1, 2, 3, 4], {
        // Start at m = 1: with n = 3m + 1, m = 0 would leave only the commander.
        current: m > 0 ? m : NaN,
        tiedSettings: (depth) => ({ n: 3 * depth + 1, t: depth }),
        requiredChanges: { rule: null },
      }),
      loss,
    ],
    runsPerPoint: 100,
  };
}
