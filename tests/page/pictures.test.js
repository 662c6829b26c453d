// Compares every view with the approved picture in the repository, so that a change of a drawing
// shows in the difference. BLESS=1 writes the pictures again. Numbers may differ slightly, because
// engines compute sines differently; words may not.

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { namesIn } from './support/folders.js';
import { KEPT, pictures } from './support/pictures.js';

const VIEWS = new URL('../data/golden/pictures/', import.meta.url);
const HAIR = 0.021;
const BYTES_MAX = 3_500_000;
const NUMBER = /-?\d+(?:\.\d+)?/g;

/**
 * @param {string} name
 * @param {string} now
 * @param {string} kept
 */
function compare(name, now, kept) {
  const [lines, before] = [now.split('\n'), kept.split('\n')];
  lines.forEach((line, i) => {
    const where =
      `${name}.svg, line ${i + 1}; if it is meant to differ: BLESS=1 node --test ` +
      'tests/page/pictures.test.js, then look at it';
    const [one, other] = [line.match(NUMBER) ?? [], before[i]?.match(NUMBER) ?? []];
    const near =
      one.length === other.length &&
      one.every((number, k) => Math.abs(Number(number) - Number(other[k])) < HAIR);
    if (!near) assert.equal(line, before[i], where);
    assert.equal(line.replace(NUMBER, '#'), before[i].replace(NUMBER, '#'), where);
  });
  assert.equal(lines.length, before.length, name);
}

/**
 * @param {URL} folder
 * @param {{ name: string, svg: string }} picture
 */
function keep(folder, { name, svg }) {
  assert.doesNotMatch(svg, /NaN|undefined|Infinity|null/, name);
  const file = new URL(`${name}.svg`, folder);
  if (process.env.BLESS === '1') writeFileSync(file, svg);
  compare(name, svg, readFileSync(file, 'utf8'));
}

/**
 * @param {URL} folder
 * @returns {string[]}
 */
const picturesIn = (folder) =>
  namesIn(folder)
    .map((file) => file.replace(/\.svg$/, ''))
    .sort();

test('every view is drawn as in its approved picture', async () => {
  for await (const picture of pictures()) keep(VIEWS, picture);
  assert.deepEqual(picturesIn(VIEWS), KEPT.map(({ name }) => name).sort());
});

test('the pictures are small enough to be kept as text', () => {
  const bytes = namesIn(VIEWS)
    .map((file) => readFileSync(new URL(file, VIEWS)).length)
    .reduce((sum, one) => sum + one, 0);
  assert.ok(bytes < BYTES_MAX, `${bytes} bytes`);
});
