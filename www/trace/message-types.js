// The types of messages in a network: those that carry items, those that ask for items or announce
// them, and those that keep the connections alive. Also their contents, and how much is sent.

import { groupItems, itemsUpTo, sumsUpTo } from './binary-search.js';
import { SECOND } from './network.js';
import { present } from './decode.js';

/** @import { MessageKind } from '../pkg/types.js' */
/** @import { Trace } from './decode.js' */

/** @typedef {'carry' | 'ask' | 'upkeep'} Group */
/** @typedef {{item: number, value: number}} Version */

/** @type {Group[]} */
export const MESSAGE_CLASSES = ['carry', 'ask', 'upkeep'];

/** In a network, all kinds without a class count as one type: they belong to a vote after gossip.
 * @param {MessageKind | undefined} kind @returns {string} */
const typeOfKind = (kind) => (kind?.class ? kind.name : 'vote');

/** @param {Trace} trace @param {string} type @returns {Group} */
export function messageClassOf({ header }, type) {
  const kind = header.message_kinds.find((one) => typeOfKind(one) === type);
  return /** @type {Group} */ (kind?.class ?? 'carry');
}

/** @param {Trace} trace @param {number} id  a message @returns {string} */
export function messageTypeOf({ header, messages }, id) {
  return typeOfKind(header.message_kinds[messages.kind[id]]);
}

/**
 * @param {Trace} trace
 * @param {number} id  a message
 * @returns {Version[]}  the versions of items in it; a list of ids contains none
 */
export function carriedBy(trace, id) {
  const { messages, contents } = trace;
  const type = messageTypeOf(trace, id);
  if (type === 'item') {
    const item = present(messages.about, id);
    return item === null ? [] : [{ item, value: messages.value[id] }];
  }
  if (type !== 'response') return [];
  const count = messages.count[id] ?? 0;
  return Array.from({ length: count }, (_, i) => {
    const at = messages.contents[id] + i;
    return { item: contents.item[at], value: contents.value[at] };
  });
}

/**
 * @param {Trace} trace
 * @param {number} id  a message
 * @returns {number[]}  the items that it carries, asks for or announces
 */
export function itemsIn(trace, id) {
  const { messages, contents } = trace;
  const type = messageTypeOf(trace, id);
  if (type === 'block' || type === 'block_request') return [];
  const count = messages.count[id] ?? 0;
  const listed = Array.from({ length: count }, (_, i) => contents.item[messages.contents[id] + i]);
  const about = present(messages.about, id);
  return listed.length > 0 || about === null ? listed : [about];
}

/** @typedef {{messages: number, bytes: number}} Load */
/**
 * @typedef {Object} Traffic
 * @property {string[]} types  the types that occur, the most frequent first
 * @property {(type: string) => Group} classOf
 * @property {(t: number, type?: string) => Load} sent  up to t; of all types if none is given
 * @property {(t: number, span: number, type?: string) => Load} rate  per second, over the last
 *   `span` ticks
 */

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
  const bytes = sumsUpTo(groups, messages.queued, (id) => messages.bytes[id]);
  const count = (/** @type {number} */ type) => groups.start[type + 1] - groups.start[type];
  /** @type {Traffic['sent']} */
  const sent = (t, name) => {
    const load = { messages: 0, bytes: 0 };
    names.forEach((one, type) => {
      if (name !== undefined && name !== one) return;
      load.messages += itemsUpTo(groups, type, messages.queued, t).length;
      load.bytes += bytes(t, type);
    });
    return load;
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
