// The state and the timers of a node at a moment, from the changes that the core recorded.

import { groupBy, groupItems, itemsUpTo, upperBoundBy } from './binary-search.js';
import { textAt } from './decode.js';
import { memoizeWeak } from './memoize.js';

/** @import { Trace } from './decode.js' */
/** @import { Data, Tagged } from './fields.js' */

/**
 * @typedef {object} NodeState
 * @property {Map<string, Data>} fields
 * @property {{name: string, since: number, due: number}[]} timers those that are set, the next one
 *   first
 */

const indexOf = memoizeWeak((/** @type {Trace} */ trace) => {
  const all = Array.from(trace.changes.kind.keys());
  return {
    ...groupItems(all, trace.changes.node, trace.header.n),
    names: all.map((at) => textAt(trace.change_names, trace.change_names_utf8, at)),
    values: all.map((at) => textAt(trace.change_values, trace.change_values_utf8, at)),
    /**
     * The last answer for each node: most frames ask for the same.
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
 * The last moment of a run includes the timers that fire after its last event.
 * @param {Trace} trace
 * @param {number} tick
 */
const until = ({ header }, tick) => (tick >= header.ticks ? Number.MAX_VALUE : tick);

/**
 * @param {Trace} trace
 * @param {number} tick
 * @returns {boolean} whether states are known then
 */
export const hasStates = (trace, tick) =>
  until(trace, tick) < (trace.header.changes_truncated ?? Infinity);

/**
 * @param {Trace} trace
 * @param {number} tick
 * @param {number} node
 * @returns {NodeState | null} null until the node has acted
 */
export function stateAt(trace, tick, node) {
  if (!hasStates(trace, tick)) return null;
  const { start, items, last } = indexOf(trace);
  const end = upperBoundBy(
    items,
    trace.changes.time,
    until(trace, tick),
    start[node],
    start[node + 1],
  );
  if (end === start[node]) return null;
  const known = last.get(node);
  if (known?.end === end) return known.state;
  const state = stateAfter(trace, items.subarray(start[node], end));
  last.set(node, { end, state });
  return state;
}

/**
 * @param {Trace} trace
 * @param {Iterable<number>} past changes of one node
 * @returns {NodeState}
 */
function stateAfter(trace, past) {
  const { names, values } = indexOf(trace);
  const { header, changes } = trace;
  /** @type {Map<string, string>} */
  const fields = new Map();
  /**
   * The timers of each name, the next one first.
   * @type {Map<string, NodeState['timers']>}
   */
  const timers = new Map();
  for (const at of past) {
    const kind = header.change_kinds[changes.kind[at]];
    const name = names[at];
    const value = values[at];
    if (kind === 'field') fields.set(name, value);
    else if (kind === 'timer_set') {
      const set = timers.get(name) ?? [];
      const due = Number(value);
      set.splice(set.findLastIndex((one) => one.due <= due) + 1, 0, {
        name,
        since: changes.time[at],
        due,
      });
      timers.set(name, set);
    } else timers.get(name)?.shift();
  }
  return {
    fields: new Map(
      [...fields].filter(([, json]) => json).map(([name, json]) => [name, JSON.parse(json)]),
    ),
    timers: [...timers.values()].flat().sort((one, two) => one.due - two.due),
  };
}

/**
 * The changes of a node up to a tick, in order.
 * @param {Trace} trace
 * @param {number} tick
 * @param {number} node
 * @param {'field' | 'timer_fired'} kind
 */
export function changesOf(trace, tick, node, kind) {
  const byNode = indexOf(trace);
  const { header, changes } = trace;
  const code = header.change_kinds.indexOf(kind);
  const own = itemsUpTo(byNode, node, changes.time, tick).filter((at) => changes.kind[at] === code);
  return Array.from(own, (at) => ({
    tick: changes.time[at],
    name: byNode.names[at],
    json: byNode.values[at],
  }));
}

/** For each field, all values that any node got in it, in the order of the run. */
export const fieldHistory = memoizeWeak((/** @type {Trace} */ trace) => {
  const { names, values } = indexOf(trace);
  const { time, node, kind } = trace.changes;
  const field = trace.header.change_kinds.indexOf('field');
  const set = [...names.keys()].filter((at) => kind[at] === field && values[at]);
  const byName = [...groupBy(set, (at) => names[at])];
  return new Map(
    byName.map(([name, all]) => [
      name,
      all.map((at) => ({ tick: time[at], node: node[at], json: values[at] })),
    ]),
  );
});

/**
 * @param {Trace} trace
 * @param {string[]} fields
 * @returns {number} the most of these fields that a node has after any tick
 */
export function mostAtOnce(trace, fields) {
  const { names, values, start, items } = indexOf(trace);
  const { time, kind } = trace.changes;
  const field = trace.header.change_kinds.indexOf('field');
  let most = 0;
  for (let node = 0; node < trace.header.n; node++) {
    const present = new Set();
    items.subarray(start[node], start[node + 1]).forEach((at, i, all) => {
      if (kind[at] === field && fields.includes(names[at]))
        present[values[at] ? 'add' : 'delete'](names[at]);
      if (time[all[i + 1]] !== time[at]) most = Math.max(most, present.size);
    });
  }
  return most;
}

/**
 * @param {Data} data
 * @returns {Data[]} the items of a list or a tuple, or else itself
 */
export const itemsOf = (data) =>
  Array.isArray(data) ? data : (/** @type {Tagged | null} */ (data)?.tuple ?? [data]);
