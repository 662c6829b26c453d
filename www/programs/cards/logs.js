// Queries about a replicated log, derived from the nodes' states: which entries are committed, and
// what became of a client's command.

import { group, range } from 'd3-array';
import { memoizeWeak } from '../../trace/memoize.js';
import { fieldHistory, asArray, stateAt } from '../../trace/node-state.js';
import { earlierFirst } from '../../trace/time.js';
import { parseLogEntry } from './content.js';

/** @import { Trace } from '../../trace/decode.js' */
/** @import { Data } from '../../trace/fields.js' */
/** @import { Run } from '../../trace/run.js' */

const LOG_FIELDS = ['log', 'committed'];

/**
 * Whether the program has the fields `log` and `committed`.
 * @param {Trace} trace
 */
export const isReplicatedLog = (trace) => LOG_FIELDS.every((name) => fieldHistory(trace).has(name));

const logHistory = memoizeWeak((/** @type {Run} */ { trace, index }) => {
  /**
   * For each log index, the first entry that any node committed there.
   * @type {{tick: number, command: string}[]}
   */
  const commits = [];
  /**
   * The tick at which each command first appeared in a log.
   * @type {Map<string, number>}
   */
  const appendTicks = new Map();
  const changes = LOG_FIELDS.flatMap((name) => fieldHistory(trace).get(name) ?? []).sort(
    earlierFirst,
  );
  /** @type {Record<string, Data>[]} */
  const states = [];
  // Look at a node only after all its changes of one tick.
  for (const all of group(changes, ({ tick, node }) => `${tick} ${node}`).values()) {
    const [{ tick, node }] = all;
    const state = (states[node] ??= {});
    for (const { name, json } of all) state[name] = JSON.parse(json);
    if (index.faults.isByzantine(tick, node)) continue;
    asArray(state.log ?? []).forEach((entry, i) => {
      const { command } = parseLogEntry(entry);
      if (!appendTicks.has(command)) appendTicks.set(command, tick);
      if (i < Number(state.committed)) commits[i] ??= { tick, command };
    });
  }
  return { commits, appendTicks };
});

/**
 * The number of log entries that at least one node has committed by a tick.
 * @param {Run} run
 * @param {number} tick
 * @returns {number}
 */
export const committedCount = (run, tick) =>
  logHistory(run).commits.filter((commit) => commit.tick <= tick).length;

/**
 * The status of a client's command at a tick.
 * @param {Run} run
 * @param {number} tick
 * @param {string} command
 * @returns {'committed' | 'lost' | 'open'} `lost` if it was in a log but no log has it any more
 */
export function commandStatus(run, tick, command) {
  const { commits, appendTicks } = logHistory(run);
  if (commits.some((commit) => commit.command === command && commit.tick <= tick))
    return 'committed';
  const hasCommand = (/** @type {number} */ node) =>
    asArray(stateAt(run.trace, tick, node)?.fields.get('log') ?? []).some(
      (entry) => parseLogEntry(entry).command === command,
    );
  const wasAppended = (appendTicks.get(command) ?? Infinity) <= tick;
  return wasAppended && !range(run.trace.header.n).some(hasCommand) ? 'lost' : 'open';
}
