// Counts in a network at t: how far the items have spread, how many peers have the most common
// chain, and how many items have a certain verdict of the core.

/** @import { Network } from './network.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Item, Items } from './payments.js' */

/** @param {Run} run @returns {Network} */
const netOf = ({ index }) => /** @type {Network} */ (index.network);

/** @param {Run} run @param {number} t @returns {Item[]} the items made up to t */
export function madeBy({ index }, t) {
  const { items } = index;
  return items ? items.list.slice(0, items.madeBy(t)) : [];
}

/** @param {Run} run @returns {Items | null} the payments, if a chain confirms any of them */
export const settlementOf = ({ index: { items } }) => (items?.settles ? items : null);

/** How many items the honest peers hold together, and how many they could hold.
 * @param {Run} run @param {number} t */
export function heldAt(run, t) {
  const { loyal, holds } = netOf(run);
  const cells = loyal.reduce((sum, node) => sum + holds(t, node).count, 0);
  return { cells, all: madeBy(run, t).length * loyal.length };
}

/** For how many items a property holds.
 * @param {Run} run @param {number} t @param {string} property */
export const countItems = (run, t, property) =>
  madeBy(run, t).filter(({ id }) => run.index.verdict(t, property, id).verdict === 'held').length;

/**
 * The state of the honest peers' chains.
 * @param {Run} run
 * @param {number} t
 * @returns {{ same: number, peers: number, height: number }}
 */
export function headsAt(run, t) {
  const { chain } = run.index;
  const { loyal } = netOf(run);
  if (!chain) return { same: loyal.length, peers: loyal.length, height: 0 };
  const best = chain.best(t);
  return {
    same: loyal.filter((node) => chain.head(t, node) === best).length,
    peers: loyal.length,
    height: chain.heightOf(best),
  };
}

/** How many nodes are offline. @param {Run} run @param {number} t */
export const offlineAt = (run, t) =>
  [...Array(run.trace.header.n).keys()].filter((node) => netOf(run).offline(t, node)).length;
