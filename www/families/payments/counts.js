// Counts at a tick: how far the payments have spread, how many nodes have the most common chain,
// and how many payments have a certain verdict of the core.

import { readersOf } from './readers.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Chain } from './chain.js' */
/** @import { Payment, Payments } from './payments.js' */

/**
 * @param {Run} run
 * @param {number} tick
 * @returns {Payment[]} the payments made up to the tick
 */
export function madeBy(run, tick) {
  const { payments } = readersOf(run);
  return payments.list.slice(0, payments.madeBy(tick));
}

/**
 * @param {Run} run
 * @returns {Payments | null} the payments, if a chain confirms any of them
 */
export function settlementOf(run) {
  const { payments } = readersOf(run);
  return payments.settles ? payments : null;
}

/**
 * The share of all payments that the honest nodes hold.
 * @param {Run} run
 * @param {number} tick
 */
export function shareHeld(run, tick) {
  const { payments, network } = readersOf(run);
  const held = network.correct.reduce((sum, node) => sum + payments.holds(tick, node).count, 0);
  return held / Math.max(1, payments.madeBy(tick) * network.correct.length);
}

/**
 * For how many payments a property holds.
 * @param {Run} run
 * @param {number} tick
 * @param {string} property
 */
export const countPayments = (run, tick, property) =>
  madeBy(run, tick).filter(({ id }) => run.index.verdict(tick, property, id).verdict === 'held')
    .length;

/**
 * How many honest nodes have the most common chain, and its height.
 * @param {Run} run
 * @param {Chain} chain
 * @param {number} tick
 */
export function headsAt(run, chain, tick) {
  const { correct } = readersOf(run).network;
  const best = chain.best(tick);
  const same = correct.filter((node) => chain.head(tick, node) === best).length;
  return { same, nodeCount: correct.length, height: chain.heightOf(best) };
}
