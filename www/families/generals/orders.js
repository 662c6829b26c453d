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

/** For each general, the id of the message in which the commander's order reached it. */
const directOrders = memoizeWeak((/** @type {Trace} */ trace) => {
  const { round, to } = trace.messages;
  const orders = byKind(trace)
    .messages('arrive')
    .filter((id) => round[id] === 1);
  // The first order counts.
  return new Map(Array.from(orders.toReversed(), (id) => [to[id], id]));
});

/**
 * A general's decision, or before that the order that it gave or received.
 * @param {Pick<Run, 'trace' | 'index'>} run
 * @param {number} tick
 * @param {number} node
 * @returns {number | null}
 */
export function orderHeld({ trace, index }, tick, node) {
  const { held, arrived, value } = trace.messages;
  const id = directOrders(trace).get(node) ?? -1;
  const received = arrived[id] <= tick ? value[id] : null;
  return index.decision(tick, node) ?? (node === COMMANDER ? present(held, 0) : received);
}

/**
 * The lieutenant whose report a lesson traces to the followed general, in the arrows and the tree.
 * @param {import('../../views/stage/scene.js').Scene} scene
 * @returns {number | null}
 */
export function tracedGeneral({ trace, remarked, followedNode }) {
  const hasTree = followedNode !== null && Number(trace.header.settings.m) > 1;
  return hasTree && remarked !== followedNode && remarked !== COMMANDER ? remarked : null;
}
