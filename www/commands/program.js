// Opens and runs the program that a reader writes, and asks what it did at the moment shown, and
// when a line ran.

import { withParams } from '../address/params.js';
import { PROGRAM } from '../scenarios/built-in.js';
import { latest } from './latest.js';

/** @import { InputError } from '../pkg/types.js' */
/** @import { Run, Store } from '../app/store.js' */
/** @import { Client } from '../engine/client.js' */
/** @import { OpenRun } from './open-run.js' */

/** The program that a visitor begins with: the first one, among four peers. */
const FIRST = `${PROGRAM}&n=4&bad=0`;
/** While time moves, two questions are at least this far apart. */
const PAUSE_MS = 120;

/** @param {Store} store
 * @returns {() => string} the scenario of the last program that was on the page */
function followPrograms(store) {
  let last = FIRST;
  store.subscribe(({ phase, preview, scenario }) => {
    if (phase === 'ready' && preview?.valid?.traits.editable) last = scenario;
  });
  return () => last;
}

/**
 * @param {Store} store @param {Client} engine @param {OpenRun} openRun
 * @param {(ms: number) => Promise<void>} pause
 */
export function createProgramCommands(store, engine, openRun, pause) {
  const lastProgram = followPrograms(store);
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
    const moments = await engine.lineMoments(line).catch(() => null) ?? [];
    if (store.run() !== run) return;
    store.dispatch({ type: 'answered', change: { lineMoments: { line, moments } } });
  });
  /** @type {{ run: Run, t: number } | null} */
  let askedLogs = null;
  const loadLogs = latest(async (_, /** @type {Run} */ run, /** @type {number} */ t) => {
    const logs = [];
    for (let node = 0; node < store.state().n; node += 1) {
      logs.push(await engine.programCall(t, node).catch(() => null));
    }
    if (store.run() !== run) return;
    store.dispatch({ type: 'answered', change: { logs } });
    await pause(PAUSE_MS);
  });
  return {
    /** Asks for what each peer's program keeps at the moment shown. */
    loadLogs() {
      const [{ phase, t }, run] = [store.state(), store.run()];
      if (!run || phase !== 'ready' || (askedLogs?.run === run && askedLogs.t === t)) return;
      askedLogs = { run, t };
      loadLogs(run, t);
    },
    /** Shows the program of the run on the page, else the last one, or one to begin with. */
    async openProgram() {
      const hasProgram = () => store.state().preview?.valid?.traits.editable;
      if (!hasProgram()) await openRun(lastProgram());
      // The reader may have opened another run in the meantime.
      if (!hasProgram()) return;
      store.dispatch({ type: 'lesson', change: null });
      store.dispatch({ type: 'tab', tab: 'editor' });
    },
    /** Asks for the moments at which a line of the run's program ran. @param {number} line */
    loadLineMoments(line) {
      const run = store.run();
      if (!run || (askedLine?.run === run && askedLine.line === line)) return;
      askedLine = { run, line };
      loadMoments(run, line);
    },
    /** Runs a scenario with this program. @param {string} program
     * @returns {Promise<InputError | null>} what is wrong with the program */
    async runProgram(program, scenario = store.state().scenario) {
      const text = withParams(scenario, { py: program });
      const preview = await engine.parse(text, true);
      const wrong = preview.errors.find(({ key }) => key === 'py');
      if (!wrong) await openRun(text, { from: 'settings' });
      return wrong ?? null;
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
