// A finished run, as all views read it: its trace, the index that answers questions about a moment,
// and the core's report.

import { concealed } from './conceal.js';
import { oncePer } from './memoize.js';
import { indexTrace } from './trace-index.js';

/** @import { Generals, Report } from '../pkg/types.js' */
/** @import { Trace } from './decode.js' */
/** @import { Index } from './trace-index.js' */

/** @typedef {{ trace: Trace, index: Index, report: Report & Partial<Generals> }} Run where peers
 *   vote, the report lacks the parts about generals */

/** The run without anything that shows who is faulty. */
export const hiddenRun = oncePer((/** @type {Run} */ { trace, report }) => {
  const hidden = concealed(trace);
  return { trace: hidden, index: indexTrace(hidden), report };
});
