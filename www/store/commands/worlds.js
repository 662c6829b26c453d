// Computes the runs that a step of a lesson shows side by side.

import { computeRun } from './open-run.js';

/** @import { Client } from '../../worker/client.js' */

/**
 * Lessons draw a three-node program for the generals problem with the generals' UI, so this
 * overrides the header's `family` for such a run.
 * @param {import('../../pkg/types.js').Header} header
 */
const drawnAs = (header) =>
  header.settings.problem === 'generals' && header.n === 3
    ? { ...header, family: 'generals' }
    : header;

/**
 * @param {Client} client a separate client from the one that holds the displayed run
 * @param {import('./open-run.js').LoadUi} loadUi
 */
export function createComputeRuns(client, loadUi) {
  /**
   * Runs are computed in sequence, because a worker holds only one run at a time.
   * @type {Promise<unknown>}
   */
  let queue = Promise.resolve();
  /** @param {string[]} scenarios must be valid and cheap to compute */
  return function computeRuns(scenarios) {
    const { signal } = new AbortController();
    const runs = scenarios.map((scenario) => {
      const run = queue.then(() => computeRun(client, scenario, { signal }));
      queue = run.catch(() => {});
      return run.then(async (one) => ({ ...one, ui: await loadUi(drawnAs(one.trace.header)) }));
    });
    return Promise.all(runs);
  };
}
