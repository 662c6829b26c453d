// Runs a parameter sweep in a pool of workers. The core expands the axes into cells (one per
// combination of settings), and aggregates the runs of each cell. The result does not depend on the
// number of workers.

/** @import { RunSet } from '../pkg/types.js' */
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
 * @property {number} runs the number of runs for each combination of settings
 */
/**
 * @typedef {object} SweepOptions
 * @property {(index: number, cell: RunSet) => void} [onCell] is called whenever all runs for one
 *   combination of settings have finished
 * @property {(share: number) => void} [onProgress] how much of the work is done, from 0 to 1
 * @property {AbortSignal} [signal]
 */

/**
 * The runs for each combination of settings are split into this many tasks, so that several workers
 * can share them.
 */
const TASKS_PER_CELL = 10;

/**
 * Runs a sweep in the worker pool. Calls `onCell` whenever all runs for one combination of settings
 * have finished.
 * @param {Pick<Pool, 'request'>} pool
 * @param {Sweep} sweep
 * @param {SweepOptions} [options]
 * @returns {Promise<RunSet[]>} the results for each combination of settings
 */
export async function runSweep(pool, sweep, { onCell, onProgress, signal } = {}) {
  const { axes, fact, marked, runs } = sweep;
  const cells = await pool.request({ cells: { text: sweep.text, axes } }, { signal });
  const firstRunOfTask = (/** @type {number} */ task) => Math.floor((task * runs) / TASKS_PER_CELL);
  let finishedTasks = 0;

  /**
   * @param {string} text
   * @param {number} index
   */
  async function runCell(text, index) {
    const taskResults = Array.from({ length: TASKS_PER_CELL }, async (_, task) => {
      const sample = { text, fact, from: firstRunOfTask(task), to: firstRunOfTask(task + 1) };
      const part = await pool.request({ sample }, { signal });
      onProgress?.(++finishedTasks / (TASKS_PER_CELL * cells.length));
      return part;
    });
    const parts = await Promise.all(taskResults);
    const aggregateRequest = { run_set: { text, fact, marked, runs: parts.flat() } };
    const cell = await pool.request(aggregateRequest, { signal, first: true });
    onCell?.(index, cell);
    return cell;
  }
  return Promise.all(cells.map(runCell));
}
