// What the header of a trace says about a network of peers that pass items on: its places, its
// phases, its merchant. Everything else comes from the rows.

/** @import { Trace } from './decode.js' */

/** One tick is a microsecond of simulated time. */
export const MS = 1000;
export const SECOND = 1000 * MS;

/**
 * What the header says about a network. Ids are nodes.
 * @typedef {Object} NetworkHeader
 * @property {string[]} places  the names of the regions, if there are any
 * @property {number[]} place   by node, the number of its region
 * @property {number[]} trips   the mean round-trip times between regions in ticks, row by row
 * @property {number | null} until  the tick at which gossip ends
 * @property {number | null} phase  the tick at which the second phase begins, if there is one
 * @property {string | null} then   the method of the second phase
 * @property {number | null} shop
 * @property {number} ship
 * @property {number} confirm
 * @property {number} balance
 * @property {number[]} part
 * @property {number | null} partFrom
 * @property {number | null} partTo
 */

/**
 * @param {Trace['header']} header
 * @returns {NetworkHeader | null}  null if the run is not a network of peers
 */
export function networkHeaderOf(header) {
  return (
    /** @type {{network?: NetworkHeader | null}} */ (/** @type {unknown} */ (header)).network ??
    null
  );
}
