// Changes of a scenario that are worth a comparison, such as another rule or another seed.

import { withParams } from '../../trace/scenario.js';

/** @import { Valid } from '../../pkg/types.js' */
/** @typedef {'rule' | 'order' | 'commander' | 'loyal' | 'updates'} Preset */

/** Whether two runs of generals use different rules to count the reports.
 * @param {Valid | null | undefined} one @param {Valid | null | undefined} other */
export const differInRule = (one, other) =>
  one?.traits.commander && other?.traits.commander && one.values.rule !== other.values.rule;

/** The same with other chance. Interventions are left out: they fit only one run.
 * @param {string} scenario @param {string} seed */
export const withSeed = (scenario, seed) => withParams(scenario, { title: null, seed, do: null });

/**
 * @param {string} scenario @param {Valid} valid
 * @returns {[Preset, string][]} each with its text
 */
export function presetsOf(scenario, { traits, values, bad, n, m }) {
  const depth = m === null ? null : String(m);
  const but = (/** @type {Record<string, string | null>} */ changes) =>
    withParams(scenario, { title: null, ...changes });
  const loyal = { t: '0', bad: null, t_pm: null, pick: null, adv: null, say: null, do: null };
  /** @type {[Preset, string][]} */
  const found = [];
  if (traits.commander) {
    found.push(['rule', but({ rule: values.rule === 'flat' ? 'recursive' : 'flat' })]);
    if (values.order !== 'random') {
      found.push(['order', but({ order: values.order === 'a' ? 'r' : 'a' })]);
    }
    if (n > 1 && !bad.includes(0)) {
      found.push(['commander', but({ ...loyal, t: null, bad: '0', adv: 'split', m: depth })]);
    }
  }
  if (values.update !== undefined) {
    found.push([
      'updates',
      but({ do: null, update: values.update === 'sync' ? 'in_place' : 'sync' }),
    ]);
  }
  if (bad.length > 0) {
    found.push(['loyal', but({ ...loyal, ...(traits.commander ? { m: depth } : {}) })]);
  }
  return found;
}
