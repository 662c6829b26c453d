// The list of families. Each is loaded when a scenario needs it. No other file imports a family.

import { withRetry } from '../platform/loading.js';

/** @import { Family } from '../store/algorithm-ui.js' */

/**
 * By the name that the core gives them.
 * @type {Record<string, () => Promise<{ default: Family }>>}
 */
export const FAMILIES = {
  generals: () => import('../algorithms/generals/index.js'),
  votes: () => import('../algorithms/neighbours/index.js'),
  payments: () => import('../algorithms/gossip/index.js'),
  programs: () => import('../programs/index.js'),
};

/**
 * @param {string} name
 * @returns {Promise<Family>}
 */
export const loadFamily = async (name) => (await withRetry(FAMILIES[name])).default;

/**
 * In a world of a lesson, a program for the problem of the generals is drawn as generals.
 * @param {import('../pkg/types.js').Header} header
 */
export const familyOfWorld = ({ family, settings, n }) =>
  loadFamily(settings.problem === 'generals' && n === 3 ? 'generals' : family);
