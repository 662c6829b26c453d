// Searches for the worst lies that the traitors of the run on the page can tell.

import { t } from '../../i18n/index.js';
import { createTask } from './task.js';

/** @import { Goal } from '../../pkg/types.js' */
/** @import { Client } from '../../worker/client.js' */
/** @import { Search } from '../state.js' */
/** @import { Store } from '../store.js' */
/** @import { Failure, TaskContext } from './task.js' */

/** With more tables of lies, none is tried. A table takes some microseconds. */
const TABLES_MAX = 10_000_000;

/** @param {Failure} failure @param {number} tried */
function failureText({ code = '', message }, tried) {
  if (code === 'STOPPED') return t('notice-search.stopped', { tried });
  return t(code.startsWith('E_') ? 'notice-search.refused' : 'notice-search.failed', { message });
}

/** @param {Store} store @param {Client} client */
export function createSearch(store, client) {
  /** @param {TaskContext<Search>} context @param {Goal} goal */
  async function search({ signal, update }, goal) {
    const { scenario: text } = store.state();
    update({ report: null, tried: 0, harm: 0, text });
    const report = await client.search(text, goal, TABLES_MAX, {
      signal,
      onProgress: ({ tried, harm }) => update({ tried, harm }),
    });
    update({ report });
  }
  return createTask(store, 'search', search, (failure) => ({
    message: failureText(failure, store.state().search.tried),
  }));
}
