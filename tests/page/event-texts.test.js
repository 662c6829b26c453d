// Every event of the core has a sentence, and the numbers in explanations are right.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { t } from '../../www/i18n/index.js';
import { plainText } from '../../www/ui/values.js';
import { tellEverything } from './support/sentences.js';
import { slowTest } from './support/slow-test.js';

slowTest('every event of every shipped run is a sentence', () => {
  const { kinds, declared } = tellEverything();
  // A number that is no longer used has no name.
  assert.deepEqual([...kinds].sort(), declared.filter(Boolean).sort());
});

test('a name that looks like markup is shown as text', () => {
  const sentence = `<img onerror=x> says {a:attack}`;
  assert.equal(plainText(sentence), '<img onerror=x> says attack');
});

/**
 * The chance that an attacker with a share q reverses a payment that is z blocks deep, as in
 * Nakamoto's paper and exactly (Rosenfeld 2012).
 * @param {number} q
 * @param {number} z
 */
function reversed(q, z) {
  const [p, mean] = [1 - q, (z * q) / (1 - q)];
  let [poisson, ways, table, exact] = [Math.exp(-mean), 1, 1, 1];
  for (let k = 0; k <= z; k++) {
    table -= poisson * (1 - (q / p) ** (z - k));
    if (k < z) exact -= ways * (p ** z * q ** k - q ** z * p ** k);
    poisson *= mean / (k + 1);
    ways *= (k + z) / (k + 1);
  }
  return [table, exact].map((share) => `${(100 * share).toFixed(1)} %`);
}

test('the page says how far the cited table is from the exact values', () => {
  const [table, exact] = reversed(0.3, 10);
  assert.deepEqual([table, exact], ['4.2 %', '6.5 %']);
  const answers = t('question-confirmations.answer');
  assert.ok(answers.includes(`it gives ${table}, but the exact result is ${exact}`));
});
