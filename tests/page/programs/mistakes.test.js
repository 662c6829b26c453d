// WebAssembly has 32-bit lengths and little memory. It must end each wrong program with the error
// that tests/core/programs/mistakes.rs expects from the native core.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { errorText } from '../../../www/i18n/core-texts.js';
import { parse, run } from '../support/core.js';
import { sampleOf } from '../support/level.js';

const CASES = readFileSync(new URL('../../data/program/mistakes.json', import.meta.url), 'utf8');

for (const { program, settings, line, problem } of sampleOf(JSON.parse(CASES), { quick: 8 })) {
  test(`${problem.type} is the error of ${JSON.stringify(program)}`, () => {
    const text = `v=2&alg=program&${settings}&py=${encodeURIComponent(program)}`;
    const error = parse(text).errors[0] ?? run(text).report.output?.error?.error;
    assert.ok(error?.allowed.type === 'program_error');
    assert.deepEqual(error.allowed.problem, { ...error.allowed.problem, ...problem });
    assert.equal(error.allowed.line, line);
    assert.doesNotMatch(errorText(error), /undefined/);
    assert.equal(errorText(error).match(/\w+Error/)?.[0] ?? null, error.allowed.exception);
  });
}

const scenarioOf = (/** @type {string} */ program) =>
  `v=2&alg=program&n=1&py=${encodeURIComponent(program)}`;

test('an exception in the library has the traceback of the program', () => {
  const program = 'import math\ndef root(x):\n return math.sqrt(x)\ndef start(me):\n root(-1)';
  const error = run(scenarioOf(program)).report.output?.error?.error;
  assert.ok(error);
  assert.match(
    errorText(error),
    /ValueError: math domain error.*: line 5 in start, line 3 in root/,
  );
});

test('a character that only looks like one of Python is named, with what to write', () => {
  const sentenceOf = (/** @type {string} */ text) => errorText(parse(scenarioOf(text)).errors[0]);
  assert.match(
    sentenceOf('x =\u00a01'),
    /U\+00A0 is a special space\. Replace it with an ordinary space/,
  );
  assert.match(sentenceOf('x = ‘a’'), /U\+2018 is a curly quote\. Replace it with ' or "/);
});

const read = (/** @type {string} */ name) =>
  readFileSync(new URL(`../../data/program/${name}`, import.meta.url), 'utf8');

/**
 * What a program prints, or the name of its exception, as in results.json.
 * @param {string} program
 */
function resultOf(program) {
  const text = scenarioOf(program);
  const [refusal] = parse(text).errors;
  const output = refusal ? null : run(text).report.output;
  const allowed = (refusal ?? output?.error?.error)?.allowed;
  return allowed?.type === 'program_error'
    ? { Err: allowed.exception }
    : { Ok: output?.printed.map((one) => `${one.text}\n`).join('') };
}

test('the features of Python give the results of CPython in WebAssembly', () => {
  const results = JSON.parse(read('results.json'));
  for (const section of read('features.txt').split('---\n')) {
    const [setup, ...lines] = section.split('\n>>> ');
    for (const line of lines) {
      const program = `${setup}\n${line.trim().replace(/^(.*; )?(.*)/, '$1print($2)')}`;
      assert.deepEqual(resultOf(program), results.shift(), line);
    }
  }
});

test('generated programs give the results of CPython in WebAssembly', () => {
  const programs = JSON.parse(read('generated.json'));
  assert.ok(programs.length >= 100);
  for (const [program, Ok] of programs) assert.deepEqual(resultOf(program), { Ok }, program);
});
