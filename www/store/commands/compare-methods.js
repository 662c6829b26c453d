// Compares the algorithms that can decide between versions after gossip, with many runs of each.

import { chunkFor, sampleAll } from '../../worker/sampler.js';
import { algorithmIn } from '../algorithms.js';
import { strings } from '../../i18n/strings.js';
import { latest } from './latest.js';
import { methodsOf, methodText, withoutMethod } from './methods.js';

/** @import { Pool } from '../../worker/pool.js' */
/** @import { Store } from '../store.js' */
/** @import { MethodComparison, MethodRow } from '../batch-state.js' */
/** @import { Client } from '../../worker/client.js' */

const words = strings.methodsDialog;

/** @param {{ code?: string, message?: string }} error @returns {Partial<MethodComparison>} */
function failure({ code, message = '' }) {
  if (code === 'STOPPED') return { phase: 'idle', message: words.stopped };
  return { phase: 'idle', message: words.failed + message };
}

/** @param {Store} store @param {Client} engine reads the scenarios @param {Pool} pool runs them */
export function createCompareMethods(store, engine, pool) {
  const set = (/** @type {Partial<MethodComparison>} */ change) =>
    store.dispatch({ type: 'methods', change });

  /** @param {AbortSignal} signal */
  async function compareMethods(signal) {
    const state = store.state();
    const {
      methods: { runs },
      scenario,
      description,
      preview,
    } = state;
    const ways = methodsOf(description, preview?.valid);
    const textOf = (/** @type {string} */ way) => methodText(scenario, way, description);
    set({
      phase: 'running',
      message: '',
      rows: [],
      left: ways.length,
      text: withoutMethod(scenario),
    });
    try {
      /** @type {MethodRow[]} */
      let rows = await Promise.all(
        ways.map(async (then) => ({
          then,
          preview: await engine.parse(textOf(then)),
          outcome: null,
        })),
      );
      const sound = rows.filter(({ preview }) => preview?.ok).map(({ then }) => then);
      const left = () => rows.filter(({ preview, outcome }) => preview?.ok && !outcome).length;
      set({ rows, left: left() });
      await sampleAll(pool, sound.map(textOf), {
        seeds: Number(runs),
        chunk: chunkFor(algorithmIn(state)?.speed, 1),
        signal,
        onOutcome: (index, outcome) => {
          rows = rows.map((row) => (row.then === sound[index] ? { ...row, outcome } : row));
          set({ rows, left: left() });
        },
      });
      set({ phase: 'idle' });
    } catch (error) {
      set(failure(/** @type {{ code?: string, message?: string }} */ (error)));
    }
  }
  return latest(compareMethods);
}
