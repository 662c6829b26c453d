// Looks up the type and contents of messages in a gossip network. Some messages carry payments or
// blocks. The others are control messages, which request or announce payments, or keep connections
// alive.

import { range } from 'd3-array';
import { readCell } from '../../trace/decode.js';
import { messageKind } from '../../trace/fields.js';
import { memoizeWeak } from '../../trace/memoize.js';

/** @import { Trace } from '../../trace/decode.js' */

/** @typedef {{payment: number, value: number}} PaymentVersion */

/**
 * Whether a message only requests or announces payments, or keeps a connection alive.
 * @param {Trace} trace
 * @param {number} id
 */
export const isControlMessage = ({ header, messages }, id) =>
  header.message_kinds[messages.kind[id]]?.class === 'control';

/** Whether a run has any control messages. */
export const hasControlMessages = memoizeWeak((/** @type {Trace} */ trace) =>
  trace.messages.kind.some((_, id) => isControlMessage(trace, id)),
);

/**
 * Lists the payments that travel in a gossip message.
 * @param {Trace} trace
 * @param {number} id  a message
 * @returns {PaymentVersion[]} the payment versions that the message carries; none if it only lists
 *   payment ids
 */
export function carriedVersions(trace, id) {
  const { messages } = trace;
  const type = messageKind(trace, id);
  if (type === 'item') {
    const payment = readCell(messages.about, id);
    return payment === null ? [] : [{ payment, value: messages.value[id] }];
  }
  return type === 'response' ? listedVersions(trace, id) : [];
}

/**
 * Returns the payment versions that a message lists, which the trace keeps in its table `contents`.
 * @param {Trace} trace
 * @param {number} id
 * @returns {PaymentVersion[]}
 */
const listedVersions = ({ messages, contents }, id) =>
  range(messages.count[id]).map((i) => {
    const at = messages.contents[id] + i;
    return { payment: contents.payment[at], value: contents.value[at] };
  });

/**
 * The ids of the payments that a message carries, requests or announces.
 * @param {Trace} trace
 * @param {number} id
 * @returns {number[]}
 */
export function paymentIds(trace, id) {
  const { messages } = trace;
  const type = messageKind(trace, id);
  if (type === 'block' || type === 'block_request') return [];
  const listed = listedVersions(trace, id).map(({ payment }) => payment);
  const about = readCell(messages.about, id);
  return listed.length > 0 || about === null ? listed : [about];
}
