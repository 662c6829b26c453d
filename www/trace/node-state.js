// Reconstructs a node's state and timers at a given tick from the changes that the core recorded.

import { group } from 'd3-array';
import { itemsUpTo, rowsByNode } from './binary-search.js';
import { readString } from './decode.js';
import { memoizeWeak } from './memoize.js';

/** @import { ChangeName } from '../pkg/types.js' */
/** @import { Trace } from './decode.js' */
/** @import { Data, Tagged } from './fields.js' */

/**
 * @typedef {object} NodeState
 * @property {Map<string, Data>} fields
 * @property {{name: string, since: number, due: number}[]} timers the pending timers, the earliest
 *   first
 */

/**
 * A recorded change of a node: a field is set or deleted, or a timer is set or ends. `json` is the
 * field's new value (empty if deleted), or the tick at which the timer is due.
 * @typedef {{ tick: number, node: number, kind: ChangeName, name: string, json: string }} Change
 */

const changeIndex = memoizeWeak((/** @type {Trace} */ trace) => {
  const { header, changes } = trace;
  return {
    /** @type {Change[]} */
    all: Array.from(changes.kind, (kind, at) => ({
      tick: changes.time[at],
      node: changes.node[at],
      kind: header.change_kinds[kind],
      name: readString(trace.change_names, trace.change_names_utf8, at),
      json: readString(trace.change_values, trace.change_values_utf8, at),
    })),
    byNode: rowsByNode(changes, header.n),
    /**
     * Caches the last result for each node, because consecutive frames mostly need the same state.
     * @type {Map<number, {end: number, state: NodeState}>}
     */
    last: new Map(),
  };
});

/** Whether any node of a run sets a timer. */
export const hasTimers = memoizeWeak((/** @type {Trace} */ { header, changes }) =>
  changes.kind.includes(header.change_kinds.indexOf('timer_set')),
);

/**
 * Treats the last tick of a run as infinitely late, to include timers that fire after the last
 * event.
 * @param {Trace} trace
 * @param {number} tick
 */
const effectiveQueryTick = ({ header }, tick) => (tick >= header.ticks ? Number.MAX_VALUE : tick);

/**
 * Whether node states are available at a tick. The core stops recording them in very long runs.
 * @param {Trace} trace
 * @param {number} tick
 * @returns {boolean}
 */
export const hasRecordedStates = (trace, tick) =>
  effectiveQueryTick(trace, tick) < (trace.header.changes_truncated ?? Infinity);

/**
 * The fields and pending timers of a node at a tick.
 * @param {Trace} trace
 * @param {number} tick
 * @param {number} node
 * @returns {NodeState | null} null before the node's first change, or if states are no longer
 *   recorded
 */
export function stateAt(trace, tick, node) {
  if (!hasRecordedStates(trace, tick)) return null;
  const { all, byNode, last } = changeIndex(trace);
  const past = itemsUpTo(byNode, node, trace.changes.time, effectiveQueryTick(trace, tick));
  const end = past.at(-1);
  if (end === undefined) return null;
  const cached = last.get(node);
  if (cached?.end === end) return cached.state;
  const state = replayChanges(all, past);
  last.set(node, { end, state });
  return state;
}

/**
 * Replays changes to compute a node's state.
 * @param {Change[]} all
 * @param {Uint32Array} past the indices in `all` of the node's changes. Copying the changes instead
 *   would slow down seeking
 * @returns {NodeState}
 */
function replayChanges(all, past) {
  /** @type {Map<string, string>} */
  const fields = new Map();
  /**
   * The pending timers by name, the earliest first.
   * @type {Map<string, NodeState['timers']>}
   */
  const timers = new Map();
  for (const at of past) {
    const { tick, kind, name, json } = all[at];
    if (kind === 'field') fields.set(name, json);
    else if (kind === 'timer_set') {
      const pending = timers.get(name) ?? [];
      const due = Number(json);
      pending.splice(pending.findLastIndex((timer) => timer.due <= due) + 1, 0, {
        name,
        since: tick,
        due,
      });
      timers.set(name, pending);
    } else timers.get(name)?.shift();
  }
  return {
    fields: new Map(
      [...fields].filter(([, json]) => json).map(([name, json]) => [name, JSON.parse(json)]),
    ),
    timers: [...timers.values()].flat().sort((one, other) => one.due - other.due),
  };
}

/**
 * Returns the recorded changes to a node's state and timers up to a tick, in chronological order.
 * @param {Trace} trace
 * @param {number} tick
 * @param {number} node
 */
export function changesUpTo(trace, tick, node) {
  const { all, byNode } = changeIndex(trace);
  return Array.from(itemsUpTo(byNode, node, trace.changes.time, tick), (at) => all[at]);
}

/**
 * Returns the history of each state field, by name. A history lists the assignments on all nodes in
 * chronological order.
 */
export const fieldHistory = memoizeWeak((/** @type {Trace} */ trace) => {
  const assignments = changeIndex(trace).all.filter(({ kind, json }) => kind === 'field' && json);
  return group(assignments, ({ name }) => name);
});

/**
 * Finds how many of the given state fields a node's card may have to show at once.
 * @param {Trace} trace
 * @param {string[]} fields
 * @returns {number} the largest number of these fields that one node has set at the same time
 */
export function maxFieldsSetAtOnce(trace, fields) {
  let maxCount = 0;
  for (let node = 0; node < trace.header.n; node++) {
    const setFields = new Set();
    changesUpTo(trace, Infinity, node).forEach(({ tick, kind, name, json }, i, all) => {
      if (kind === 'field' && fields.includes(name)) setFields[json ? 'add' : 'delete'](name);
      if (all[i + 1]?.tick !== tick) maxCount = Math.max(maxCount, setFields.size);
    });
  }
  return maxCount;
}

/**
 * Reads the value of a Python field as an array.
 * @param {Data} data
 * @returns {Data[]} the items of a list or tuple; any other value is wrapped in an array
 */
export const asArray = (data) =>
  Array.isArray(data) ? data : (/** @type {Tagged | null} */ (data)?.tuple ?? [data]);
