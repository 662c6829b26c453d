// Computes the runs that a step of a lesson shows side by side.

import { computeRun } from './open-run.js';

/** @import { Client } from '../../worker/client.js' */

/** @param {Client} client not the one that answers for the run on the page */
export function createComputeRuns(client) {
  /** The worker has one run at a time. @type {Promise<unknown>} */
  let queue = Promise.resolve();
  /** @param {string[]} scenarios valid ones, which are quickly computed */
  return function computeRuns(scenarios) {
    const { signal } = new AbortController();
    const runs = scenarios.map((scenario) => {
      const run = queue.then(() => computeRun(client, scenario, { signal }));
      queue = run.catch(() => {});
      return run;
    });
    return Promise.all(runs);
  };
}
