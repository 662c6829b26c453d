// Runs the checker in a pool of workers. The result does not depend on their number, and is the
// same as that of `bivouac check`.

/** @import { CheckReport, ExhaustiveProgress } from '../pkg/types.js' */
/** @import { Pool } from './pool.js' */

/** How many runs a series of the core has. Each is a task. */
const SERIES_RUNS = 5000;
/** How often progress is reported. Drawing it takes as long as many runs. */
const PROGRESS_MS = 500;

/**
 * @param {Pick<Pool, 'run'>} pool @param {string} text a scenario with a fault model
 * @param {number} runs how many are tried at most
 * @param {{ signal?: AbortSignal,
 *   onProgress?: (progress: { tried: number, isShrinking: boolean }) => void }} [options]
 * @returns {Promise<CheckReport>}
 */
export async function runCheck(pool, text, runs, { signal, onProgress } = {}) {
  const tried = Array.from({ length: Math.ceil(runs / SERIES_RUNS) }, () => 0);
  const sum = () => tried.reduce((total, count) => total + count);
  const rest = new AbortController();
  signal?.addEventListener('abort', () => rest.abort());
  if (signal?.aborted) rest.abort();
  let reported = -Infinity;

  const series = tried.map((_, index) => {
    const [from, to] = [index * SERIES_RUNS, Math.min((index + 1) * SERIES_RUNS, runs)];
    /** @param {number} count */
    function report(count) {
      tried[index] = count;
      if (performance.now() - reported < PROGRESS_MS) return;
      reported = performance.now();
      onProgress?.({ tried: sum(), isShrinking: false });
    }
    return pool.run([{ check: { text, from, to } }], { signal: rest.signal, onProgress: report });
  });
  // The first series with a finding has the result. The later ones are stopped, which is no error.
  Promise.allSettled(series);
  let found = null;
  try {
    for (const answers of series) found ??= (await answers)[0] ?? null;
  } finally {
    rest.abort();
  }

  onProgress?.({ tried: sum(), isShrinking: found !== null });
  const [report] = await pool.run([{ check_report: { text, runs, found } }], { signal });
  return report;
}

/**
 * The exhaustive search. It runs in one worker.
 * @param {Pick<Pool, 'run'>} pool @param {string} text a program with a fault model
 * @param {number} runs how many random ones were tried before
 * @param {{ signal?: AbortSignal, onProgress?: (progress: { states: number }) => void }} [options]
 *   `states` are those of the system and of single nodes together
 * @returns {Promise<CheckReport>}
 */
export async function runExhaustive(pool, text, runs, { signal, onProgress } = {}) {
  let reported = -Infinity;
  /** @param {ExhaustiveProgress} progress */
  function report({ states, node_states }) {
    if (performance.now() - reported < PROGRESS_MS) return;
    reported = performance.now();
    onProgress?.({ states: states + node_states });
  }
  const [result] = await pool.run([{ check_all: { text, runs } }], { signal, onProgress: report });
  return result;
}
