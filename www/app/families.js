// The list of families. Each is loaded when a scenario needs it. No other file imports a family.

/** @import { Family } from '../store/family.js' */

/** By the name that the core gives them.
 * @type {Record<string, () => Promise<{ default: Family }>>} */
export const FAMILIES = {
  generals: () => import('../families/generals/index.js'),
  votes: () => import('../families/votes/index.js'),
  payments: () => import('../families/payments/index.js'),
  programs: () => import('../families/programs/index.js'),
};

/** @param {string} name @returns {Promise<Family>} */
export const loadFamily = async (name) => (await FAMILIES[name]()).default;
