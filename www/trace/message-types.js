// The types of messages in a network: those that carry items, those that ask for items or announce
// them, and those that keep the connections alive. Also the contents of a message.

/** @import { MessageKind } from '../pkg/types.js' */
/** @import { Trace } from './decode.js' */

/** @typedef {'carry' | 'ask' | 'upkeep'} Group */
/** @typedef {{item: number, value: number}} Version */

/** @type {Group[]} */
export const MESSAGE_CLASSES = ['carry', 'ask', 'upkeep'];

/** In a network, all kinds without a class count as one type: they belong to a vote after gossip.
 * @param {MessageKind | undefined} kind @returns {string} */
export const typeOfKind = (kind) => (kind?.class ? kind.name : 'vote');

/** @param {Trace} trace @param {string} type @returns {Group} */
export function messageClassOf({ header }, type) {
  const kind = header.message_kinds.find((one) => typeOfKind(one) === type);
  return /** @type {Group} */ (kind?.class ?? 'carry');
}

/** @param {Trace} trace @param {number} id  a message @returns {string} */
export function messageTypeOf({ header, messages }, id) {
  return typeOfKind(header.message_kinds[messages.kind[id]]);
}

/** @param {import('./decode.js').Column} column @param {number} id @returns {number | null} */
export function present(column, id) {
  const value = column[id];
  return value === undefined || value === 2 ** (8 * column.BYTES_PER_ELEMENT) - 1 ? null : value;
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
