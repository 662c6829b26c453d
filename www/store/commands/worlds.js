// Computes the runs that a step of a lesson shows side by side.

import { computeRun } from './open-run.js';

/** @import { Client } from '../../worker/client.js' */

/**
 * @typedef {(header: import('../../pkg/types.js').Header) =>
 *   Promise<import('../algorithm-ui.js').AlgorithmUi>} UiOfWorld
 */

/**
 * @param {Client} client not the one that answers for the run on the page
 * @param {UiOfWorld} uiOfWorld
 */
export function createComputeRuns(client, uiOfWorld) {
  /**
   * The worker has one run at a time.
   * @type {Promise<unknown>}
   */
  let queue = Promise.resolve();
  /** @param {string[]} scenarios valid ones, which are quickly computed */
  return function computeRuns(scenarios) {
    const { signal } = new AbortController();
    const runs = scenarios.map((scenario) => {
      const run = queue.then(() => computeRun(client, scenario, { signal }));
      queue = run.catch(() => {});
      return run.then(async (one) => ({ ...one, ui: await uiOfWorld(one.trace.header) }));
    });
    return Promise.all(runs);
  };
}
