// Remembers the last run of each algorithm in this browser tab, so that the header's buttons can
// return to it.

import { tryOrNull } from '../platform/browser.js';
import { baseAlgorithm } from '../trace/scenario.js';

/** @import { Store } from '../store/store.js' */

const KEY_PREFIX = 'bivouac/last-run/';

/**
 * Records each run that the page shows outside a lesson. A variant, such as SM(m), also counts as
 * a run of its base algorithm, because the header marks that one too.
 * @param {Store} store
 * @param {Pick<Window, 'sessionStorage'> | null} tab keeps the runs across a reload; pass null to
 *   keep them only in memory
 * @returns {(algorithm: string) => string | null} looks up the scenario of an algorithm's last run
 */
export function trackLastRuns(store, tab) {
  /** @type {Map<string, string>} */
  const scenarios = new Map();
  store.subscribe(({ scenario, preview, opened, isOpening, lesson }) => {
    const algorithm = preview?.parsed?.algorithm;
    if (!algorithm || isOpening || lesson || opened?.from === 'lesson') return;
    for (const name of [algorithm, baseAlgorithm(algorithm)]) {
      if (scenarios.get(name) === scenario) continue;
      scenarios.set(name, scenario);
      tryOrNull(() => tab?.sessionStorage.setItem(KEY_PREFIX + name, scenario));
    }
  });
  return (algorithm) =>
    scenarios.get(algorithm) ??
    tryOrNull(() => tab?.sessionStorage.getItem(KEY_PREFIX + algorithm)) ??
    null;
}
