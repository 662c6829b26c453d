// The events of a trace by kind. Events are in order of time, so every list here is sorted already.

import { groupRows } from './binary-search.js';
import { memoizeWeak } from './memoize.js';

/** @import { EventName } from '../pkg/types.js' */
/** @import { Trace } from './decode.js' */

/**
 * @typedef {Object} EventsByKind
 * @property {(...kinds: EventName[]) => Uint32Array} events the events of any of the given kinds,
 *   in order
 * @property {(kind: EventName) => Uint32Array} messages the message ids of the events of one kind,
 *   in order
 */

/** @type {(trace: Trace) => EventsByKind} groups the events of a trace by kind; cached per trace */
export const byKind = memoizeWeak(({ header, events }) => {
  const { start, items } = groupRows(events.kind, header.kinds.length);
  const messages = items.map((event) => events.message[event]);
  /** @type {(list: Uint32Array, name: EventName) => Uint32Array} */
  const partOf = (list, name) => {
    const kind = header.kinds.indexOf(name);
    return list.subarray(start[kind], start[kind + 1]);
  };
  return {
    events: (...names) => names.map((name) => partOf(items, name)).reduce(merge),
    messages: (name) => partOf(messages, name),
  };
});

/**
 * @param {Uint32Array} one
 * @param {Uint32Array} other
 * @returns {Uint32Array<ArrayBuffer>} sorted
 */
function merge(one, other) {
  const both = new Uint32Array(one.length + other.length);
  both.set(one);
  both.set(other, one.length);
  return both.sort();
}
