// Defines the charts that the "Many runs" tab offers for gossip. The initial chart shows how long a
// payment takes to spread.

import { t } from '../../i18n/index.js';

/**
 * Returns the charts that the "Many runs" tab offers for gossip.
 * @returns {import('../../store/algorithm-ui.js').ManyRuns}
 */
export const manyRuns = () => ({
  question: t('runs-question-gossip'),
  show: 'last_heard_ms',
  keys: ['n'],
  runs: 20,
  measures: ['last_heard_ms', 'messages', 'coverage_pm', 'tampered_pm'],
  axes: { n: { values: [8, 16, 32, 64, 128] }, t: { values: [0, 1, 2, 3, 4, 5] } },
});
