// Finds the step of the algorithm that the "How it works" view highlights at a tick. The core
// declares each algorithm's steps. The step of the most recent matching event is highlighted,
// unless a step with a higher `weight` occurred shortly before.

import { bisectRight } from 'd3-array';
import { eventKind, readCell } from '../../trace/decode.js';
import { messageKind } from '../../trace/fields.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Algorithm, AlgorithmStep } from '../../pkg/types.js' */

/** How many events before the playhead are searched for the current step. */
const LOOKBACK_EVENTS = 600;
/**
 * A step of the algorithm with a higher `weight` stays highlighted for this fraction of the run's
 * duration, even if events of less important steps follow.
 */
const HIGHLIGHT_FRACTION = 1 / 250;

/**
 * @param {Run} run
 * @param {number} event
 * @returns {(step: AlgorithmStep) => boolean} whether the event belongs to a step
 */
function stepMatcher({ trace }, event) {
  const { header, events, messages } = trace;
  const message = readCell(events.message, event);
  const kind = eventKind(trace, event);
  const round = events.round[event];
  const type = message === null ? '' : messageKind(trace, message);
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
 * Returns the step that the algorithm has reached at a tick.
 * @param {Run} run
 * @param {number} tick
 * @param {Algorithm[]} algorithms the core's descriptions of the algorithms
 * @returns {string | null} the step's name; null if no recent event belongs to a step
 */
export function algorithmStepAt(run, tick, algorithms) {
  const { header, events } = run.trace;
  const { steps = [] } = algorithms.find(({ name }) => name === header.algorithm) ?? {};
  const end = bisectRight(events.time, tick);
  const since = events.time[end - 1] - events.time[events.length - 1] * HIGHLIGHT_FRACTION;
  let stepName = null;
  let weight = -1;
  for (let event = end - 1; event >= Math.max(end - LOOKBACK_EVENTS, 0); event -= 1) {
    if (stepName && events.time[event] < since) break;
    const step = steps.find(stepMatcher(run, event));
    if (step && step.weight > weight) {
      stepName = step.name;
      weight = step.weight;
    }
  }
  return stepName;
}
