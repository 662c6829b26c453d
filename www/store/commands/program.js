// Asks what the program of the run did at the moment shown, and when a line ran.

import { latest } from './latest.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Store } from '../store.js' */
/** @import { Client } from '../../worker/client.js' */

/** While time moves, two questions are at least this far apart. */
const PAUSE_MS = 120;

/** @param {Store} store @param {Client} engine @param {(ms: number) => Promise<void>} pause */
export function createProgramCommands(store, engine, pause) {
  /** @type {{ run: Run, t: number, node: number | null } | null} */
  let asked = null;
  const load = latest(async (_, /** @type {NonNullable<typeof asked>} */ { run, t, node }) => {
    const programCall = await engine.programCall(t, node).catch(() => null);
    if (store.run() === run) store.dispatch({ type: 'answered', change: { programCall } });
    await pause(PAUSE_MS);
  });
  /** @type {{ run: Run, line: number } | null} */
  let askedLine = null;
  const loadMoments = latest(async (_, /** @type {Run} */ run, /** @type {number} */ line) => {
    const moments = (await engine.lineMoments(line).catch(() => null)) ?? [];
    if (store.run() !== run) return;
    store.dispatch({ type: 'answered', change: { lineMoments: { line, moments } } });
  });
  return {
    /** Asks for the moments at which a line of the run's program ran. @param {number} line */
    loadLineMoments(line) {
      const run = store.run();
      if (!run || (askedLine?.run === run && askedLine.line === line)) return;
      askedLine = { run, line };
      loadMoments(run, line);
    },
    /** Asks for the last call of the selected peer's program, or of any peer's. */
    loadProgramCall() {
      const [{ phase, t, selection }, run] = [store.state(), store.run()];
      if (!run || phase !== 'ready') return;
      const node = selection?.kind === 'node' ? selection.id : null;
      if (asked?.run === run && asked.t === t && asked.node === node) return;
      asked = { run, t, node };
      load(asked);
    },
  };
}
