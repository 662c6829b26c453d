// A trace as somebody sees it who does not know who is faulty: no node is marked, no message is
// known to be a lie, and events that would tell are hidden. So are the verdicts, which count only
// correct nodes.

/** @import { Trace } from './decode.js' */

/** Rows of these kinds tell who is faulty. */
const TELLING = ['corrupt', 'restore', 'unanimous', 'withhold'];
/** So do these, if a faulty node crashes. */
const OF_A_CRASH = ['crash_stop', 'restart', 'miss'];

/** @param {Trace} trace @returns {Trace} */
export function concealed({ header, messages, ...rest }) {
  const { kind, node } = rest.rows;
  const crash = header.kinds.indexOf('crash_stop');
  const crashes = kind.some((one, row) => one === crash && header.traitors.includes(node[row]));
  const telling = crashes ? [...TELLING, ...OF_A_CRASH] : TELLING;
  const hide = (/** @type {string} */ name) => (telling.includes(name) ? 'hidden' : name);
  return {
    ...rest,
    header: { ...header, bad: [], traitors: [], verdicts: [], kinds: header.kinds.map(hide) },
    messages: { ...messages, held: messages.value },
  };
}
