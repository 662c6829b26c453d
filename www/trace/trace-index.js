// Builds the index of a trace, which answers queries such as "which messages are in flight at tick
// 400?". The index is built once per run. Each query then takes a few binary searches, which is
// fast enough to redraw every frame while the user drags the playhead.

import { indexFaults } from './faults.js';
import { indexKnowledge } from './knowledge.js';
import { indexMessages } from './messages.js';
import { eventsByKind } from './events-by-kind.js';
import { indexTimeline } from './timeline.js';
import { indexVotes } from './votes.js';

/** @import { Trace } from './decode.js' */
/** @import { Faults } from './faults.js' */
/** @import { TransitQueries, Provenance } from './messages.js' */
/** @import { Knowledge } from './knowledge.js' */
/** @import { Timeline } from './timeline.js' */
/** @import { VoteQueries } from './votes.js' */

/**
 * @typedef {TransitQueries & Knowledge & Timeline & Provenance & {votes: VoteQueries, faults:
 *   Faults}} Index
 */

/**
 * A trace with fewer events is indexed in one go, because yielding would take longer than the work.
 */
const SLICING_EVENTS_MIN = 20_000;

/**
 * Builds the index of a trace in slices, so that the page stays responsive. A slice takes about 10
 * ms for 325,000 events.
 * @param {Trace} trace
 * @param {() => Promise<unknown>} pause awaited between two slices
 * @returns {Promise<Index>}
 */
export async function indexInSlices(trace, pause) {
  const steps = indexingSteps(trace);
  let step = steps.next();
  while (!step.done) {
    if (trace.events.length >= SLICING_EVENTS_MIN) await pause();
    step = steps.next();
  }
  return step.value;
}

/**
 * @param {Trace} trace
 * @returns {Generator<void, Index, void>}  yields between two steps
 */
export function* indexingSteps(trace) {
  const kinds = eventsByKind(trace);
  yield;
  const faults = indexFaults(trace, kinds);
  const messages = indexMessages(trace, kinds, faults);
  yield;
  const votes = indexVotes(trace, kinds);
  yield;
  const knowledge = indexKnowledge(trace, kinds);
  yield;
  return { ...messages, ...knowledge, ...indexTimeline(trace), votes, faults };
}
