// What the benches measured. Rows are printed, and appended to the file that BENCH_ROWS names, from
// which page.js makes docs/speed.md.

import { appendFileSync } from 'node:fs';

/** @typedef {{ table: 'page', what: string, ms: number, goal?: number }} Wait
 * how long a reader of the page waits; the goal is an upper limit in ms */

/** @param {number[]} numbers @param {number} share */
export function quantile(numbers, share) {
  if (numbers.length === 0) throw new Error('nothing was measured');
  const sorted = [...numbers].sort((one, other) => one - other);
  return sorted[Math.floor(share * sorted.length)];
}

/** @param {number[]} numbers */
export const median = (numbers) => quantile(numbers, 0.5);

/**
 * Measures several things in turns, so that other programs on the machine slow all of them.
 * @template T @param {(() => T | Promise<T>)[]} ways @param {number} rounds
 * @returns {Promise<T[][]>} for each way, the result of each round
 */
export async function inTurns(ways, rounds) {
  const results = ways.map(() => /** @type {T[]} */ ([]));
  for (let round = 0; round < rounds; round++) {
    for (const [index, way] of ways.entries()) results[index].push(await way());
  }
  return results;
}

/** @param {Wait} row */
export function add(row) {
  console.log(JSON.stringify(row));
  if (process.env.BENCH_ROWS) appendFileSync(process.env.BENCH_ROWS, `${JSON.stringify(row)}\n`);
}
