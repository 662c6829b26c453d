// Asks the engine about one node at the moment shown: how it would vote, and who told it what. A
// view calls these functions whenever it is drawn. The engine is asked if the moment or the node is
// new.

import { lieutenantOf } from '../lieutenant.js';
import { latest } from './latest.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Store } from '../store.js' */
/** @import { State } from '../state.js' */
/** @import { Client } from '../../worker/client.js' */

/** While time moves, two questions are at least this far apart. */
const PAUSE_MS = 120;

/** @param {State} state @param {Run} run @returns {number | null} */
const selectedGeneral = ({ selection }, { trace }) =>
  selection?.kind === 'node' && trace.header.commander !== null ? selection.id : null;

/**
 * @param {Store} store @param {Client} engine @param {(ms: number) => Promise<void>} pause
 */
export function createMomentAnswers(store, engine, pause) {
  /**
   * @param {'answers' | 'reportTree'} key of the state, and the engine's function
   * @param {(state: State, run: Run) => number | null} nodeOf
   */
  function loader(key, nodeOf) {
    /** @type {{ run: Run, t: number, node: number } | null} */
    let asked = null;
    const load = latest(async (_, /** @type {NonNullable<typeof asked>} */ { run, t, node }) => {
      const answer = await engine[key](t, node).catch(() => null);
      const change = { [key]: answer };
      if (answer && store.run() === run) store.dispatch({ type: 'answered', change });
      await pause(PAUSE_MS);
    });
    return () => {
      const [state, run] = [store.state(), store.run()];
      const node = run && state.phase === 'ready' ? nodeOf(state, run) : null;
      if (!run || node === null) return;
      const { t } = state;
      if (asked?.run === run && asked.t === t && asked.node === node) return;
      asked = { run, t, node };
      load(asked);
    };
  }
  return {
    loadAnswers: loader('answers', selectedGeneral),
    loadReportTree: loader('reportTree', lieutenantOf),
  };
}
