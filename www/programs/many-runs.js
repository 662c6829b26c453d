// Defines the charts that the "Many runs" tab offers for a Python program. The initial chart shows
// how many nodes are needed to tolerate a given number of faulty ones.

import { t } from '../i18n/index.js';
import { isFromChecker, statedStrategy } from './settings.js';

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
 * Suggests values around that of a program's constant. An integer stays an integer.
 * @param {string} current
 */
function constantAxis(current) {
  const round = current.includes('.') ? Number : Math.ceil;
  const values = [0.25, 0.5, 1, 2, 4].map((factor) => round(factor * (Number(current) || 1)));
  return { current, values: [...new Set(values)] };
}

/**
 * Returns the charts that the "Many runs" tab offers for a Python program.
 * @param {ParsedScenario} parsed
 * @returns {ManyRuns}
 */
export function manyRuns(parsed) {
  const { properties, measures, constants = [], values, given } = parsed;
  const stated = statedStrategy(parsed);
  const strategy = (!given.includes('strategy') && HARDER_STRATEGIES[stated]) || stated;
  const hasProperties = properties.length > 0;
  // The case of an assignment allows only as many rounds as its own number of faulty nodes needs.
  const limit = given.includes('assignment') && { rounds: null };
  return {
    question: hasProperties ? t('runs-question-programs') : '',
    show: hasProperties ? 'all=held' : 'messages',
    keys: hasProperties ? ['n', 't'] : ['n'],
    measures: [...measures.filter((name) => name.startsWith('measure_')), 'rounds', 'messages'],
    axes: {
      n: { values: [3, 4, 5, 6, 7] },
      t: { values: [0, 1, 2], changes: { faulty: 'random', strategy, ...limit } },
      ...Object.fromEntries(constants.map(([name, value]) => [name, constantAxis(value)])),
    },
    settings: {
      // If the program implements a replicated log, the sweep must send it requests, or the log
      // stays empty, and must set a deadline, or a late commit would not count as a violation.
      ...(values.problem === 'log' && { requests: 'on', deadline: values.deadline ?? '4s' }),
      // The checker ends a counterexample just after its violation, which is too soon for other runs.
      ...(isFromChecker(parsed.scenario) && { until: null }),
    },
    runs: 20,
  };
}
