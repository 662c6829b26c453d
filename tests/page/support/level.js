// How many cases a test tries. `cargo xtask test` chooses that with the variable TEST_LEVEL, which the
// tests in Rust and Python read too.

import assert from 'node:assert/strict';

const { TEST_LEVEL = 'quick' } = process.env;
const position = ['quick', 'all', 'long'].indexOf(TEST_LEVEL);
assert.ok(position >= 0, `TEST_LEVEL must be quick, all or long, but is "${TEST_LEVEL}"`);

export const IS_QUICK = TEST_LEVEL === 'quick';
export const IS_LONG = TEST_LEVEL === 'long';

/**
 * The value for the current level, such as a number of seeds.
 * @template T
 * @param {T} quick by default
 * @param {T} all with `--all`
 * @param {T} [long] with `--long`
 * @returns {T}
 */
export const byLevel = (quick, all, long = all) => [quick, all, long][position];

/**
 * All cases with `--long`, one in `step` with `--all`, and a quarter of those by default.
 * @template T
 * @param {readonly T[]} cases
 * @param {number} step
 */
export const sampleOf = (cases, step) =>
  cases.filter((_, index) => index % byLevel(4 * step, step, 1) === 0);
