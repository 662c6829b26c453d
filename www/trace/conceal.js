// A trace as somebody sees it who does not know who is faulty: no node is marked, no message is
// known to be a lie, and events that would tell are hidden. So are the verdicts, which count only
// correct nodes.

/** @import { Trace } from './decode.js' */

/** Rows of these kinds tell who is faulty. */
const TELLING = ['corrupt', 'restore', 'unanimous', 'withhold'];

/** @param {Trace} trace @returns {Trace} */
export function concealed({ header, messages, ...rest }) {
  const hide = (/** @type {string} */ name) => (TELLING.includes(name) ? 'hidden' : name);
  return {
    ...rest,
    header: { ...header, bad: [], traitors: [], verdicts: [], kinds: header.kinds.map(hide) },
    messages: { ...messages, held: messages.value },
  };
}
