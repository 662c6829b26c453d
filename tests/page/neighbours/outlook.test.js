// The end of a vote's Story says what further rounds would bring, and which choices of the model
// matter. The oracles of claims/ read each run, and a pattern makes sure that the Story is not silent.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createChecker } from '../claims/check.js';
import * as neighbours from '../claims/oracles/neighbours/index.js';
import * as shared from '../claims/oracles/shared/index.js';
import { load, storyTexts } from '../support/store.js';

const SQUARE = 'n=4&sample=1&inputs=a,b,b,a&rounds=4';
const ONE_LIAR = 'n=9&t=1&strategy=stubborn&inputs=a,a,a,a,a,b,a,a,b';

/** @type {Record<string, [string, RegExp]>} */
const CASES = {
  'the two sides of a bipartite graph swap for ever': [
    `${SQUARE}&update=sync`,
    /^After 4 rounds, the nodes are stuck, and will never agree\..* swap their values/,
  ],
  'a lost vote could end the swapping': [`${SQUARE}&update=sync&loss=0.001`, /still disagree/],
  'separate groups never agree': [`${SQUARE}&edges=0-3,1-2`, /never agree\..* No edge connects/],
  'nodes that win every tie never change': [
    `${SQUARE}&own_vote=on&tie=own`,
    /never agree\..* never beats/,
  ],
  'a stubborn liar would undo a sampled agreement': [
    `${ONE_LIAR}&sample=1`,
    /^The agreement would not last: .* take B from node 8\..* The observer ended/,
  ],
  'the observer does not check whether an agreement lasts': [
    ONE_LIAR,
    /^All honest nodes agreed .* without checking/,
  ],
  'the last vote of a crashed neighbour stays valid': [
    'n=9&schedule=crash-4-at-5ms',
    /last vote stays valid/,
  ],
  'the last vote of an isolated neighbour stays valid': [
    'n=9&schedule=isolate-4-at-15ms',
    /last vote stays valid/,
  ],
};

for (const [name, [keys, pattern]] of Object.entries(CASES)) {
  test(name, () => {
    const scenario = `v=2&alg=neighbours&${keys}`;
    assert.match(String(storyTexts(load(scenario)).at(-1)), pattern);
    const checker = createChecker();
    checker.check(scenario, [...neighbours.oracles, ...shared.oracles]);
    assert.equal(checker.takeFailures().join('\n'), '');
  });
}
