// The strategies for random scenarios. They come from the core, so that a new one is covered.

import { describe } from '../support/core.js';

const PARAMS = describe().params;

/** @param {string} algorithm */
export const strategiesOf = (algorithm) =>
  PARAMS.filter(
    ({ key, algorithms }) => key === 'strategy' && algorithms.includes(algorithm),
  ).flatMap(({ kind }) => (kind.type === 'choice' ? kind.values : []));
