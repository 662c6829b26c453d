// What the benches measured. Rows are printed, and appended to the file that BENCH_ROWS names, from
// which page.js makes docs/speed.md.

import { appendFileSync } from 'node:fs';

/** Goals in ms: a frame at 60 a second, and the limits up to which an answer seems immediate and a
 * wait does not interrupt thought (Nielsen 1993, Usability Engineering, chapter 5). */
export const [FRAME, CLICK, WAIT] = [17, 100, 1000];

/**
 * Each kind of row has its table. Times are in ms, and a goal is an upper limit.
 * @typedef {{ table: 'page', what: string, ms: number, goal?: number }
 *   | { table: 'ratios', what: string, ratio: number }
 *   | { table: 'checks', program: string, rate: number }
 *   | { table: 'peers', work: string, peer: string, ours: number, theirs: number }
 *   | { table: 'tenfold', what: string, size: number, work: number, run: number, sweep: number,
 *       memory: number }
 *   | { table: 'cliffs', scenario: string, before: string, after: string, ratio: number,
 *       goal?: number }
 *   | { table: 'growth', algorithm: string, base: string, size: string, messages: number,
 *       run: Cost, sweep: Cost }
 * } Row
 * @typedef {{ ms: number, megabytes: number }} Cost
 */

/**
 * @param {number[]} numbers
 * @param {number} share
 */
export function quantile(numbers, share) {
  if (numbers.length === 0) throw new Error('nothing was measured');
  const sorted = [...numbers].sort((one, other) => one - other);
  return sorted[Math.floor(share * sorted.length)];
}

/** @param {number[]} numbers */
export const median = (numbers) => quantile(numbers, 0.5);

/**
 * Measures several things in turns, so that other programs on the machine slow all of them.
 * @template T
 * @param {(() => T | Promise<T>)[]} ways
 * @param {number} rounds  unless the variable BENCH_ROUNDS sets another number
 * @returns {Promise<T[][]>} for each way, the result of each round
 */
export async function inTurns(ways, rounds) {
  const results = ways.map(() => /** @type {T[]} */ ([]));
  for (let round = 0; round < Number(process.env.BENCH_ROUNDS ?? rounds); round++) {
    for (const [index, way] of ways.entries()) results[index].push(await way());
  }
  return results;
}

/**
 * The median time of each way, in turns.
 * @param {(() => number | Promise<number>)[]} ways
 */
export const race = async (...ways) => (await inTurns(ways, 5)).map(median);

/** @param {Row} row */
export function add(row) {
  console.log(JSON.stringify(row));
  if (process.env.BENCH_ROWS) appendFileSync(process.env.BENCH_ROWS, `${JSON.stringify(row)}\n`);
}
