// The assumptions that the Story lists after a violation of a program. Those of the built-in
// algorithms have oracles in claims/.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { endingOf, load } from './support/store.js';

test('a program with more faulty nodes than f says so', () => {
  const text = 'v=2&alg=floodset&n=4&inputs=b,b,b,a&schedule=crash-3-to-0-msg-1-reaching-2';
  assert.match(endingOf(load(text)), /At most f = 0 nodes may be faulty, but this run has 1\./);
});
