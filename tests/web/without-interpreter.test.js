// The core as most readers have it: without the module of the interpreter. A call into the missing
// module would crash it.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { call, initSync } from '../../www/pkg/bivouac_wasm.js';

initSync({ module: readFileSync(new URL('../../www/pkg/bivouac_wasm_bg.wasm', import.meta.url)) });

for (const text of ['v=1&alg=program&n=4', 'v=1&e=3&alg=program&n=4&py=(',
  'v=1&alg=gossip&n=9&then=program']) {
  test(`the core asks for the interpreter: ${text}`, () => {
    const { errors } = call({ parse: { text, file: false } });
    assert.deepEqual(errors.map(({ code }) => code), ['E_INTERPRETER']);
  });
}

test('gossip runs, and has no calls of a program to show', () => {
  call({ run: { text: 'v=1&alg=gossip&n=9&then=lottery' } });
  assert.equal(call({ program_call: { t: 1000, node: null } }), null);
  assert.deepEqual(call({ line_moments: { line: 1 } }), []);
});
