// The pages about algorithms: the trace alone decides which step is marked, each step of a page
// happens in some shipped run, no other does, and all links of a page work.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { helpKeyPrefix } from '../../www/i18n/core-texts.js';
import { translationKeySuffixes } from '../../www/i18n/index.js';
import * as steps from '../../www/views/how-it-works/step.js';
import { loadUi } from '../../www/app/algorithms.js';
import { describe } from './support/core.js';
import { REFUSED, goldens } from './support/scenarios.js';
import { slowTest } from './support/slow-test.js';
import { load } from './support/store.js';

const { algorithms } = describe();
/**
 * @param {import('../../www/trace/run.js').Run} run
 * @param {number} tick
 */
const algorithmStepAt = (run, tick) => steps.algorithmStepAt(run, tick, algorithms);

test('an order is step 1, relays are step 2, and decisions are the fold or the count', () => {
  for (const [rule, last] of [
    ['recursive', 'fold'],
    ['flat', 'count'],
  ]) {
    const run = load(`v=2&alg=om&n=4&faulty=3&order=attack&rule=${rule}`);
    const { messages, events } = run.trace;
    const first = messages.departed.findIndex((_, id) => messages.round[id] === 2);
    assert.equal(algorithmStepAt(run, 0), 'order');
    assert.equal(algorithmStepAt(run, messages.departed[first]), 'relay');
    assert.equal(algorithmStepAt(run, events.time[events.length - 1]), last);
    assert.equal(algorithmStepAt(run, -1), null);
  }
});

test('a vote tells, chooses and stops; random agreement goes through both phases', () => {
  const vote = load('v=2&alg=majority&n=7&t=1&values=2');
  const last = vote.trace.events.time[vote.trace.events.length - 1];
  assert.equal(algorithmStepAt(vote, 1), 'tell');
  assert.equal(algorithmStepAt(vote, last), 'stop');
  const coins = load('v=2&alg=ben-or&n=11&t=2&strategy=split');
  const { messages } = coins.trace;
  const second = messages.departed.findIndex((_, id) => messages.phase[id] === 2);
  assert.equal(algorithmStepAt(coins, 1), 'report');
  assert.equal(algorithmStepAt(coins, messages.departed[second]), 'propose');
});

slowTest('each step of each page is lit in some shipped run, and no other', () => {
  /** @type {Set<string>} */
  const lit = new Set();
  for (const { scenario, digest } of goldens()) {
    if (digest === REFUSED) continue;
    const run = load(scenario);
    const { time, length } = run.trace.events;
    for (let event = 0; event < length; event += Math.max(1, Math.floor(length / 400))) {
      const at = algorithmStepAt(run, time[event]);
      if (at) lit.add(`${helpKeyPrefix(run.trace.header.algorithm)} ${at}`);
    }
    const end = algorithmStepAt(run, time[length - 1]);
    if (end) lit.add(`${helpKeyPrefix(run.trace.header.algorithm)} ${end}`);
  }
  const told = translationKeySuffixes('about-').flatMap((algorithm) =>
    translationKeySuffixes(`about-${algorithm}.step-`).map((step) => `${algorithm} ${step}`),
  );
  assert.deepEqual([...lit].sort(), told.sort());
});

test('every built-in algorithm names its sources', async () => {
  const builtIn = translationKeySuffixes('core-algorithms.');
  for (const { name, family } of describe().algorithms.filter(({ name }) => builtIn.includes(name)))
    assert.ok((await loadUi({ algorithm: name, family })).sources.length > 1, name);
});
