// Runs a sweep in a pool of workers. The points take turns, so that the whole chart appears at once
// and then gets more precise. The final result does not depend on the workers or on their speed.

import { mean, sum } from 'd3-array';
import { runCount } from '../trace/run-count.js';

/** @import { ChartError, ChartGrid, RunSet } from '../pkg/types.js' */
/** @import { Pool } from './pool.js' */

/**
 * @typedef {object} Sweep
 * @property {string} text the scenario to run, without the settings that the axes vary
 * @property {string[]} axes the settings to vary, each with its values, such as `n=4,7,10`; the
 *   last one varies fastest
 * @property {string} fact what to record in each run: the name of a property, `all` for all
 *   properties together, or a measurement such as `messages`
 * @property {string | null} marked a result such as `held`, to compute the fraction of runs that
 *   have it; null to compute the mean of the results
 * @property {number} runs the number of runs for each point
 */
/**
 * What a sweep has found so far.
 * @typedef {object} SweepResults
 * @property {ChartGrid} [grid] its points
 * @property {ChartError} [error] why it has none
 * @property {(RunSet | undefined)[]} cells the finished runs of each point
 * @property {number} progress the finished share of the runs
 * @property {number} secondsLeft an estimate; 0 until there is one
 * @property {() => Promise<string[][]>} [table] at the end, gives the rows of `bivouac sweep`
 */
/**
 * @typedef {object} Point
 * @property {string} text
 * @property {number} index
 * @property {number} started the number of its runs that have been handed out
 * @property {number} finished
 * @property {number | undefined} msPerRun as measured last
 * @property {string[]} totals the results of its finished runs, in the core's own form
 */

/** A worker gets about this much work at once. */
const TASK_MS = 100;
/** A task has at most this many times as many runs as its point has finished. */
const GROWTH_MAX = 8;
/** The time that a task takes even without runs, including the error of the clock. */
const OVERHEAD_MS = 2;
/** The time that is left is estimated only after this much work, because the first runs are slow. */
const WARM_UP_MS = 500;

/**
 * Runs a sweep.
 * @param {Pick<Pool, 'request' | 'size'>} pool
 * @param {Sweep} sweep
 * @param {object} [options]
 * @param {(results: SweepResults) => unknown} [options.onProgress] is called whenever the results
 *   change. If it returns a promise, the sweep waits for it
 * @param {AbortSignal} [options.signal]
 * @returns {Promise<SweepResults>}
 */
export async function runSweep(pool, sweep, { onProgress, signal } = {}) {
  const { axes, fact, marked, runs } = sweep;
  const answer = await pool.request({ chart_grid: { text: sweep.text, axes } }, { signal });
  /** @type {SweepResults} */
  const results = { cells: [], progress: 0, secondsLeft: 0 };
  if ('Err' in answer) return { ...results, error: answer.Err };
  results.grid = answer.Ok;
  await onProgress?.(results);

  /** @type {Point[]} */
  const points = answer.Ok.points.map(({ text }, index) => ({
    text,
    index,
    started: 0,
    finished: 0,
    msPerRun: undefined,
    totals: [],
  }));
  const queue = [...points];
  let workedMs = 0;

  /** @param {Point} point */
  async function runSome(point) {
    const { text, started: from, finished, msPerRun } = point;
    const count = Math.min(GROWTH_MAX * finished, Math.floor(TASK_MS / (msPerRun ?? 0))) || 1;
    const to = (point.started = Math.min(runs, from + count));
    if (to < runs) queue.push(point);
    const [totals, ms] = await pool.request({ chart_runs: { text, fact, from, to } }, { signal });
    workedMs += ms;
    point.finished += to - from;
    point.msPerRun = Math.max(0, ms - OVERHEAD_MS) / (to - from);
    point.totals.push(totals);
  }

  /** @param {Point} point */
  async function addUp({ text, index, totals }) {
    // Another worker may deliver further totals meanwhile.
    do {
      const request = { chart_point: { text, fact, marked, totals: totals.splice(0) } };
      const [all, cell] = await pool.request(request, { signal, first: true });
      if (totals.push(all) === 1 && runCount(cell) >= runCount(results.cells[index]))
        results.cells[index] = cell;
    } while (totals.length > 1);
  }

  async function work() {
    for (let point; (point = queue.shift());) {
      await runSome(point);
      await addUp(point);
      const usualMs = mean(points, ({ msPerRun }) => msPerRun) ?? 0;
      const msLeft = sum(
        points,
        ({ finished, msPerRun }) => (runs - finished) * (msPerRun ?? usualMs),
      );
      results.secondsLeft = workedMs < WARM_UP_MS ? 0 : msLeft / pool.size / 1000;
      results.progress = sum(points, ({ finished }) => finished) / (runs * points.length);
      await onProgress?.(results);
    }
  }
  await Promise.all(Array.from({ length: pool.size }, work));

  const totals = points.map((point) => point.totals[0]);
  const table = () => pool.request({ chart_table: { text: sweep.text, axes, totals } });
  return { ...results, table };
}
