// The core of the page gives the same grades as the command: tests/core/cli/grade.rs compares the
// command with the same stored results.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { LANGUAGES } from '../../../www/i18n/catalogs.js';
import { call } from '../support/core.js';
import { slowTest } from '../support/slow-test.js';

const SHIPPED = call({ assignments: {} });

slowTest('the starting code gets the same grades as in the command', () => {
  const lines = SHIPPED.flatMap(([source, { start, cases }]) =>
    cases.map((_, index) => {
      const { result, runs, steps } = call({ grade: { source, case: index, program: start } });
      return `${source} ${index + 1} ${result} ${runs} ${steps}\n`;
    }),
  );
  const stored = readFileSync(
    new URL('../../data/assignments/grades.txt', import.meta.url),
    'utf8',
  );
  assert.equal(lines.join(''), stored);
});

test('the assignments are translated', () => {
  for (const [name, { title, task, cases }] of SHIPPED) {
    for (const texts of [title, task, ...cases.map((one) => one.name)])
      assert.deepEqual(Object.keys(texts).sort(), Object.keys(LANGUAGES).sort(), name);
  }
});
