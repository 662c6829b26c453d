// Runs a list of cases, each several times, and shows each result at once.

import { chunkFor, sampleAll } from '../../worker/sampler.js';
import { algorithmIn } from '../algorithms.js';
import { strings } from '../../i18n/strings.js';
import { casesOf, caseText, readCases, sweepText } from './cases.js';
import { latest } from './latest.js';

/** @import { Pool } from '../../worker/pool.js' */
/** @import { Store } from '../store.js' */
/** @import { SweepRow, Sweep } from '../batch-state.js' */

/** @param {{ code?: string, message?: string }} error @returns {Partial<Sweep>} */
function failure({ code, message = '' }) {
  if (code === 'STOPPED') return { phase: 'idle', message: strings.sweepDialog.stopped };
  return { phase: 'idle', message: strings.sweepDialog.failed + message };
}

/** @param {Store} store @param {Pool} pool */
export function createSweep(store, pool) {
  const set = (/** @type {Partial<Sweep>} */ change) => store.dispatch({ type: 'sweep', change });

  /** @param {AbortSignal} signal */
  async function sweep(signal) {
    const state = store.state();
    const cases = readCases(casesOf(state)) ?? [];
    const text = sweepText(state);
    const commander = state.preview?.valid?.traits.commander ?? false;
    /** @type {SweepRow[]} */
    let rows = cases.map((one) => ({ ...one, outcome: null }));
    set({ phase: 'running', message: '', rows, left: cases.length, text, commander });
    const most = Math.max(...cases.map(({ n }) => Number(n)));
    try {
      await sampleAll(
        pool,
        cases.map((one) => caseText(text, one)),
        {
          seeds: Number(state.sweep.runs),
          chunk: chunkFor(algorithmIn(state)?.speed, most),
          signal,
          onOutcome: (index, outcome, fault) => {
            rows = rows.map((row, at) => (at === index ? { ...row, outcome, fault } : row));
            set({ rows, left: rows.filter((row) => row.outcome === null).length });
          },
        },
      );
      set({ phase: 'idle' });
    } catch (error) {
      set(failure(/** @type {{ code?: string, message?: string }} */ (error)));
    }
  }
  return latest(sweep);
}
