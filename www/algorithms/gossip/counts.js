// Statistics at a tick: how far the payments have spread, and for how many of them a property
// holds.

import { sum } from 'd3-array';
import { queriesOf } from './queries.js';

/** @import { Run } from '../../trace/run.js' */

/**
 * The fraction of the payments made so far that an average correct node holds.
 * @param {Run} run
 * @param {number} tick
 */
export function shareHeld(run, tick) {
  const { payments, network } = queriesOf(run);
  const held = sum(network.correct, (node) => payments.holds(tick, node).count);
  return held / Math.max(1, payments.madeBy(tick) * network.correct.length);
}

/**
 * Counts the payments for which the given property, such as convergence, holds at a tick.
 * @param {Run} run
 * @param {number} tick
 * @param {string} property
 */
export const countPayments = (run, tick, property) =>
  queriesOf(run).payments.list.filter(
    ({ id }) => run.index.verdict(tick, property, id).verdict === 'held',
  ).length;
