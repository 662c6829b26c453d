// Runs the checker in a pool of workers. The result does not depend on their number, and is the
// same as that of `bivouac check`.

import { WORKERS_MAX } from './pool.js';

/** @import { CheckFinding, CheckReport, ExhaustiveProgress } from '../pkg/types.js' */
/** @import { Pool } from './pool.js' */

/** Tasks grow until one takes this long, with its time in the queue. Progress is reported as often,
 * because drawing it takes as long as many runs. */
const TASK_MS = 500;

/**
 * @param {Pick<Pool, 'run'>} pool @param {string} text a scenario with a fault model
 * @param {number} runs how many are tried at most
 * @param {{ signal?: AbortSignal,
 *   onProgress?: (progress: { tried: number, isShrinking: boolean }) => void }} [options]
 * @returns {Promise<CheckReport>}
 */
export async function runCheck(pool, text, runs, { signal, onProgress } = {}) {
  /** @type {CheckFinding[]} */
  const findings = [];
  let [next, end, tried, reported] = [0, runs, 0, -Infinity];

  /** Runs are taken in order, so all runs before a finding are finished. */
  async function work() {
    let chunk = 1;
    while (next < end) {
      const [from, to] = [next, Math.min(next + chunk, end)];
      next = to;
      const began = performance.now();
      const [finding] = await pool.run([{ check: { text, from, to } }], { signal });
      chunk = performance.now() - began < TASK_MS ? 2 * chunk : Math.ceil(chunk / 2);
      if (finding) findings.push(finding);
      if (finding && !finding.is_liveness) end = Math.min(end, finding.run + 1);
      tried += to - from;
      if (end === 0 || performance.now() - reported < TASK_MS) continue;
      reported = performance.now();
      onProgress?.({ tried, isShrinking: false });
    }
  }
  await Promise.all(Array.from({ length: WORKERS_MAX }, work)).catch((cause) => {
    end = 0;
    throw cause;
  });

  findings.sort((a, b) => Number(a.is_liveness) - Number(b.is_liveness) || a.run - b.run);
  const found = findings.at(0)?.run ?? null;
  onProgress?.({ tried, isShrinking: found !== null });
  const [report] = await pool.run([{ check_report: { text, runs: end, found } }], { signal });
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
    if (performance.now() - reported < TASK_MS) return;
    reported = performance.now();
    onProgress?.({ states: states + node_states });
  }
  const [result] = await pool.run([{ check_all: { text, runs } }], { signal, onProgress: report });
  return result;
}
