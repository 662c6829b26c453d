// The digests of the shipped scenarios, and of programs, under Node. The native tests wrote the
// tables, so an equal digest here says that wasm orders, draws and decides as the native build.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { built } from '../browser/support/site.js';
import { parse, run } from './support/core.js';
import { REFUSED, scenarios, goldens, programs } from './support/scenarios.js';
import { sampleOf } from './support/level.js';
import { slowTest } from './support/slow-test.js';

const texts = scenarios();

test('every shipped scenario has its digest in the table', () => {
  assert.deepEqual(
    goldens()
      .map(({ name }) => name)
      .sort(),
    [...texts.keys()].sort(),
  );
});

for (const { name, digest, scenario } of goldens()) {
  test(`${name} is the same under Node as natively`, () => {
    const text = texts.get(name) ?? '';
    assert.equal(parse(text).parsed?.scenario, scenario);
    if (digest === REFUSED) {
      assert.throws(() => run(text), { code: 'E_COST' });
    } else {
      assert.equal(run(text).report.digest, digest);
    }
  });
}

test('programs have the same digests under Node as natively', () => {
  for (const { name, digest, scenario } of sampleOf(programs(), { quick: 116, all: 29 })) {
    assert.equal(run(scenario).report.digest, digest, `${name}: ${scenario}`);
  }
});

// A digest leaves out the fields of messages, the states of nodes, and what each value stands for.
slowTest('the command and WebAssembly write the same bytes of a trace', () => {
  const decisions = [100, 200].map(
    (value) => `v=2&alg=program&n=2&py=def start(me): me.decide(${value})`,
  );
  const stored = [...goldens(), ...sampleOf(programs(), { quick: 116, all: 29 })].filter(
    (it) => it.digest !== REFUSED,
  );
  const traceOf = (/** @type {string} */ text) => Buffer.from(run(text).buffer);
  for (const text of [...decisions, ...stored.map(({ scenario }) => scenario)]) {
    const options = { input: text, maxBuffer: Infinity };
    const { stdout } = spawnSync(built('debug/bivouac'), ['run', '-', '--format=trace'], options);
    assert.ok(stdout.equals(traceOf(text)), text);
  }
  assert.ok(!traceOf(decisions[0]).equals(traceOf(decisions[1])));
});
