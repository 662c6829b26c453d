// Computes a second run and shows it beside the first.

import { errorText } from '../../i18n/core.js';
import { t } from '../../i18n/index.js';
import { firstDifference } from '../../trace/compare.js';
import { decode } from '../../trace/decode.js';
import { withParams } from '../../trace/scenario.js';
import { indexInSlices } from '../../trace/trace-index.js';
import { latest } from './latest.js';

/** @import { Client } from '../../worker/client.js' */
/** @import { Comparison } from '../state.js' */
/** @import { Store } from '../store.js' */

/** @param {string} message @returns {Partial<Comparison>} */
const failed = (message) => ({ phase: 'failed', message });

/**
 * @param {Store} store
 * @param {Client} engine not the one that answers for the first run
 * @param {(ms: number) => Promise<void>} sleep
 */
export function createCompare(store, engine, sleep) {
  const set = (/** @type {Partial<Comparison>} */ change, ticks = store.state().ticks) =>
    store.dispatch({ type: 'compare', change, ticks });

  /** @param {AbortSignal} signal @param {string} text */
  async function compute(signal, text) {
    const preview = await engine.parse(text);
    const {
      ok,
      valid,
      errors: [error],
    } = preview;
    if (!ok || !valid)
      return set(failed(t('compare-failed', { why: error ? errorText(error) : '' })));
    if (['refuse', 'ask'].includes(valid.cost.band)) return set(failed(t('compare-too-large')));
    const scenario = withParams(valid.scenario, { at: null });
    const { buffer, report } = await engine.run(scenario, { signal });
    const trace = decode(buffer);
    const index = await indexInSlices(trace, () => sleep(0));
    signal.throwIfAborted();
    const here = store.run()?.trace;
    if (!here) return set(failed(t('panel-no-run')));
    store.attachOther({ trace, index, report });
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
    store.attachOther(null);
    set({ phase: 'off', text: '', first: null }, store.run()?.trace.header.ticks);
  }
  return { compareWith, endComparison };
}
