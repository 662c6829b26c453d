// Finds the step of the algorithm that a run has reached at a moment: the step of the last event
// that belongs to one, or a more important step shortly before. Each algorithm declares its steps;
// the language files describe them.

import { upperBound } from '../../trace/binary-search.js';
import { present } from '../../trace/decode.js';
import { kindOf } from '../../trace/fields.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Algorithm, AlgorithmStep } from '../../pkg/types.js' */

/** @typedef {{ algorithm: string, step: string }} Step */

/** How many rows back this looks for an event. */
const REACH = 600;
/** For this share of the run an important step hides the steps after it. */
const LASTING = 1 / 250;

/** @param {Run} run @param {number} row @returns {(step: AlgorithmStep) => boolean} whether the
 * event of a row belongs to a step */
function belongingTo({ trace }, row) {
  const { header, rows, messages } = trace;
  const message = present(rows.message, row);
  const kind = header.kinds[rows.kind[row]];
  const round = rows.round[row];
  const type = message === null ? '' : kindOf(trace, message);
  const phase = message === null ? 0 : messages.phase[message];
  return (step) =>
    (step.kinds.length === 0 || step.kinds.includes(kind)) &&
    (step.messages.length === 0 || step.messages.includes(type)) &&
    step.rounds[0] <= round &&
    round <= step.rounds[1] &&
    (step.phase === 0 || step.phase === phase) &&
    (!step.only_with || header.settings[step.only_with[0]] === step.only_with[1]);
}

/**
 * @param {Run} run @param {number} tick @param {Algorithm[]} algorithms that the core knows
 * @returns {Step | null} null before the first event
 */
export function algorithmStepAt(run, tick, algorithms) {
  const { header, rows } = run.trace;
  const { steps = [] } = algorithms.find(({ name }) => name === header.algorithm) ?? {};
  const end = upperBound(rows.time, tick);
  const since = rows.time[end - 1] - rows.time[rows.length - 1] * LASTING;
  let found = null;
  let weight = -1;
  for (let row = end - 1; row >= Math.max(end - REACH, 0); row -= 1) {
    if (found && rows.time[row] < since) break;
    const step = steps.find(belongingTo(run, row));
    if (step && step.weight > weight) {
      found = { algorithm: header.algorithm, step: step.name };
      ({ weight } = step);
    }
  }
  return found;
}
