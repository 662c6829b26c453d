// Computes the runs that a step of a lesson shows side by side.

import { computeRun } from './open-run.js';

/** @import { Client } from '../../worker/client.js' */

/**
 * In a world of a lesson, a program for the problem of three generals is drawn as generals.
 * @param {import('../../pkg/types.js').Header} header
 */
const drawnAs = (header) =>
  header.settings.problem === 'generals' && header.n === 3
    ? { ...header, family: 'generals' }
    : header;

/**
 * @param {Client} client not the one that answers for the run on the page
 * @param {import('./open-run.js').LoadUi} loadUi
 */
export function createComputeRuns(client, loadUi) {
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
      return run.then(async (one) => ({ ...one, ui: await loadUi(drawnAs(one.trace.header)) }));
    });
    return Promise.all(runs);
  };
}
