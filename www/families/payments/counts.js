// Counts at a tick: how far the payments have spread, how many nodes have the most common chain, and
// how many payments have a certain verdict of the core.

import { readersOf } from './readers.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Chain } from './chain.js' */
/** @import { Item, Items } from './payments.js' */

/** @param {Run} run @param {number} t @returns {Item[]} the payments made up to t */
export function madeBy(run, t) {
  const { items } = readersOf(run);
  return items.list.slice(0, items.madeBy(t));
}

/** @param {Run} run @returns {Items | null} the payments, if a chain confirms any of them */
export function settlementOf(run) {
  const { items } = readersOf(run);
  return items.settles ? items : null;
}

/** The share of all payments that the honest nodes hold. @param {Run} run @param {number} t */
export function shareHeld(run, t) {
  const { items, network } = readersOf(run);
  const held = network.loyal.reduce((sum, node) => sum + items.holds(t, node).count, 0);
  return held / Math.max(1, items.madeBy(t) * network.loyal.length);
}

/** For how many payments a property holds.
 * @param {Run} run @param {number} t @param {string} property */
export const countItems = (run, t, property) =>
  madeBy(run, t).filter(({ id }) => run.index.verdict(t, property, id).verdict === 'held').length;

/** How many honest nodes have the most common chain, and its height.
 * @param {Run} run @param {Chain} chain @param {number} t */
export function headsAt(run, chain, t) {
  const { loyal } = readersOf(run).network;
  const best = chain.best(t);
  const same = loyal.filter((node) => chain.head(t, node) === best).length;
  return { same, peers: loyal.length, height: chain.heightOf(best) };
}
