// Groups the events of a trace by kind. The trace lists events in chronological order, so every
// group is already sorted by time.

import { groupRows } from './binary-search.js';
import { memoizeWeak } from './memoize.js';

/** @import { EventName } from '../pkg/types.js' */
/** @import { Trace } from './decode.js' */

/**
 * @typedef {Object} EventsByKind
 * @property {(...kinds: EventName[]) => Uint32Array} events the events of any of the given kinds,
 *   in order
 * @property {(...kinds: EventName[]) => boolean} has whether there is an event of any of the kinds
 * @property {(kind: EventName) => Uint32Array} messages the message ids of the events of one kind,
 *   in order
 */

/**
 * Groups the events of a trace by kind. The result is cached per trace.
 * @type {(trace: Trace) => EventsByKind}
 */
export const eventsByKind = memoizeWeak(({ header, events }) => {
  const { start, items } = groupRows(events.kind, header.kinds.length);
  const messages = items.map((event) => events.message[event]);
  /** @type {(list: Uint32Array, name: EventName) => Uint32Array} */
  const sliceForKind = (list, name) => {
    const kind = header.kinds.indexOf(name);
    return list.subarray(start[kind], start[kind + 1]);
  };
  return {
    events: (...names) => names.map((name) => sliceForKind(items, name)).reduce(merge),
    has: (...names) => names.some((name) => sliceForKind(items, name).length > 0),
    messages: (name) => sliceForKind(messages, name),
  };
});

/**
 * @param {Uint32Array} one
 * @param {Uint32Array} other
 * @returns {Uint32Array<ArrayBuffer>} sorted
 */
function merge(one, other) {
  const merged = new Uint32Array(one.length + other.length);
  merged.set(one);
  merged.set(other, one.length);
  return merged.sort();
}
