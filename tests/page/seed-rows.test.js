// Each requirement of tests/seed-rows.tsv has a test. The comment above a test names its rows, with
// the words "Seed rows" and their numbers.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { scenarios } from './support/scenarios.js';

const ROOT = new URL('../../', import.meta.url);
const FOLDERS = ['crate/', 'tests/core/', 'tests/page/', 'tests/browser/'];
const CITATION = /[Ss]eed rows? \d+(?:(?:, | and )\d+)*/g;

/** @param {string} path from the root */
const read = (path) => readFileSync(new URL(path, ROOT), 'utf8');

const rows = read('tests/seed-rows.tsv')
  .split('\n')
  .filter((line) => /^\d/.test(line))
  .map((line) => line.split('\t'));

test('every row is named by a test, and tests name no other rows', () => {
  const sources = FOLDERS.flatMap((folder) =>
    readdirSync(new URL(folder, ROOT), { recursive: true, encoding: 'utf8' })
      .filter((name) => /\.(rs|js)$/.test(name))
      .map((name) => read(folder + name)),
  );
  const citations = sources.flatMap((text) => text.match(CITATION) ?? []);
  const named = new Set(citations.flatMap((citation) => citation.match(/\d+/g) ?? []));
  assert.deepEqual(named, new Set(rows.map(([number]) => number)));
});

test('the scenarios that the rows name are shipped', () => {
  const shipped = scenarios();
  const names = rows.flatMap(([, , , scenarios = '']) => scenarios.split(' ').filter(Boolean));
  assert.deepEqual(
    names.filter((name) => !shipped.has(name)),
    [],
  );
});
