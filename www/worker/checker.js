// Runs the checker in a pool of workers. The result does not depend on their number, and is the
// same as that of `bivouac check`.

/** @import { CheckReport, ExhaustiveProgress, SeriesResult } from '../pkg/types.js' */
/** @import { Pool } from './pool.js' */

/** How many runs a series of the core has. Each is a task. */
const SERIES_RUNS = 5000;
/** How often progress is reported. Drawing it takes as long as many runs. */
const PROGRESS_MS = 500;

/**
 * @template {any[]} A
 * @param {(...args: A) => void} report
 * @returns {(...args: A) => void}
 */
function throttled(report) {
  let reported = -Infinity;
  return (...args) => {
    if (performance.now() - reported < PROGRESS_MS) return;
    reported = performance.now();
    report(...args);
  };
}

/**
 * The random search. If it is stopped, it returns what it has found so far.
 * @param {Pick<Pool, 'run'>} pool
 * @param {string} text a scenario with a fault model
 * @param {number} runs the most that are tried
 * @param {{ signal?: AbortSignal, onProgress?: (tried: number) => void }} [options]
 * @returns {Promise<SeriesResult>}
 */
export async function runSearch(pool, text, runs, { signal, onProgress } = {}) {
  /** @type {SeriesResult[]} */
  const results = [];
  const tried = () => results.reduce((total, series) => total + series.tried, 0);
  const report = throttled(() => onProgress?.(tried()));
  const rest = new AbortController();
  signal?.addEventListener('abort', () => rest.abort());
  if (signal?.aborted) rest.abort();

  const all = Array.from({ length: Math.ceil(runs / SERIES_RUNS) }, async (_, index) => {
    const [from, to] = [index * SERIES_RUNS, Math.min((index + 1) * SERIES_RUNS, runs)];
    /** @param {SeriesResult} result */
    function note(result) {
      results[index] = result;
      report();
    }
    const options = { signal: rest.signal, onProgress: note };
    [results[index]] = await pool.run([{ check: { text, from, to } }], options);
    return results[index].finding;
  });
  // The first series with a finding has the result. The later ones are stopped, which is no error.
  Promise.allSettled(all);
  try {
    for (const finding of all) if (await finding) break;
  } catch (failure) {
    if (!signal?.aborted || tried() === 0) throw failure;
  } finally {
    rest.abort();
  }
  return { tried: tried(), finding: results.find((series) => series?.finding)?.finding ?? null };
}

/**
 * The exhaustive search. It runs in one worker.
 * @param {Pick<Pool, 'run'>} pool
 * @param {string} text a program with a fault model
 * @param {number} runs how many random ones were tried before
 * @param {{ signal?: AbortSignal, onProgress?: (states: number) => void }} [options] `states` are
 *   those of the system and of single nodes together
 * @returns {Promise<CheckReport>}
 */
export async function runExhaustive(pool, text, runs, { signal, onProgress } = {}) {
  const report = throttled((/** @type {ExhaustiveProgress} */ { states, node_states }) =>
    onProgress?.(states + node_states),
  );
  const [result] = await pool.run([{ check_all: { text, runs } }], { signal, onProgress: report });
  return result;
}
