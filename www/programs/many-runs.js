// Defines the charts that the "Many runs" tab offers for a Python program. The initial chart shows
// how many nodes are needed to tolerate a given number of faulty ones.

import { t } from '../i18n/index.js';
import { settingAxis, lossAxis } from '../store/controls.js';
import { statedStrategy } from './settings.js';

/** @import { ParsedScenario } from '../pkg/types.js' */
/** @import { ManyRuns } from '../store/algorithm-ui.js' */

/**
 * In a sweep, a default strategy of the faulty nodes is replaced with a more harmful one. A crash
 * at a random moment often comes too late to matter, and telling everybody the same lie is
 * harmless.
 * @type {Record<string, string | undefined>}
 */
const HARDER_STRATEGIES = { crash: 'silent', random: 'equivocate' };

/**
 * Returns the charts that the "Many runs" tab offers for a Python program.
 * @param {ParsedScenario} parsed
 * @returns {ManyRuns}
 */
export function manyRuns(parsed) {
  const { properties, values, given } = parsed;
  const stated = statedStrategy(parsed);
  const strategy = (!given.includes('strategy') && HARDER_STRATEGIES[stated]) || stated;
  const hasProperties = properties.length > 0;
  return {
    question: hasProperties ? t('runs-question-programs') : '',
    initialChoice: hasProperties
      ? { show: 'all=held', keys: ['n', 't'] }
      : { show: 'messages', keys: ['n'] },
    measures: ['rounds', 'messages'],
    axes: [
      settingAxis('n', [3, 4, 5, 6, 7]),
      settingAxis('t', [0, 1, 2], {
        requiredChanges: { faulty: 'random', strategy },
      }),
      lossAxis(),
      settingAxis('delay', [1, 10, 50, 100, 200], { unit: 'ms' }),
    ],
    // If the program implements a replicated log, the sweep must send it requests, or the log stays
    // empty, and must set a deadline, or a late commit would not count as a violation.
    fixedSettings:
      values.problem === 'log' ? { requests: 'on', deadline: values.deadline ?? '4s' } : {},
    runsPerPoint: 20,
  };
}
