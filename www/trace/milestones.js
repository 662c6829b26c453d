// The moments of a run that have a name. The timeline marks them, and a link can name one.

import { present } from './decode.js';
import { memoizeWeak } from './memoize.js';
import { byKind } from './rows-by-kind.js';
import { tickOf } from './time.js';

/** @import { Run } from './run.js' */

/** @typedef {[string, number | undefined][]} MilestoneRows the name of each, and its row if the run
 *   has one. The most important comes first. */

/** @type {(run: Run) => { kind: string, tick: number }[]} the most important first */
export const milestonesOf = memoizeWeak((run) =>
  (run.family.milestones ?? decisionRows)(run).flatMap(([kind, row]) =>
    row === undefined ? [] : { kind, tick: run.trace.rows.time[row] },
  ),
);

/** @param {Run} run @returns {MilestoneRows} */
function decisionRows({ trace, index }) {
  const { header, rows } = trace;
  const kinds = byKind(trace);
  const decisions = kinds
    .rows('decide')
    .filter((row) => present(rows.value, row) !== null && !header.faulty.includes(rows.node[row]));
  const violation = header.verdicts.find((event) => event.violation?.end === null)?.violation;
  const wrong = decisions.findLast(
    (row) =>
      violation && rows.time[row] === tickOf(violation) && violation.nodes.includes(rows.node[row]),
  );
  return [
    ['first-wrong-decision', wrong],
    ['first-unanimous', kinds.rows('unanimous')[0]],
    ['first-decision', decisions[0]],
    ['first-lie', kinds.rows('depart')[kinds.messages('depart').indexOf(index.lies[0])]],
    ['first-silence', kinds.rows('withhold')[0]],
    ['last-decision', decisions.at(-1)],
  ];
}
