// Runs a sweep in a pool of workers. The points take turns, so that the whole chart appears at once
// and then gets more precise. A sweep can be stopped and continued. The final result depends neither
// on that nor on the workers or their speed.

import { mean, sum } from 'd3-array';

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
 */
/**
 * @typedef {object} Point
 * @property {string} text
 * @property {number} index
 * @property {number} finished the number of its finished runs
 * @property {number} [msPerRun] as measured last
 * @property {string[]} totals the results of its finished runs, in the core's own form
 */
/** @typedef {{ point: Point, from: number, to: number }} Task the runs numbered `from..to` */

/** A worker gets about this much work at once. */
const TASK_MS = 100;
/** A task has at most this many times as many runs as its point has finished. */
const GROWTH_MAX = 8;
/** The time that a task takes even without runs, including the error of the clock. */
const OVERHEAD_MS = 2;
/** The time that is left is estimated only after this much work, because the first runs are slow. */
const WARM_UP_MS = 500;

/**
 * Creates a sweep, which computes nothing until `run` is called.
 * @param {Pick<Pool, 'request' | 'size'>} pool
 * @param {Sweep} sweep
 */
export function createSweep(pool, { text, axes, fact, marked, runs }) {
  /** @type {SweepResults} */
  const results = { cells: [], progress: 0, secondsLeft: 0 };
  /** @type {Point[]} */
  let points = [];
  /**
   * A task stays here until its results are recorded, so stopping the sweep cannot lose it.
   * @type {Set<Task>}
   */
  const unfinished = new Set();
  let workedMs = 0;

  /** @param {AbortSignal} [signal] */
  async function listPoints(signal) {
    const answer = await pool.request({ chart_grid: { text, axes } }, { signal });
    if ('Err' in answer) return Object.assign(results, { error: answer.Err });
    results.grid = answer.Ok;
    points = answer.Ok.points.map(({ text }, index) => ({ text, index, finished: 0, totals: [] }));
    for (const point of points) unfinished.add({ point, from: 0, to: runs });
  }

  /**
   * Shortens a task to what a worker should get at once, and queues the rest as another task.
   * @param {Task} task
   * @param {Task[]} queue
   */
  function shorten(task, queue) {
    const { finished, msPerRun = 0 } = task.point;
    const count = Math.min(GROWTH_MAX * finished, Math.floor(TASK_MS / msPerRun)) || 1;
    const rest = { ...task, from: task.from + count };
    if (rest.from >= rest.to) return;
    task.to = rest.from;
    unfinished.add(rest);
    queue.push(rest);
  }

  /**
   * @param {Task} task
   * @param {AbortSignal} [signal]
   */
  async function runTask(task, signal) {
    const { point, from, to } = task;
    const { text, index } = point;
    const [part, ms] = await pool.request({ chart_runs: { text, fact, from, to } }, { signal });
    let earlier, all, cell;
    // Add again if another worker has recorded runs of the same point meanwhile.
    do {
      earlier = point.totals;
      const request = { chart_point: { text, fact, marked, totals: [...earlier, part] } };
      [all, cell] = await pool.request(request, { signal, first: true });
    } while (point.totals !== earlier);
    signal?.throwIfAborted();
    unfinished.delete(task);
    results.cells[index] = cell;
    point.totals = [all];
    point.finished += to - from;
    point.msPerRun = Math.max(0, ms - OVERHEAD_MS) / (to - from);
    workedMs += ms;
  }

  function estimate() {
    const usualMs = mean(points, ({ msPerRun }) => msPerRun) ?? 0;
    const msLeft = sum(points, ({ finished, msPerRun = usualMs }) => (runs - finished) * msPerRun);
    results.secondsLeft = workedMs < WARM_UP_MS ? 0 : msLeft / pool.size / 1000;
    results.progress = sum(points, ({ finished }) => finished) / (runs * points.length);
  }

  return {
    results,
    /**
     * Computes the runs that are still missing. After a rejection, abort the signal before calling
     * it again.
     * @param {AbortSignal} [signal]
     * @param {() => void} [onProgress] is called when the work begins, which may be after a long
     *   download, and then whenever the results change
     */
    async run(signal, onProgress) {
      // Any request waits for the download of the core.
      await pool.request({ random_seed: {} }, { signal });
      onProgress?.();
      if (!results.grid) await listPoints(signal);
      onProgress?.();
      const queue = [...unfinished];
      async function work() {
        for (let task; (task = queue.shift());) {
          shorten(task, queue);
          await runTask(task, signal);
          estimate();
          onProgress?.();
        }
      }
      await Promise.all(Array.from({ length: pool.size }, work));
    },
    /**
     * Returns the rows that `bivouac sweep --show` writes, for the runs that have finished.
     * @param {string} show the quantity of the chart
     */
    table: (show) =>
      pool.request({
        chart_table: { text, axes, show, totals: points.map(({ totals }) => totals) },
      }),
  };
}
