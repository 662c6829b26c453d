// Computes further runs, to be shown beside the first.

import { errorText } from '../../i18n/core.js';
import { t } from '../../i18n/index.js';
import { firstDifference } from '../../trace/compare.js';
import { latest } from './task.js';
import { computeRun } from './open-run.js';
import { atTick } from '../../trace/scenario.js';

/** @import { Client } from '../../worker/client.js' */
/** @import { Comparison } from '../state.js' */
/** @import { Store } from '../store.js' */

/** @param {string} message @returns {Partial<Comparison>} */
const failed = (message) => ({ phase: 'failed', message });

/**
 * @param {Store} store
 * @param {Client} client not the one that answers for the first run
 */
export function createCompare(store, client) {
  const set = (/** @type {Partial<Comparison>} */ change, ticks = store.state().ticks) =>
    store.dispatch({ type: 'compare', change, ticks });

  /** @param {AbortSignal} signal @param {string} text */
  async function compute(signal, text) {
    const preview = await client.parse(text);
    const { valid, errors } = preview;
    if (!preview.ok || !valid) throw new Error(errors.map(errorText)[0]);
    if (['refuse', 'ask'].includes(valid.cost.band)) return set(failed(t('compare-too-large')));
    const other = await computeRun(client, atTick(valid.scenario, 0), { signal });
    const { trace } = other;
    const here = store.run()?.trace;
    if (!here) return set(failed(t('panel-no-run')));
    store.setOtherRun(other);
    set(
      { phase: 'ready', preview, first: firstDifference(here, trace)?.t ?? null },
      Math.max(here.header.ticks, trace.header.ticks),
    );
  }

  const compareWith = latest(async (signal, /** @type {string} */ text) => {
    set({ text, phase: 'running', message: '', preview: null, first: null });
    try {
      await compute(signal, text);
    } catch (cause) {
      const { message } = /** @type {Error} */ (cause);
      if (!signal.aborted) set(failed(t('compare-failed', { why: message })));
    }
  });

  function endComparison() {
    compareWith.abort();
    if (store.state().compare.phase === 'off') return;
    store.setOtherRun(null);
    set({ phase: 'off', text: '', first: null }, store.run()?.trace.header.ticks);
  }

  /** The worker has one run at a time. @type {Promise<unknown>} */
  let queue = Promise.resolve();
  /** @param {string[]} scenarios valid ones, which are quickly computed */
  function computeRuns(scenarios) {
    const { signal } = new AbortController();
    const runs = scenarios.map((scenario) => {
      const run = queue.then(() => computeRun(client, scenario, { signal }));
      queue = run.catch(() => {});
      return run;
    });
    return Promise.all(runs);
  }
  return { compareWith, endComparison, computeRuns };
}
