// Check on the page, with the real core: what is checked, and what the result says.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { exhaustiveTexts, modelText, storyText, violationText } from '../../www/i18n/core.js';
import { LIBRARY, scenarioOf } from '../../www/store/library.js';
import { checkText, numberedSteps } from '../../www/store/fault-model.js';
import { sameRun, withParams } from '../../www/trace/scenario.js';
import { viewsOf } from '../../www/views/index.js';
import { runCheck } from '../../www/worker/checker.js';
import { call, memoryBytes, parse } from './support/core.js';

const RUN =
  'v=2&alg=program&n=4&faulty=0&strategy=flip&inputs=a,a,a,a&seed=9&loss=0.1&problem=agreement';
const pool = { run: async (/** @type {any[]} */ requests) => requests.map((one) => call(one)) };

/** @param {string} name of a wrong program @param {string} scenario the run on the page */
function textOf(name, scenario) {
  const text = readFileSync(new URL(`../data/corpus/wrong-${name}.py`, import.meta.url), 'utf8');
  const state = { scenario, preview: parse(scenario), program: { text }, check: {} };
  return checkText(/** @type {any} */ (state));
}

test('tasks find the same run as one search, and its link is checked in the same model', async () => {
  const text = textOf('paxos-own-value', RUN);
  const { runs, scenario } = await runCheck(pool, text, 500);
  assert.equal(runs - 1, call({ check: { text, from: 0, to: 500 } })?.run);
  assert.ok(sameRun(textOf('paxos-own-value', scenario ?? ''), text));
});

test('a program can be checked from each algorithm of the library, in its graph', () => {
  const graphOf = (/** @type {string} */ text) => parse(text).valid?.values.topo;
  for (const scenario of LIBRARY.map((algorithm) => scenarioOf(algorithm))) {
    const text = textOf('always-a', withParams(scenario, { inputs: null }));
    assert.doesNotThrow(() => call({ check: { text, from: 0, to: 2 } }), scenario);
    assert.equal(graphOf(text), graphOf(scenario));
  }
});

test('counterexamples of different properties are told in sentences', async () => {
  const expected = {
    'always-a': /has decided a, but all honest nodes have started with b/,
    'order-in-a-field': /is Byzantine/,
    'student-endless-retry': /have not (decided|committed)/,
    'student-logs-differ': /commits/,
  };
  for (const [name, pattern] of Object.entries(expected)) {
    const { model, story, violation } = await runCheck(pool, textOf(name, RUN), 200);
    assert.ok(violation, name);
    assert.match(
      [modelText(model), ...story.map(storyText), violationText(violation)].join(' '),
      pattern,
    );
  }
});

/** @param {string} scenario @param {object} [check] @returns {any} */
const stateOf = (scenario, check = {}) => ({
  scenario,
  preview: parse(scenario),
  program: { text: '# bivouac: n=9 faults=crash' },
  check,
});

test('each built-in example can be checked, if the page offers it', () => {
  const folder = new URL('../../www/scenarios/', import.meta.url);
  for (const file of readdirSync(folder).filter((name) => name.endsWith('.bivouac'))) {
    const state = stateOf(readFileSync(new URL(file, folder), 'utf8').trim());
    if (!state.preview.ok || !viewsOf(state).some(({ name }) => name === 'check')) continue;
    if (state.preview.valid.cost.band !== 'draw') continue;
    assert.doesNotThrow(() => call({ check: { text: checkText(state), from: 0, to: 0 } }), file);
  }
});

test('OM(1) fails among three, and its counterexample leaves the model as it was', async () => {
  const base = 'v=2&alg=om&n=3&faulty=0&order=retreat&strategy=honest';
  const text = checkText(stateOf(base));
  const report = await runCheck(pool, text, 300);
  assert.equal(report.property, 'validity');
  assert.match(modelText(report.model), /1 of 3 .* Properties: agreement, validity, termination/);
  const scenario = report.scenario ?? '';
  const opened = stateOf(scenario, { report, opened: { scenario, base } });
  assert.ok(sameRun(checkText(opened), text));
  assert.deepEqual(
    numberedSteps(opened).map(({ number }) => number),
    [...report.story, report.violation].map((_, index) => index + 1),
  );
  assert.deepEqual(numberedSteps(stateOf(base, { report })), []);
});

test('the exhaustive search stays within the memory of a worker, and says why it ends', () => {
  const text = 'alg=floodset&n=8&f=4';
  const { result, exhaustive } = call({ check_all: { text, runs: 0 } });
  assert.ok(result === 'not_found' && exhaustive);
  assert.match(exhaustiveTexts(exhaustive).join(' '), /used up its 150 MB\. .* is me\.\w+\./);
  assert.ok(memoryBytes() < 200e6, `${memoryBytes()}`);
});
