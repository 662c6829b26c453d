// Defines the charts that the "Many runs" tab offers for gossip. The initial chart shows how long a
// payment takes to spread.

import { t } from '../../i18n/index.js';
import { settingAxis, lossAxis } from '../../store/controls.js';

/**
 * Returns the charts that the "Many runs" tab offers for gossip.
 * @returns {import('../../store/algorithm-ui.js').ManyRuns}
 */
export const manyRuns = () => ({
  question: t('runs-question-gossip'),
  initialChoice: { show: 'last_heard_ms', keys: ['n'] },
  measures: ['last_heard_ms', 'messages', 'coverage_pm', 'tampered_pm'],
  axes: [settingAxis('n', [8, 16, 32, 64, 128]), settingAxis('t', [0, 1, 2, 3, 4, 5]), lossAxis()],
  runsPerPoint: 20,
});
