// The registry of the algorithms' UIs. Each UI is loaded lazily when a scenario needs it. No other
// module outside algorithms/ and programs/ imports one.

import { loadTranslations } from '../i18n/index.js';
import { withRetry } from '../platform/loading.js';

/** @import { AlgorithmUi } from '../store/algorithm-ui.js' */

const loadNeighboursUi = () => import('../algorithms/neighbours/index.js');

/**
 * The loader of each UI, by algorithm name. An algorithm that is not listed is looked up by the
 * `family` that the core reports: `generals` for OM(m) and the two generals, and `programs` for
 * Python programs.
 * @type {Record<string, () => Promise<{ default: AlgorithmUi }>>}
 */
export const UI_LOADERS = {
  generals: () => import('../algorithms/generals/index.js'),
  neighbours: loadNeighboursUi,
  majority: loadNeighboursUi,
  lottery: () => import('../algorithms/lottery/index.js'),
  gossip: () => import('../algorithms/gossip/index.js'),
  'ben-or': () => import('../algorithms/ben_or/index.js'),
  programs: async () =>
    (await Promise.all([import('../programs/index.js'), loadTranslations('programs')]))[0],
};

/**
 * Loads the UI for an algorithm.
 * @type {import('../store/commands/open-run.js').LoadUi}
 */
export const loadUi = async ({ algorithm, family }) =>
  (await withRetry(UI_LOADERS[algorithm] ?? UI_LOADERS[family])).default;
