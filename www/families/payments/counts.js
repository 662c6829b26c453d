// Counts at a tick: how far the payments have spread, how many nodes have the most common chain, and
// how many payments have a certain verdict of the core.

import { readersOf } from './readers.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Chain } from './chain.js' */
/** @import { Item, Items } from './payments.js' */

/** @param {Run} run @param {number} tick @returns {Item[]} the payments made up to the tick */
export function madeBy(run, tick) {
  const { items } = readersOf(run);
  return items.list.slice(0, items.madeBy(tick));
}

/** @param {Run} run @returns {Items | null} the payments, if a chain confirms any of them */
export function settlementOf(run) {
  const { items } = readersOf(run);
  return items.settles ? items : null;
}

/** The share of all payments that the honest nodes hold. @param {Run} run @param {number} tick */
export function shareHeld(run, tick) {
  const { items, network } = readersOf(run);
  const held = network.loyal.reduce((sum, node) => sum + items.holds(tick, node).count, 0);
  return held / Math.max(1, items.madeBy(tick) * network.loyal.length);
}

/** For how many payments a property holds.
 * @param {Run} run @param {number} tick @param {string} property */
export const countItems = (run, tick, property) =>
  madeBy(run, tick).filter(({ id }) => run.index.verdict(tick, property, id).verdict === 'held').length;

/** How many honest nodes have the most common chain, and its height.
 * @param {Run} run @param {Chain} chain @param {number} tick */
export function headsAt(run, chain, tick) {
  const { loyal } = readersOf(run).network;
  const best = chain.best(tick);
  const same = loyal.filter((node) => chain.head(tick, node) === best).length;
  return { same, peers: loyal.length, height: chain.heightOf(best) };
}
