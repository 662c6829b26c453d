// The assumptions that the page lists for a run. For the built-in algorithms, the oracles in claims/
// also check them in random scenarios.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { endingOf, load, sentenceAt, violationHelpOf } from './support/store.js';

test('a program with more faulty nodes than f says so', () => {
  const text = 'v=2&alg=floodset&n=4&inputs=b,b,b,a&schedule=crash-3-to-0-msg-1-reaching-2';
  assert.match(
    violationHelpOf(load(text)),
    /At most f = 0 nodes may be faulty, but this run had 1 by the time it failed\./,
  );
  assert.doesNotMatch(endingOf(load(text)), /assumption/);
});

test('generals that succeed beyond the bound end with a headline that says so', () => {
  for (const [keys, lack] of [
    ['om&n=4&m=2&faulty=0,3', 'generals'],
    ['om&n=6&faulty=0,3&strategy=split', 'generals'],
    ['om&n=4&m=2&faulty=0', 'generals'],
    ['om&n=7&m=1&t=2', 'rounds'],
    ['sm&n=4&m=1&t=2', 'rounds'],
    ['sm&n=4&t=2'],
    ['om&n=7&t=2'],
    ['om&n=5&m=2&t=1'],
    ['om&n=4&m=2'],
  ]) {
    const run = load(`v=2&alg=${keys}`);
    const headline = sentenceAt(run, run.trace.header.ticks);
    assert.equal(headline.match(/needs more (\w+)/)?.[1], lack, keys);
    assert.equal(endingOf(run).includes('This run breaks'), Boolean(lack), keys);
  }
});

// The run without the intervention gives the expected list.
for (const [keys, ...ownInterventions] of [
  ['om&n=6&t=2'],
  ['sm&n=4&m=0&faulty=0&strategy=split'],
  ['ben-or&n=5&t=1&variant=crash&strategy=split&seed=1'],
  ['floodset&n=5&t=1&strategy=split&inputs=b,b,b,b,b'],
  ['lottery&n=4&t=1&strategy=private&power=0.45&confirmations=1', 'win-1', 'publish-3'],
])
  test(`no later intervention is blamed for the violation of ${keys}`, () => {
    /** @param {string} text */
    function outcome(text) {
      const run = load(text);
      const last = Math.max(...run.report.violations.map(({ ms }) => ms));
      return { last, listed: violationHelpOf(run).match(/This run breaks.*/)?.[0] };
    }
    const before = outcome(`v=2&alg=${keys}`);
    const at = `at-${Math.round(1000 * before.last) + 1}us`;
    const shared = ['crash-2', 'corrupt-2', `crash-2-${at},restart-2`, 'isolate-2', 'cut-1-from-2'];
    const withoutNewViolation = [...shared, ...ownInterventions]
      .map((entry) => `v=2&alg=${keys}&schedule=${entry}-${at}`)
      .filter((text) => outcome(text).last === before.last);
    assert.ok(withoutNewViolation.length > 0);
    for (const text of withoutNewViolation) assert.equal(outcome(text).listed, before.listed, text);
  });

test('the ending of a failure names the bound on the faulty nodes, but no other assumption', () => {
  for (const [keys, bound] of [
    ['om&n=4&m=1&t=2', /Tolerating 2 traitors requires at least 7 generals\.$/],
    ['lottery&n=4&t=1&strategy=private&power=0.6&delay=250ms', /more than half of the hash power/],
  ]) {
    const run = load(`v=2&alg=${keys}`);
    assert.match(endingOf(run), bound);
    assert.doesNotMatch(endingOf(run), /tolerates|Forks/);
    assert.match(violationHelpOf(run), /breaks several/);
  }
});
