// Finds what the core declares about an algorithm. So no other part of the page has to know
// algorithms by name.

import { LISTED, paramOf } from '../trace/scenario.js';

/** @import { Algorithm, Description } from '../pkg/types.js' */
/** @import { State } from './state.js' */

/** @param {Description | null} description @param {string | undefined} name
 * @returns {Algorithm | null} null until the core has described its algorithms */
export const algorithmNamed = (description, name) =>
  description?.algorithms.find((algorithm) => algorithm.name === name) ?? null;

/** @param {Pick<State, 'description' | 'preview'>} state @returns {Algorithm | null} the algorithm
 * of the scenario on the page */
export const algorithmIn = ({ description, preview }) =>
  algorithmNamed(description, preview?.valid?.algorithm);

/** What faulty participants can do in all runs of a text, and what they do.
 * @param {Pick<State, 'preview' | 'description'>} state @param {string} text
 * @returns {{ choices: string[], now: string }} */
export function behaviourOf({ preview, description }, text) {
  const param = description?.params.find(
    ({ key, algorithms }) => key === 'adv' && algorithms.includes(preview?.valid?.algorithm ?? ''),
  );
  const choices = param?.kind.type === 'choice' ? param.kind.values : [];
  const usual = param?.default.type === 'value' ? param.default.text : '';
  return { choices: choices.filter((one) => one !== LISTED), now: paramOf(text, 'adv') ?? usual };
}

/**
 * @param {import('../pkg/types.js').Description | null} description @param {string} algorithm
 * @param {string} key @param {string} value
 * @returns {Record<string, null>} changes that remove the settings that need another value of `key`
 */
export function unusedWith(description, algorithm, key, value) {
  const unused =
    description?.params.filter(
      ({ needs, algorithms }) =>
        algorithms.includes(algorithm) &&
        needs.some(([other, values]) => other === key && !values.includes(value)),
    ) ?? [];
  return Object.fromEntries(unused.map((param) => [param.key, null]));
}
