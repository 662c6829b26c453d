// Indexes a trace without pauses, so that a test need not wait for the result.

import { indexingSteps } from '../../../www/trace/trace-index.js';

/** @param {import('../../../www/trace/decode.js').Trace} trace */
export function indexTrace(trace) {
  const steps = indexingSteps(trace);
  let step = steps.next();
  while (!step.done) step = steps.next();
  return step.value;
}
