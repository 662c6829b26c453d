// Runs a check in a pool of workers. The result does not depend on the number of workers, and is
// the same as that of `bivouac check`.

/** @import { CheckReport, Series } from '../../pkg/types.js' */
/** @import { Pool } from '../../worker/pool.js' */

/**
 * The minimum interval between progress reports, because drawing one takes as long as many runs.
 */
const PROGRESS_MS = 500;

/**
 * Runs a check's batches of random runs in parallel, then asks the core for the final report. If
 * aborted, it returns the result so far.
 * @param {Pick<Pool, 'request'>} pool
 * @param {string} text the scenario to check, including the faults that the checker may try
 * @param {Series[]} series the batches of random runs. The array is updated in place as they
 *   progress
 * @param {AbortSignal} signal
 * @param {(isShrinking: boolean) => void} onProgress
 * @returns {Promise<CheckReport>}
 */
export async function runCheck(pool, text, series, signal, onProgress) {
  let lastReportTime = -Infinity;
  /** @param {boolean} isShrinking */
  function report(isShrinking) {
    if (performance.now() - lastReportTime < PROGRESS_MS) return;
    lastReportTime = performance.now();
    onProgress(isShrinking);
  }
  /** @param {Parameters<Pool['request']>[1]} options */
  const finish = (options) =>
    pool.request({ check: { text, series, is_stopped: signal.aborted } }, options);
  const seriesController = new AbortController();
  signal.addEventListener('abort', () => seriesController.abort());
  if (signal.aborted) seriesController.abort();

  const findings = series.map(async (batch, index) => {
    /** @param {Series} updatedSeries */
    function onSeriesProgress(updatedSeries) {
      series[index] = updatedSeries;
      report(false);
    }
    const options = { signal: seriesController.signal, onProgress: onSeriesProgress };
    series[index] = await pool.request({ check_series: { text, series: batch } }, options);
    return series[index].finding;
  });
  // Once one batch of runs has found a violation, the later batches are aborted. Mark their
  // rejected promises as handled.
  Promise.allSettled(findings);
  try {
    for (const finding of findings) if (await finding) break;
    seriesController.abort();
    return await finish({ signal, onProgress: report });
  } catch (failure) {
    seriesController.abort();
    if (!signal.aborted) throw failure;
    return finish({ first: true });
  }
}
