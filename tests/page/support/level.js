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
 * A sample of a fixed list. With `{ quick: 8, all: 2 }`, it has every eighth case by default, and
 * every second with `--all`. With `--long`, it is always the whole list.
 * @template T
 * @param {Iterable<T>} cases
 * @param {{ quick: number, all?: number }} steps
 */
export const sampleOf = (cases, { quick, all = 1 }) =>
  [...cases].filter((_, index) => index % byLevel(quick, all, 1) === 0);
