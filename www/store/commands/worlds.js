// Computes the runs that a step of a lesson shows side by side.

import { computeRun } from './open-run.js';

/** @import { Client } from '../../worker/client.js' */

/**
 * In a lesson's side-by-side runs, a Python program that solves the generals problem with three
 * nodes is drawn like OM(m). Returns the trace header with the `family` that selects the generals'
 * UI for such a run.
 * @param {import('../../pkg/types.js').Header} header
 */
const headerForUi = (header) =>
  header.settings.problem === 'generals' && header.n === 3
    ? { ...header, family: 'generals' }
    : header;

/**
 * Creates the command `computeRuns`, which simulates several scenarios without displaying them.
 * @param {Client} client must not be the client that holds the displayed run
 * @param {import('./open-run.js').LoadUi} loadUi
 */
export function createComputeRuns(client, loadUi) {
  /**
   * Runs are computed in sequence, because a worker holds only one run at a time.
   * @type {Promise<unknown>}
   */
  let queue = Promise.resolve();
  /** @param {string[]} scenarios must be valid and cheap to compute */
  return function computeRuns(scenarios, signal = new AbortController().signal) {
    const runs = scenarios.map((scenario) => {
      const run = queue.then(() => computeRun(client, scenario, { signal }));
      queue = run.catch(() => {});
      return run.then(async (computedRun) => ({
        ...computedRun,
        ui: await loadUi(headerForUi(computedRun.trace.header)),
      }));
    });
    return Promise.all(runs);
  };
}
