// Decides when a fault that the user adds takes effect. That is normally at the playhead. At the end
// of a run, some faults continue the run, and the others apply from its start.

import { recordedOutcome } from '../trace/decode.js';
import { eventsByKind } from '../trace/events-by-kind.js';
import { MS, tickOf, formatScenarioTime } from '../trace/time.js';

/** @import { Run } from '../trace/run.js' */
/** @import { Changes } from './text.js' */
/** @import { Fault, FaultTiming, RunAtPlayhead } from './edit.js' */

/**
 * A fault that the user adds at the end of a run normally applies from the start. These kinds
 * instead apply at the end, and make the run continue.
 */
const RUN_EXTENDING_KINDS = ['heal', 'restart', 'request'];

/**
 * Whether a fault that is added at the end of a run makes it continue.
 * @param {Run} run
 * @param {FaultTiming} fault
 */
export const extendsRun = ({ ui }, { kind }) =>
  RUN_EXTENDING_KINDS.includes(kind) || ui.editing?.continuingKinds?.includes(kind);

/**
 * Whether the playhead is at the end of the run.
 * @param {RunAtPlayhead} moment
 */
export const isAtEnd = ({ run, now }) => now >= run.trace.header.ticks;

/**
 * Whether a message is queued or in flight at a tick, so that a fault can still change it.
 * @param {Run} run
 * @param {number} message
 * @param {number} tick
 */
export function isInTransit({ trace }, message, tick) {
  const { queued, arrived } = trace.messages;
  const isSent = recordedOutcome(trace, message) !== 'withheld';
  return isSent && queued[message] <= tick && tick < arrived[message];
}

/**
 * Returns the tick at which a fault that the user adds takes effect. This is normally the playhead,
 * with two exceptions. If the fault affects a message that is not in transit, it applies when that
 * message is sent. If the playhead is at the end of the run, most other faults apply from the
 * start.
 * @param {RunAtPlayhead} moment
 * @param {FaultTiming} fault
 */
export function effectiveTick(moment, fault) {
  const { run, now } = moment;
  if (fault.message !== undefined)
    return isInTransit(run, fault.message, now) ? now : run.trace.messages.queued[fault.message];
  return isAtEnd(moment) && !extendsRun(run, fault) ? 0 : now;
}

/**
 * Returns the tick for the schedule entry of a fault that continues a run from its end.
 * @param {RunAtPlayhead} moment
 * @param {Fault} fault
 */
export function continuationTick({ run, now }, fault) {
  // A move takes effect 1 ms later, so that consecutive moves get different ticks. A secret chain
  // cannot wait if messages are under way, because they may make its miner publish or abandon it.
  const isUrgent = fault.kind === 'publish' && eventsByKind(run.trace).has('cut');
  if (run.ui.editing?.continuingKinds?.includes(fault.kind)) return now + (isUrgent ? 1 : MS);
  if (fault.kind === 'request') return now;
  // The engine applies an entry after the other events of its tick. That is too late if the run was
  // stopped in its last tick, for example because the nodes had agreed.
  const lastFaultTick = run.index.faults.all.at(-1)?.tick ?? 0;
  if (run.trace.header.family === 'votes') return Math.max(now - 1, lastFaultTick);
  // A lottery that ends with the crash of its last miner goes on only for an entry at a later tick.
  return Math.max(now, lastFaultTick + 1);
}

/**
 * Returns the changes that let a run go on after the limit at which it has ended, which is doubled.
 * A run that is built move by move keeps a distant limit, because more time would add random events.
 * @param {RunAtPlayhead} moment
 * @param {number} tick when the fault that continues the run takes effect
 * @returns {Changes}
 */
export function raisedLimit({ run, now }, tick) {
  const { limit } = run.report;
  if (limit?.code === 'rounds') return { rounds: 2 * limit.rounds };
  const isNeeded = limit?.code === 'until' && (tick <= now || 2 * tick > tickOf(limit));
  return isNeeded ? { until: formatScenarioTime(2 * tickOf(limit)) } : {};
}
