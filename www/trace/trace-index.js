// Builds the index of a trace, which answers queries such as "which messages are in flight at tick
// 400?". The index is built once per run. Each query then takes a few binary searches, which is
// fast enough to redraw every frame while the user drags the playhead.

import { faultsOf } from './faults.js';
import { knowledge } from './knowledge.js';
import { indexMessages } from './messages.js';
import { byKind } from './events-by-kind.js';
import { timeline } from './timeline.js';
import { voteHistory } from './votes.js';

/** @import { Trace } from './decode.js' */
/** @import { Faults } from './faults.js' */
/** @import { InTransit, Provenance } from './messages.js' */
/** @import { Knowledge } from './knowledge.js' */
/** @import { Timeline } from './timeline.js' */
/** @import { VoteHistory } from './votes.js' */

/**
 * @typedef {InTransit & Knowledge & Timeline & Provenance & {votes: VoteHistory, faults: Faults}}
 *   Index
 */

/**
 * Builds the index of a trace synchronously. See also `indexInSlices`.
 * @param {Trace} trace
 * @returns {Index}
 */
export function indexTrace(trace) {
  const steps = build(trace);
  let step = steps.next();
  while (!step.done) step = steps.next();
  return step.value;
}

/**
 * A trace with fewer events is indexed in one go, because yielding would take longer than the work.
 */
const EVENTS_AT_ONCE = 20_000;

/**
 * Builds the index of a trace in slices, so that the page can react in between. A slice takes
 * about 10 ms for 325,000 events.
 * @param {Trace} trace
 * @param {() => Promise<unknown>} pause  lets the page react
 * @returns {Promise<Index>}
 */
export async function indexInSlices(trace, pause) {
  if (trace.events.length < EVENTS_AT_ONCE) return indexTrace(trace);
  const steps = build(trace);
  let step = steps.next();
  while (!step.done) {
    await pause();
    step = steps.next();
  }
  return step.value;
}

/**
 * @param {Trace} trace
 * @returns {Generator<void, Index, void>}  yields between two steps
 */
function* build(trace) {
  const kinds = byKind(trace);
  yield;
  const faults = faultsOf(trace, kinds);
  const messages = indexMessages(trace, kinds, faults);
  yield;
  const votes = voteHistory(trace, kinds);
  yield;
  const nodes = knowledge(trace, kinds);
  yield;
  return { ...messages, ...nodes, ...timeline(trace), votes, faults };
}
