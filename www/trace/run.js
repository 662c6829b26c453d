// A finished run, as all views read it: its trace, the index that answers questions about a moment,
// and the core's report.

/** @import { Generals, Report } from '../pkg/types.js' */
/** @import { Trace } from './decode.js' */
/** @import { Index } from './trace-index.js' */

/** @typedef {{ trace: Trace, index: Index, report: Report & Partial<Generals> }} Run where peers
 *   vote, the report lacks the parts about generals */

/** Whether only the program's own properties count, and not its values or decisions.
 * @param {Trace} trace */
export const isCustom = ({ header }) => header.settings.problem === 'custom';
