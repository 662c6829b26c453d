// How much is sent, by type of message. It keeps running sums in the order of sending, so the
// traffic of any period is the difference of two sums.

import { upperBoundBy, groupItems } from './binary-search.js';
import { messageClassOf, typeOfKind } from './message-types.js';

/** @import { Trace } from './decode.js' */

/** @typedef {{messages: number, bytes: number}} Load */
/**
 * @typedef {Object} Traffic
 * @property {string[]} types  the types that occur, the most frequent first
 * @property {(type: string) => import('./message-types.js').Group} classOf
 * @property {(t: number, type?: string) => Load} sent  up to t; of all types if none is given
 * @property {(t: number, span: number, type?: string) => Load} rate  per second, over the last
 *   `span` ticks
 */

/** Ticks a second. */
const SECOND = 1_000_000;

/**
 * @param {Trace} trace
 * @returns {Traffic | null}  null if all messages have the same type and no size
 */
export function trafficOf(trace) {
  const { header, messages } = trace;
  if (messages.bytes.length === 0) return null;
  const names = header.message_kinds.map(typeOfKind);
  const firstOfType = names.map((name) => names.indexOf(name));
  const all = inOrder(messages.queued, messages.length);
  const groups = groupItems(
    all,
    messages.kind.map((kind) => firstOfType[kind] ?? kind),
    256,
  );
  const sums = running(groups.items, messages.bytes);
  const total = running(all, messages.bytes);
  const count = (/** @type {number} */ type) => groups.start[type + 1] - groups.start[type];
  /** @type {Traffic['sent']} */
  const sent = (t, name) => {
    if (name === undefined) {
      const end = upperBoundBy(all, messages.queued, t);
      return { messages: end, bytes: total[end] };
    }
    const type = names.indexOf(name);
    if (type < 0) return { messages: 0, bytes: 0 };
    const from = groups.start[type];
    const to = upperBoundBy(groups.items, messages.queued, t, from, groups.start[type + 1]);
    return { messages: to - from, bytes: sums[to] - sums[from] };
  };
  return {
    types: names
      .map((name, type) => ({ name, count: count(type) }))
      .filter((one) => one.count > 0)
      .sort((a, b) => b.count - a.count)
      .map(({ name }) => name),
    classOf: (type) => messageClassOf(trace, type),
    sent,
    rate: (t, span, name) => {
      const [now, before] = [sent(t, name), sent(t - span, name)];
      return {
        messages: ((now.messages - before.messages) * SECOND) / span,
        bytes: ((now.bytes - before.bytes) * SECOND) / span,
      };
    },
  };
}

/**
 * Messages are usually numbered in the order of sending. This sorts them only if they are not.
 * @param {ArrayLike<number>} queued @param {number} length @returns {Uint32Array}
 */
function inOrder(queued, length) {
  const all = Uint32Array.from({ length }, (_, id) => id);
  for (let id = 1; id < length; id++) {
    if (queued[id] < queued[id - 1]) return all.sort((a, b) => queued[a] - queued[b] || a - b);
  }
  return all;
}

/** @param {Uint32Array} items @param {ArrayLike<number>} size @returns {Float64Array} */
function running(items, size) {
  const sums = new Float64Array(items.length + 1);
  items.forEach((id, i) => {
    sums[i + 1] = sums[i] + size[id];
  });
  return sums;
}
