// Damaged and malicious links in wasm: they give the same codes as natively, one instance reads all
// of them, and a link that opens can be run.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { hostile } from './support/hostile.js';
import { parse, run } from './support/core.js';
import { sampleOf } from './support/level.js';

const SOUND = 'v=2&alg=om&n=4&m=1&faulty=3&order=attack';
const before = run(SOUND).report.digest;

for (const { name, text, codes, opens } of sampleOf(hostile(), { quick: 8 })) {
  test(`${name} gives ${codes.join(' and ') || 'no message'}`, () => {
    const { errors, notices, parsed } = parse(text);
    const said = [...errors, ...notices].map((/** @type {any} */ { code }) => code);
    assert.deepEqual([...new Set(said)], codes);
    assert.equal(parsed !== null, opens);
    if (parsed?.cost.band === 'refuse') {
      assert.throws(() => run(parsed.scenario), { code: 'E_COST' });
    } else if (parsed) {
      assert.match(run(parsed.scenario).report.digest, /^[0-9a-f]{16}$/);
    }
  });
}

test('after all of them the instance still runs scenarios', () => {
  assert.equal(run(SOUND).report.digest, before);
});
