// What the generals of a run hold and count.

import { present } from '../../trace/decode.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { byKind } from '../../trace/events-by-kind.js';

/** @import { OmReport, Report } from '../../pkg/types.js' */
/** @import { Trace } from '../../trace/decode.js' */
/** @import { Run } from '../../trace/run.js' */

export const COMMANDER = 0;

/**
 * Whether the generals pass the order on, as in OM(m). Otherwise they send receipts.
 * @param {Pick<Run, 'trace'>} run
 */
export const isOral = ({ trace }) => trace.header.algorithm === 'om';

/** @param {Pick<Run, 'trace'>} run */
export const isFlat = ({ trace }) => trace.header.settings.rule === 'flat';

/**
 * @param {Run} run
 * @returns {Report & Partial<OmReport>} only OM(m) has all parts
 */
export const reportOf = ({ report }) => report;

/** For each general, the event in which the order reached it, or in which it noticed that none came. */
const orderEvents = memoizeWeak((/** @type {Trace} */ trace) => {
  const { round, node } = trace.events;
  const events = byKind(trace)
    .events('arrive', 'silence')
    .filter((event) => round[event] === 1);
  // The first event counts.
  return new Map(Array.from(events.toReversed(), (event) => [node[event], event]));
});

/**
 * A general's decision, or before that the order that it gives or has received.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 * @returns {number | null}
 */
export function orderHeld(run, tick, node) {
  const { header, events } = run.trace;
  const event = orderEvents(run.trace).get(node) ?? -1;
  const received = events.time[event] <= tick ? present(events.value, event) : null;
  const given = header.inputs[COMMANDER] ?? header.values.indexOf(reportOf(run).order ?? '');
  return run.index.decision(tick, node) ?? (node === COMMANDER ? given : received);
}

/**
 * The events up to a tick in which a general notices that a message is missing.
 * @param {Pick<Run, 'trace' | 'index'>} run
 * @param {number} tick
 * @param {number} node
 */
export const silencesOf = ({ trace: { header, events }, index }, tick, node) =>
  [...index.nodeEvents(node, 0, tick)].filter(
    (event) => header.kinds[events.kind[event]] === 'silence',
  );

/**
 * The lieutenant whose report a lesson traces to the followed general, in the arrows and the tree.
 * @param {import('../../views/stage/scene.js').Scene} scene
 * @returns {number | null}
 */
export function tracedGeneral({ trace, remarked, followedNode }) {
  const hasTree = followedNode !== null && Number(trace.header.settings.m) > 1;
  return hasTree && remarked !== followedNode && remarked !== COMMANDER ? remarked : null;
}
