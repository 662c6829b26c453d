// The moments of a run that have a name. The timeline marks them, and a link can name one.

import { present } from './decode.js';
import { memoizeWeak } from './memoize.js';
import { byKind } from './events-by-kind.js';
import { tickOf } from './time.js';

/** @import { Run } from './run.js' */

/** @typedef {[string, number | undefined][]} MilestoneEvents the name of each, and its event if the
 *   run has one. The most important comes first. */

/** @type {(run: Run) => { kind: string, tick: number }[]} the most important first */
export const milestonesOf = memoizeWeak((run) =>
  (run.family.milestones ?? decisionEvents)(run).flatMap(([kind, event]) =>
    event === undefined ? [] : { kind, tick: run.trace.events.time[event] },
  ),
);

/** @param {Run} run @returns {MilestoneEvents} */
function decisionEvents({ trace, index }) {
  const { header, events } = trace;
  const kinds = byKind(trace);
  const decisions = kinds
    .events('decide')
    .filter(
      (event) =>
        present(events.value, event) !== null && !header.faulty.includes(events.node[event]),
    );
  const violation = header.verdicts.find((event) => event.violation?.end === null)?.violation;
  const wrong = decisions.findLast(
    (event) =>
      violation &&
      events.time[event] === tickOf(violation) &&
      violation.nodes.includes(events.node[event]),
  );
  return [
    ['first-wrong-decision', wrong],
    ['first-unanimous', kinds.events('unanimous')[0]],
    ['first-decision', decisions[0]],
    ['first-lie', kinds.events('depart')[kinds.messages('depart').indexOf(index.lies[0])]],
    ['first-silence', kinds.events('withhold')[0]],
    ['last-decision', decisions.at(-1)],
  ];
}
