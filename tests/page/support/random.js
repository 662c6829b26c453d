// Random choices for tests with many scenarios.

import assert from 'node:assert/strict';

/** @typedef {<T>(...choices: T[]) => T} Pick */

/** Where the seeds of random scenarios begin. Only the weekly workflow sets the variable. */
export const FIRST_SEED = Number(process.env.FIRST_SEED ?? 1);
assert.ok(Number.isSafeInteger(FIRST_SEED) && FIRST_SEED >= 0, 'FIRST_SEED must be a whole number');

/**
 * @param {number} seed
 * @returns {Pick}
 */
export function chooser(seed) {
  let state = Math.imul(seed, 0x9e3779b1);
  return (...choices) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return choices[(state >>> 16) % choices.length];
  };
}

/**
 * Notes which of some phrases a test has met, so that it cannot pass without them.
 * @param {...string} phrases
 */
export function coverage(...phrases) {
  const missing = new Set(phrases);
  return {
    note: (/** @type {string} */ text) =>
      phrases.filter((one) => text.includes(one)).forEach((one) => missing.delete(one)),
    check: () => assert.deepEqual([...missing], []),
  };
}
