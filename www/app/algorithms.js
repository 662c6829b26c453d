// The list of the algorithms' UIs. Each is loaded when a scenario needs it, and no other file of the
// shell imports one.

import { loadTranslations } from '../i18n/index.js';
import { withRetry } from '../platform/loading.js';

/** @import { AlgorithmUi } from '../store/algorithm-ui.js' */

const neighbours = () => import('../algorithms/neighbours/index.js');

/**
 * By the name of an algorithm in links. An algorithm that is not listed has the UI of its family:
 * OM(m) and the two generals have that of `generals`, and Python programs that of `programs`.
 * @type {Record<string, () => Promise<{ default: AlgorithmUi }>>}
 */
export const UIS = {
  generals: () => import('../algorithms/generals/index.js'),
  neighbours,
  majority: neighbours,
  lottery: () => import('../algorithms/lottery/index.js'),
  gossip: () => import('../algorithms/gossip/index.js'),
  'ben-or': () => import('../algorithms/ben_or/index.js'),
  programs: async () =>
    (await Promise.all([import('../programs/index.js'), loadTranslations('programs')]))[0],
};

/** @type {import('../store/commands/open-run.js').LoadUi} */
export const loadUi = async ({ algorithm, family }) =>
  (await withRetry(UIS[algorithm] ?? UIS[family])).default;
