// Makes a node faulty or honest, either for the whole run or from the playhead on.

import { sort } from 'd3-array';
import { withParams } from './text.js';
import { entryTexts } from './entries.js';
import { isAtEnd } from './fault-timing.js';
import { addFault } from './faults.js';
import { changesRemovingLies } from './lies.js';

/** @import { EditedRun, RunAtPlayhead } from './edit.js' */

/**
 * Toggles whether a node is faulty for the whole run. Making a node honest also removes its lies.
 * The number of faults that the algorithm tolerates (`m` or `f`) stays the same.
 * @param {RunAtPlayhead} moment
 * @param {number} node
 * @returns {EditedRun}
 */
export function toggleFaulty({ run, scenario, parsed, now }, node) {
  const wasFaulty = run.index.faults.isFaulty(now, node);
  const others = parsed.faulty.filter((id) => id !== node);
  const faulty = wasFaulty ? others : sort([...others, node]);
  const schedule = parsed.schedule.filter(
    ({ kind, nodes }) => !['corrupt', 'restore'].includes(kind) || nodes[0] !== node,
  );
  const { m, f } = parsed.values;
  return {
    text: withParams(scenario, {
      m,
      f,
      faulty,
      t: null,
      schedule: entryTexts(schedule),
      ...changesRemovingLies({ ...parsed, schedule }, node),
      ...run.ui.editing?.changesWithFaulty?.(parsed, faulty.length),
    }),
    edit: { kind: wasFaulty ? 'restore' : 'corrupt', node, tick: 0 },
  };
}

/**
 * Returns true if `toggleRole` would take effect at the playhead rather than for the whole run. For
 * that, the playhead must be somewhere between the start and the end, and the node must not have
 * crashed. An honest node must also have messages left to send, or it would have no chance to lie.
 * @param {RunAtPlayhead} moment
 * @param {number} node
 */
export function roleChangesNow(moment, node) {
  const { run, now } = moment;
  const { isCrashed, isFaulty } = run.index.faults;
  const { from, queued } = run.trace.messages;
  const hasEffect = isFaulty(now, node) || queued[from.lastIndexOf(node)] > now;
  return now > 0 && !isAtEnd(moment) && !isCrashed(now, node) && hasEffect;
}

/**
 * Toggles a node between honest and faulty, based on its role at the playhead.
 * @param {RunAtPlayhead} moment
 * @param {number} node
 */
export function toggleRole(moment, node) {
  if (!roleChangesNow(moment, node)) return toggleFaulty(moment, node);
  const kind = moment.run.index.faults.isFaulty(moment.now, node) ? 'restore' : 'corrupt';
  return addFault(moment, { kind, node });
}
