// The claims about lotteries that are drawn as networks, in runs that random scenarios seldom reach.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { oraclesOf } from '../claims/algorithms.js';
import { createChecker } from '../claims/check.js';
import { slowTest } from '../support/slow-test.js';
import { endingOf, load } from '../support/store.js';

const PAYMENT =
  'n=25&client=conflicting&graph=random&p=0.15&graph_seed=680&delay=200ms&confirmations=3&blocks=4&seed=1716';
const FORK = 'n=16&graph=grid&delay=300ms&blocks=3&confirmations=2&seed=8';

function check(keys, times) {
  const checker = createChecker();
  checker.check(
    `v=2&alg=lottery&${keys}`,
    oraclesOf('lottery'),
    times.map((ms) => 1000 * ms),
  );
  assert.deepEqual(checker.takeFailures(), []);
}

test('a contested payment ends with its answer, and without the merchant', () => {
  check(PAYMENT, [500, 2050, 3500]);
  const ending = endingOf(load(`v=2&alg=lottery&${PAYMENT}`));
  assert.match(ending, /^All honest miners settled on version B after 3 blocks\./);
});

for (const [name, keys, ...times] of [
  ['a fork that spreads and heals', FORK, 1750, 2600, 3250],
  [
    'a crash and a split',
    `${PAYMENT}&schedule=crash-7-at-1800ms,isolate-0-5-16-at-1900ms,heal-at-3s`,
    2050,
    3500,
  ],
  [
    'a double spend',
    'n=12&graph=torus&t=2&strategy=private&power=0.6&confirmations=2&blocks=6&delay=100ms',
    3000,
  ],
  ['more links than are drawn', 'n=70&graph=random&p=0.7&blocks=1'],
  [
    'miners that are squares',
    'n=306&graph=grid&blocks=2&delay=40ms&t=1&schedule=crash-3-at-1s',
    300,
  ],
])
  slowTest(`the claims about ${name} are true`, () => check(keys, times));
