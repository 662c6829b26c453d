// Random runs of Ben-Or: each variant, coin, strategy and kind of fault, within and beyond its bounds.

import { randomFaults } from '../../faults.js';
import { strategiesOf } from '../../strategies.js';

/** @import { Pick } from '../../../support/random.js' */

const STRATEGIES = [...strategiesOf('ben-or'), 'crash'];

/** Settings for outcomes that independent choices seldom give. */
const SPECIAL = [
  // Liars break validity or agreement.
  'n=4&t=2&f=1&variant=crash&strategy=flip&inputs=a,a,a,a&rounds=5',
  'n=5&t=2&f=1&variant=crash&strategy=split&rounds=5',
  // The rounds run out although all assumptions are met.
  'n=6&t=1&strategy=split&rounds=1',
  // There are more faults of one kind than the Story lists.
  `n=8&f=1&rounds=2&schedule=${[1, 2, 3, 4, 5, 6, 7].map((to) => `drop-0-to-${to}-msg-1`)}`,
];

/** @param {Pick} pick */
export function randomScenario(pick) {
  if (pick(true, ...Array(9).fill(false))) return `v=2&alg=ben-or&${pick(...SPECIAL)}`;
  const variant = pick('byzantine', 'byzantine', 'crash', 'crash', pick('crash', 'course'));
  // The fixed thresholds need 16 nodes for a decision.
  const n = variant === 'course' ? pick(4, 7, 17) : pick(3, 3, 4, 5, 6, 6, 7, pick(1, 2, 11));
  const t = Math.min(n, pick(0, 0, 1, 1, 1, 2, pick(3, n)));
  const values = ['a', 'b'];
  // Validity demands something only of equal inputs, so these are common, also with one exception.
  const inputs = `&inputs=${[...Array(n - 1).fill('a'), pick('a', 'b')]}`;
  /** @type {(from: number, to: number) => string} */
  const injection = (from, to) =>
    `inject-${from}-to-${to}-round-${pick(1, 2, 5)}-says-${pick(...values)}`;
  return [
    `v=2&alg=ben-or&n=${n}&variant=${variant}&coin=${pick('local', 'common')}`,
    `&t=${t}${t > 0 ? pick('', '&faulty=random') : ''}&strategy=${pick(...STRATEGIES)}`,
    pick('', `&f=${Math.min(n - 1, pick(0, 1, 1, 2))}`),
    `&rounds=${n > 7 ? pick(1, 3) : pick(1, 2, 5, 8, 12)}`,
    pick(inputs, ''),
    pick('', '', '', '', '', '', `&miss=${Math.min(n - 1, pick(1, 2))}`, '&network=p2psimpy'),
    randomFaults(pick, { n, ms: pick(40, 100), values, injection }),
  ].join('');
}
