// The events of a trace by kind. Events are in order of time, so every list here is sorted already.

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
  const { kind, message, length } = events;
  const sizes = new Uint32Array(256);
  for (let event = 0; event < length; event++) sizes[kind[event]]++;
  const lists = Array.from(sizes, (size) => new Uint32Array(size));
  const messages = Array.from(sizes, (size) => new Uint32Array(size));
  const filled = new Uint32Array(256);
  for (let event = 0; event < length; event++) {
    const index = filled[kind[event]]++;
    lists[kind[event]][index] = event;
    messages[kind[event]][index] = message[event];
  }
  const none = new Uint32Array();
  return {
    events: (...names) =>
      names.map((name) => lists[header.kinds.indexOf(name)] ?? none).reduce(merge),
    messages: (name) => messages[header.kinds.indexOf(name)] ?? none,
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
