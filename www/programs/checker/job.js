// Advances the core's job of a check in a pool of workers. The result does not depend on their
// number, and is the same as that of `bivouac check`.

/** @import { CheckProgress, CheckReport, Series } from '../../pkg/types.js' */
/** @import { Pool } from '../../worker/pool.js' */

/** How often progress is reported. Drawing it takes as long as many runs. */
const PROGRESS_MS = 500;

/**
 * If it is stopped, it returns the result so far.
 * @param {Pick<Pool, 'run'>} pool
 * @param {string} text a scenario with a fault model
 * @param {Series[]} series of the check; each is replaced as it advances
 * @param {AbortSignal} signal
 * @param {(progress: CheckProgress) => void} onProgress
 * @returns {Promise<CheckReport>}
 */
export async function runCheck(pool, text, series, signal, onProgress) {
  let reported = -Infinity;
  /** @param {CheckProgress} progress */
  function report(progress) {
    if (performance.now() - reported < PROGRESS_MS) return;
    reported = performance.now();
    onProgress(progress);
  }
  /** @param {Parameters<Pool['run']>[1]} options */
  async function finish(options) {
    const request = { check: { text, series, is_stopped: signal.aborted } };
    const [result] = await pool.run([request], options);
    return result;
  }
  const rest = new AbortController();
  signal.addEventListener('abort', () => rest.abort());
  if (signal.aborted) rest.abort();

  const findings = series.map(async (one, index) => {
    /** @param {Series} advanced */
    function note(advanced) {
      series[index] = advanced;
      report({ stage: 'random' });
    }
    const options = { signal: rest.signal, onProgress: note };
    [series[index]] = await pool.run([{ check_series: { text, series: one } }], options);
    return series[index].finding;
  });
  // The job ignores the series after a finding. They are stopped, which is no error.
  Promise.allSettled(findings);
  try {
    for (const finding of findings) if (await finding) break;
    rest.abort();
    return await finish({ signal, onProgress: report });
  } catch (failure) {
    rest.abort();
    if (!signal.aborted) throw failure;
    return finish({ first: true });
  }
}
