// Asks the core for details that are not in the trace. A view calls these commands whenever it is
// drawn. The core is asked only if the request or the run is new.

import { followedNode } from '../lesson-state.js';
import { latest } from './task.js';

/** @import { AnswerTo, Request } from '../../pkg/bivouac_wasm.js' */
/** @import { Client } from '../../worker/client.js' */
/** @import { Details, State } from '../state.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Store } from '../store.js' */

/** While time moves, two requests of one kind are at least this far apart. */
const THROTTLE_MS = 120;

/**
 * The lieutenant whose report tree is shown: the followed or selected one, or else the first loyal
 * one.
 * @param {Pick<State, 'selection' | 'why' | 'reportTree'> & Partial<State>} state
 * @param {Run} run
 * @returns {number | null}  null if there is no lieutenant
 */
export function lieutenantOf(state, run) {
  const { selection, why, reportTree } = state;
  const { header, rows, messages } = run.trace;
  const { n, faulty, commander } = header;
  if (header.order === null || n < 2) return null;
  const all = Array.from({ length: n }, (_, node) => node).filter((node) => node !== commander);
  const requested = [
    followedNode(state, run),
    why === null ? null : rows.node[why],
    selection?.kind === 'node' ? selection.id : null,
    selection?.kind === 'message' ? messages.to[selection.id] : null,
    reportTree?.node ?? null,
  ];
  return (
    requested.find((node) => node !== null && all.includes(node)) ??
    all.find((node) => !faulty.includes(node)) ??
    all[0]
  );
}

/** @param {Store} store @param {Client} client @param {(ms: number) => Promise<void>} sleep */
export function createQueries(store, client, sleep) {
  /** Makes a function that sends requests of one kind. One that fails changes nothing.
   * @returns {<R extends Request>(request: R, toState: (answer: AnswerTo<R>) => Details) => void} */
  function query() {
    const send = latest((_, /** @type {() => Promise<void>} */ work) => work());
    let last = { preview: store.state().preview, key: '' };
    return (request, toState) => {
      const { preview } = store.state();
      const key = JSON.stringify(request);
      if (last.preview === preview && last.key === key) return;
      last = { preview, key };
      send(async () => {
        const change = await client.request(request).then(toState, () => ({}));
        if (store.state().preview === preview) store.dispatch({ type: 'detailsLoaded', change });
        await sleep(THROTTLE_MS);
      });
    };
  }
  const [votes, tree, call] = [query(), query(), query()];

  /** The run if it is ready, the playhead, and the selected node. */
  function now() {
    const { phase, t, selection } = store.state();
    const node = selection?.kind === 'node' ? selection.id : null;
    return { run: phase === 'ready' ? store.run() : null, t, node };
  }

  return {
    /** What the selected general would decide now. */
    loadAnswers() {
      const { run, t, node } = now();
      if (!run || node === null || run.trace.header.order === null) return;
      votes({ answers: { t, node } }, (answers) => ({ answers }));
    },
    /** The reports that a lieutenant has now, and the majorities of them. */
    loadReportTree() {
      const { run, t } = now();
      const node = run && lieutenantOf(store.state(), run);
      if (node !== null) tree({ report_tree: { t, node } }, (reportTree) => ({ reportTree }));
    },
    /** The last call of a node's program, or of any node's.
     * @param {{ t: number, node: number | null }} moment
     * @param {(call: import('../../pkg/types.js').ProgramCall | null) => void} show */
    loadProgramCall(moment, show) {
      if (!now().run) return;
      call({ program_call: moment }, (answer) => {
        show(answer);
        return {};
      });
    },
  };
}
