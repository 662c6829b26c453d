// Searches for the worst lies that the traitors of the run on the page can tell.

import { strings } from '../../i18n/strings.js';
import { latest } from './latest.js';

/** @import { Store } from '../store.js' */
/** @import { Search } from '../state.js' */
/** @import { Goal } from '../../pkg/types.js' */
/** @import { Client } from '../../worker/client.js' */

const words = strings.search;

/** @param {{ code?: string, message?: string }} error @param {number} tried
 * @returns {Partial<Search>} */
function failure({ code = '', message = '' }, tried) {
  if (code === 'STOPPED') return { phase: 'idle', message: words.stopped(tried) };
  const refused = code.startsWith('E_');
  return { phase: 'idle', message: refused ? words.refused : words.failed + message };
}

/** @param {Store} store @param {Client} engine */
export function createSearch(store, engine) {
  const set = (/** @type {Partial<Search>} */ change) => store.dispatch({ type: 'search', change });

  /** @param {AbortSignal} signal @param {number} budget how many tables are tried at most
   * @param {Goal} [goal] */
  async function search(signal, budget, goal = 'most') {
    const { scenario: text } = store.state();
    set({ phase: 'running', message: '', report: null, tried: 0, harm: 0, text, budget });
    try {
      const report = await engine.search(text, goal, budget, {
        signal,
        onProgress: ({ tried, harm }) => set({ tried, harm }),
      });
      set({ phase: 'idle', report });
    } catch (error) {
      const cause = /** @type {{ code?: string, message?: string }} */ (error);
      set(failure(cause, store.state().search.tried));
    }
  }
  return latest(search);
}
