// What the states of a replicated log say about a run: which entries are committed, whether two
// nodes committed different ones or led the same epoch, and what became of a client's command.

import { groupBy } from '../../../trace/binary-search.js';
import { dataText } from '../../../trace/fields.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { fieldHistory, itemsOf, statesAt } from '../../../trace/node-state.js';
import { entryOf, formatOf, isLeader } from './content.js';

/** @import { Trace } from '../../../trace/decode.js' */
/** @import { Data } from '../../../trace/fields.js' */
/** @import { Run } from '../../../trace/run.js' */

/** @param {Trace} trace */
export const isReplicatedLog = (trace) =>
  trace.header.capabilities.editable &&
  !trace.header.network &&
  ['log', 'committed'].every((name) => fieldHistory(trace).has(name));

/** The fields of each node that is not Byzantine, after each tick in which one of them changes.
 * @param {Run} run @param {string[]} names */
function* statesOf({ trace, index }, names) {
  const changes = names
    .flatMap((name) => (fieldHistory(trace).get(name) ?? []).map((one) => ({ ...one, name })))
    .sort((a, b) => a.t - b.t);
  /** @type {Record<string, Data>[]} */
  const states = [];
  for (const all of groupBy(changes, ({ t, node }) => `${t} ${node}`).values()) {
    const [{ t, node }] = all;
    for (const { name, json } of all) (states[node] ??= {})[name] = JSON.parse(json);
    if (!index.faults.byzantine(t, node)) yield { t, node, state: states[node] };
  }
}

/** A tick is Infinity if that never happens. */
export const logHistory = memoizeWeak((/** @type {Run} */ run) => {
  /** By index: who committed an entry first. @type {{t: number, text: string, command: string}[]} */
  const commits = [];
  /** When each command first stood in a log. @type {Map<string, number>} */
  const appended = new Map();
  /** By epoch. @type {Map<Data, number>} */
  const leaders = new Map();
  let [conflict, twoLeaders] = [Infinity, Infinity];
  for (const { t, state } of statesOf(run, ['log', 'committed'])) {
    itemsOf(state.log ?? []).forEach((entry, i) => {
      const [text, { command }] = [dataText(entry), entryOf(entry)];
      if (!appended.has(command)) appended.set(command, t);
      if (i < Number(state.committed) && (commits[i] ??= { t, text, command }).text !== text)
        conflict = Math.min(conflict, t);
    });
  }
  const { epochName } = formatOf(run.trace);
  for (const { t, node, state } of epochName ? statesOf(run, ['role', epochName]) : []) {
    const epoch = state[epochName ?? ''];
    if (!isLeader(state.role ?? null)) continue;
    if ((leaders.get(epoch) ?? node) !== node) twoLeaders = Math.min(twoLeaders, t);
    leaders.set(epoch, node);
  }
  return { commits, appended, conflict, twoLeaders };
});

/** @param {Run} run @param {number} tick @returns {number} how many entries any node has committed */
export const committedBy = (run, tick) =>
  logHistory(run).commits.filter(({ t }) => t <= tick).length;

/**
 * @param {Run} run @param {number} tick @param {string} command
 * @returns {'committed' | 'lost' | 'open'} lost: it stood in a log, and now no log has it
 */
export function fateOf(run, tick, command) {
  const { commits, appended } = logHistory(run);
  if (commits.some((one) => one.command === command && one.t <= tick)) return 'committed';
  const hasIt = (/** @type {number} */ node) =>
    itemsOf(statesAt(run.trace, tick, node)[0]?.fields.get('log') ?? []).some(
      (entry) => entryOf(entry).command === command,
    );
  const wasAppended = (appended.get(command) ?? Infinity) <= tick;
  return wasAppended && ![...Array(run.trace.header.n).keys()].some(hasIt) ? 'lost' : 'open';
}
