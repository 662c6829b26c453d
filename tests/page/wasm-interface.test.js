// The core as JavaScript sees it: plain objects go in and come out. Every text gets an answer or an
// error with codes, and the instance goes on working.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { call, describe, parse, reportTree, run } from './support/core.js';

const SOUND = 'v=2&alg=om&n=4&m=1&faulty=3&order=attack';
const COSTLY = 'v=2&alg=om&n=30&m=10';
const UNSOUND = [
  '',
  '&',
  '=',
  'v=2',
  'v=2&alg=om&n=0',
  'v=2&alg=om&n=4&faulty=99',
  '%',
  'v=2&alg=om&n=4%2',
  'v=2&alg=nobody',
  'v=2&alg=om&n=4&n=5',
  'v=9&alg=om',
  '\u0000',
  'é=1',
  'x'.repeat(5000),
];

/** @param {unknown} value every value in it must be one that JSON can hold */
function assertPlain(value) {
  assert.deepEqual(JSON.parse(JSON.stringify(value)), value);
}

test('a text is parsed to a plain object; an invalid text gives its errors', () => {
  assert.deepEqual(parse(SOUND).errors, []);
  for (const text of [SOUND, COSTLY, ...UNSOUND]) {
    const preview = parse(text);
    assertPlain(preview);
    assert.equal(preview.ok, text === SOUND, text);
    assert.equal(preview.errors.length > 0, text !== SOUND, text);
  }
});

test('a text that is invalid or costs too much is refused with codes before the run begins', () => {
  for (const text of UNSOUND) {
    const refused = (/** @type {any} */ { code, errors }) => code === errors[0].code;
    assert.throws(() => run(text), refused, text);
  }
  assert.throws(() => run(COSTLY), { code: 'E_COST' });
});

test('after a refusal the same instance runs the next scenario', () => {
  assert.throws(() => run(COSTLY));
  const { report } = run(SOUND);
  assertPlain(report);
  assert.match(report.digest, /^[0-9a-f]{16}$/);
  assert.equal(report.scenario, parse(SOUND).parsed?.scenario);
});

test('a second run gives the same report and the same buffer', () => {
  const [first, second] = [run(SOUND), run(SOUND)];
  assert.deepEqual(second.report, first.report);
  assert.deepEqual(Buffer.from(second.buffer), Buffer.from(first.buffer));
});

test('a question is answered for the node and the tick that it names', () => {
  const ticks = Math.round(run(SOUND).report.duration_ms * 1000);
  assert.deepEqual([reportTree(ticks, 1).node, reportTree(ticks + 0.7, 1).tick], [1, ticks]);
});

test('a question that cannot be answered is refused with a code', () => {
  run(SOUND);
  for (const node of [4, 99, 2 ** 32 - 1]) {
    assert.throws(() => reportTree(0, node), { code: 'E_CALL' });
  }
});

test('the description names the algorithms and their parameters', () => {
  const description = describe();
  assertPlain(description);
  assert.ok(description.algorithms.some(({ name }) => name === 'om'));
  assert.ok(description.params.some(({ key }) => key === 'seed'));
});

test('a random seed has 64 bits, is passed as text, and differs each time', () => {
  const seeds = Array.from({ length: 40 }, () => call({ random_seed: {} }));
  assert.equal(new Set(seeds).size, 40);
  assert.ok(seeds.some((seed) => BigInt(seed) > 2n ** 62n));
  for (const seed of seeds) assert.equal(parse(`${SOUND}&seed=${seed}`).parsed?.seed, seed);
});
