// The registry of the algorithms' UIs. Each UI is loaded lazily, with its texts, when a scenario
// needs it. Outside algorithms/ and programs/, only this module imports these UIs.

import { loadTranslations } from '../i18n/index.js';
import { withRetry } from '../platform/loading.js';
import { loadSpacetimeRenderer } from '../views/stage/frame.js';

/** @import { AlgorithmUi } from '../store/algorithm-ui.js' */

/**
 * Waits for the module of a UI and for its texts.
 * @param {Promise<{ default: AlgorithmUi }>} module
 * @param {import('../i18n/catalogs.js').Part[]} parts
 */
const withTexts = async (module, ...parts) =>
  (await Promise.all([module, ...parts.map(loadTranslations)]))[0];

const loadNeighboursUi = () => withTexts(import('../algorithms/neighbours/index.js'), 'votes');

/**
 * The loader of each UI, by algorithm name. An algorithm that is not listed is looked up by the
 * `family` that the core reports: `generals` for OM(m) and the two generals, and `programs` for
 * Python programs.
 * @type {Record<string, () => Promise<{ default: AlgorithmUi }>>}
 */
export const UI_LOADERS = {
  generals: () => withTexts(import('../algorithms/generals/index.js'), 'generals'),
  neighbours: loadNeighboursUi,
  majority: loadNeighboursUi,
  lottery: () => withTexts(import('../algorithms/lottery/index.js'), 'payments'),
  gossip: () => withTexts(import('../algorithms/gossip/index.js'), 'payments'),
  'ben-or': () => withTexts(import('../algorithms/ben_or/index.js'), 'votes'),
  async programs() {
    await loadSpacetimeRenderer();
    return withTexts(import('../programs/index.js'), 'programs', 'later');
  },
};

/**
 * Loads the UI for an algorithm.
 * @type {import('../store/commands/open-run.js').LoadUi}
 */
export const loadUi = async ({ algorithm, family }) =>
  (await withRetry(UI_LOADERS[algorithm] ?? UI_LOADERS[family])).default;
