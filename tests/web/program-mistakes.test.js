// WebAssembly has 32-bit lengths and little memory. It must end each wrong program with the error
// that tests/program_mistakes.rs expects from the native core.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { errorText } from '../../www/i18n/core.js';
import { parse, run } from './core.js';

const CASES = readFileSync(new URL('../program/mistakes.json', import.meta.url), 'utf8');

for (const { program, settings, line, problem } of JSON.parse(CASES)) {
  test(`${problem.type} is the error of ${JSON.stringify(program)}`, () => {
    const text = `v=1&alg=program&${settings}&py=${encodeURIComponent(program)}`;
    const error = parse(text).errors[0] ?? run(text).report.output?.fault?.error;
    assert.ok(error?.allowed.type === 'fault');
    assert.deepEqual(error.allowed.problem, { ...error.allowed.problem, ...problem });
    assert.equal(error.allowed.line, line);
    assert.doesNotMatch(errorText(error), /undefined/);
  });
}
