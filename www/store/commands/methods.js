// The algorithms that can decide between versions after gossip, and a scenario for each of them.

import { forManyRuns, paramsOf, withParams } from '../../trace/scenario.js';
import { unusedWith } from '../algorithms.js';

/** @import { Description, Outcome, Valid } from '../../pkg/types.js' */

/** @param {Description | null} description
 * @param {Pick<Valid, 'algorithm' | 'traits'> | null | undefined} valid
 * @returns {string[]} the algorithms that can decide after this scenario; a reader's program only
 * if the scenario has one */
export function methodsOf(description, valid) {
  if (!description || !valid) return [];
  const then = description.params.find(
    ({ key, algorithms }) => key === 'then' && algorithms.includes(valid.algorithm),
  );
  const offered = description.algorithms
    .filter(({ traits }) => valid.traits.editable || !traits.editable)
    .map(({ name }) => name);
  return then?.kind.type === 'choice' ? then.kind.values.filter((it) => offered.includes(it)) : [];
}

/** The most runs of each algorithm. */
export const METHOD_RUNS_MAX = 1000;

/** @param {string} scenario @returns {string} the part of it that all algorithms share */
export function withoutMethod(scenario) {
  return withParams(forManyRuns(scenario), { then: null, title: null, at: null, d: null, c: null });
}

/** @param {string} scenario @param {string} way @param {Description | null} description
 * @returns {string} the scenario that decides in this way, without settings that only other ways
 * need */
export function methodText(scenario, way, description) {
  const gone = unusedWith(description, paramsOf(scenario).alg ?? '', 'then', way);
  return withParams(withoutMethod(scenario), { ...gone, then: way });
}

/** About how many payments the peers decided in all runs, and for how many they agreed.
 * @param {Outcome} outcome */
export function settledOf({ distributions }) {
  const total = (/** @type {string} */ name) => distributions[name]?.sum ?? 0;
  return {
    settled: total('settled'),
    about: total('decided_about'),
    valid: total('settled_valid'),
  };
}
