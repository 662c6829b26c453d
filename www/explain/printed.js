// Finds the place in the log for each line that a program printed. A printed line is no event of
// its own, so that it does not change the digest.

import { upperBound } from '../trace/binary-search.js';
import { oncePer } from '../trace/memoize.js';

/** @import { Run } from '../trace/run.js' */
/** @import { Printed } from '../pkg/types.js' */

/** Assigns each line to its peer's first row at that tick. If there is none, it uses the last row
 * up to that tick. */
export const printedByRow = oncePer((/** @type {Run} */ { trace: { rows }, report }) => {
  /** @type {Map<number, Printed[]>} */
  const byRow = new Map();
  for (const line of report.output?.printed ?? []) {
    const [first, end] = [upperBound(rows.time, line.t - 1), upperBound(rows.time, line.t)];
    const own = rows.node.subarray(first, end).indexOf(line.node);
    const row = own < 0 ? Math.max(end - 1, 0) : first + own;
    byRow.set(row, [...(byRow.get(row) ?? []), line]);
  }
  return byRow;
});
