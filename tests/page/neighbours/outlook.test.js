// The end of a vote's Story says which choices of the model matter, and predicts nothing that the
// core has not found. The oracles of claims/ read each run, and a pattern makes sure that the Story
// is not silent.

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
  'a sampled vote that runs out of rounds is not called stuck, as in the CLI': [
    `${SQUARE}&update=sync`,
    /^After 4 rounds, the nodes still disagree\./,
  ],
  'the observer does not check whether a sampled agreement lasts': [
    `${ONE_LIAR}&sample=1`,
    /^All honest nodes agreed .* without checking/,
  ],
  'the observer does not check whether an agreement lasts': [
    ONE_LIAR,
    /^All honest nodes agreed .* without checking/,
  ],
  'the last vote of a crashed neighbour stays valid': [
    'n=9&schedule=crash-4-at-5ms',
    /last vote counts/,
  ],
  'the last vote of an isolated neighbour stays valid': [
    'n=9&schedule=isolate-4-at-15ms',
    /last vote counts/,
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
