// Remembers how the user left each algorithm in this browser tab, so that the header's buttons can
// return to the same run, moment and view.

import { tryOrNull } from '../platform/browser.js';
import { linkFragment } from '../store/address.js';
import { baseAlgorithm } from '../scenario/text.js';

/** @import { State } from '../store/state.js' */
/** @import { Store } from '../store/store.js' */

const KEY_PREFIX = 'bivouac/last-run/';

/**
 * Records each run that the user leaves outside a lesson. A variant, such as SM(m), also counts as
 * a run of its base algorithm, because the header marks that one too.
 * @param {Store} store
 * @param {Pick<Window, 'sessionStorage' | 'addEventListener'> | null} tab keeps the runs across a
 *   reload; pass null to keep them only in memory
 * @returns {(algorithm: string) => string | null} looks up the fragment of a link to an algorithm's
 *   last run
 */
export function trackLastRuns(store, tab) {
  /** @type {Map<string, string>} */
  const fragments = new Map();
  /** @param {State} state */
  function remember(state) {
    const { preview, opened, isOpening, lesson } = state;
    const algorithm = preview?.parsed?.algorithm;
    if (!algorithm || isOpening || lesson || opened?.from === 'lesson') return;
    const fragment = linkFragment(state);
    for (const name of [algorithm, baseAlgorithm(algorithm)]) {
      fragments.set(name, fragment);
      tryOrNull(() => tab?.sessionStorage.setItem(KEY_PREFIX + name, fragment));
    }
  }
  store.subscribe((state, before) => {
    if (state.opened !== before.opened || state.lesson) remember(before);
  });
  tab?.addEventListener('pagehide', () => remember(store.state()));
  return (algorithm) =>
    fragments.get(algorithm) ??
    tryOrNull(() => tab?.sessionStorage.getItem(KEY_PREFIX + algorithm)) ??
    null;
}
