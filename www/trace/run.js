// A finished run, as all views read it: its trace, the index that answers questions about a moment,
// and the core's report.

import { memoizeWeak } from './memoize.js';
import { indexTrace } from './trace-index.js';

/** @import { Generals, Report } from '../pkg/types.js' */
/** @import { Trace } from './decode.js' */
/** @import { Index } from './trace-index.js' */

/** @typedef {{ trace: Trace, index: Index, report: Report & Partial<Generals> }} Run where peers
 *   vote, the report lacks the parts about generals */

/** Whether only the program's own properties count, and not its values or decisions.
 * @param {Trace} trace */
export const isCustom = ({ header }) => header.settings.problem === 'custom';

/** The run without anything that shows who is faulty. */
export const concealedRun = memoizeWeak((/** @type {Run} */ { trace, report }) => {
  const hidden = concealedTrace(trace);
  return { trace: hidden, index: indexTrace(hidden), report };
});

/** Rows of these kinds tell who is faulty. */
const REVEALING = ['corrupt', 'restore', 'unanimous', 'withhold'];
/** So do these, if a faulty node crashes. */
const OF_A_CRASH = ['crash', 'restart', 'miss'];

/**
 * A trace as somebody sees it who does not know who is faulty: no node is marked, no message is
 * known to be a lie, and revealing events are hidden. So are the verdicts on correct nodes.
 * @param {Trace} trace @returns {Trace}
 */
export function concealedTrace({ header, messages, ...rest }) {
  const { kind, node } = rest.rows;
  const crash = header.kinds.indexOf('crash');
  const crashes = kind.some((one, row) => one === crash && header.traitors.includes(node[row]));
  const revealing = crashes ? [...REVEALING, ...OF_A_CRASH] : REVEALING;
  const hide = (/** @type {string} */ name) => (revealing.includes(name) ? 'hidden' : name);
  return {
    ...rest,
    header: { ...header, bad: [], traitors: [], verdicts: [], kinds: header.kinds.map(hide) },
    messages: { ...messages, held: messages.value },
  };
}
