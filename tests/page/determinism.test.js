// The digests of the shipped scenarios, and of programs, under Node. The native tests wrote the
// tables, so an equal digest here says that wasm orders, draws and decides as the native build.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parse, run } from './support/core.js';
import { REFUSED, scenarios, goldens, programs } from './support/scenarios.js';
import { sampleOf } from './support/long.js';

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
  // Seed row 64.
  test(`${name} is the same under Node as natively`, () => {
    const text = texts.get(name) ?? '';
    assert.equal(parse(text).valid?.scenario, scenario);
    if (digest === REFUSED) {
      assert.throws(() => run(text), { code: 'E_COST' });
    } else {
      assert.equal(run(text).report.digest, digest);
    }
  });
}

test('programs have the same digests under Node as natively', () => {
  for (const { name, digest, scenario } of sampleOf(programs(), 29)) {
    assert.equal(run(scenario).report.digest, digest, `${name}: ${scenario}`);
  }
});
