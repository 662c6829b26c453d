// What the site loads first: the small core, and a part of the sentences.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { readCatalogPart } from '../../www/build/catalogs.js';
import { LANGUAGES } from '../../www/i18n/catalogs.js';
import * as small from '../../www/pkg/bivouac_small.js';
import { EXAMPLES } from '../../www/store/examples.js';
import { decode } from '../../www/trace/decode.js';
import { fitsSmallCore } from '../../www/worker/small-core.js';
import { parse, run } from './support/core.js';

small.initSync({
  module: readFileSync(new URL('../../www/pkg/bivouac_small_bg.wasm', import.meta.url)),
});

test('both cores give the same previews, traces and reports for all built-in examples', () => {
  for (const { text } of EXAMPLES.filter(({ text }) => !parse(text).parsed.has_program)) {
    assert.deepEqual(small.call({ parse: { text, file: false } }), parse(text), text);
    if (!parse(text).ok) continue;
    const answer = small.call({ run: { text } });
    const expected = run(text);
    // The small core cannot make the scenario of a program canonical.
    for (const { decide } of answer.report.payments ?? [])
      if (decide.program) decide.program = parse(decide.program).parsed.scenario;
    assert.deepEqual(answer.report, expected.report, text);
    assert.deepEqual(decode(answer.buffer), decode(expected.buffer), text);
  }
});

test('a text with another algorithm or key, or a damaged one, needs the full core', async () => {
  const fits = fitsSmallCore.bind(null, { algorithms: ['om'], keys: ['v', 'n'] });
  for (const text of ['', 'v=2&n=4', 'v=2&alg=om']) assert.ok(await fits(text), text);
  for (const text of ['v=2&alg=raft', 'v=2&alg=om&py=x', 'v=2&z=!'])
    assert.ok(!(await fits(text)), text);
});

test('a schedule with Python arguments needs the full core, however they are escaped', async () => {
  const fits = fitsSmallCore.bind(null, { algorithms: ['om'], keys: ['v', 'schedule'] });
  assert.ok(await fits('v=2&schedule=crash-1-at-5ms%2Cheal-at-9ms'));
  for (const tail of ["('x')", '%28%27x%27%29', '%2528%2527x%2527%2529'])
    assert.ok(!(await fits(`v=2&schedule=request-1-at-5ms${tail}`)), tail);
});

test('no sentence that is loaded first refers to one that is loaded later', async () => {
  for (const language of Object.keys(LANGUAGES)) {
    const first = JSON.stringify(readCatalogPart(language, 'first'));
    const used = Array.from(first.matchAll(/"name":"([\w-]+)","attr":"/g), ([, id]) => id);
    assert.ok(used.includes('core-algorithms'));
    for (const { id } of readCatalogPart(language, 'later')) assert.ok(!used.includes(id), id);
  }
});
