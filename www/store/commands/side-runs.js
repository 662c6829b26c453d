// Computes runs other than the displayed one, such as those that a lesson shows side by side.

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
 * Creates the commands that simulate scenarios without displaying them.
 * @param {import('../store.js').Store} store
 * @param {Client} client must not be the client that holds the displayed run
 * @param {import('./open-run.js').LoadUi} loadUi
 */
export function createSideRuns(store, client, loadUi) {
  /** @type {Promise<unknown>} */
  let queue = Promise.resolve();
  /**
   * Runs are computed in sequence, because a worker holds only one run at a time.
   * @template T
   * @param {() => Promise<T>} compute
   */
  function enqueue(compute) {
    const result = queue.then(compute);
    queue = result.catch(() => {});
    return result;
  }

  /** @param {string[]} scenarios must be valid and cheap to compute */
  function computeRuns(scenarios, signal = new AbortController().signal) {
    const runs = scenarios.map(async (scenario) => {
      const run = await enqueue(() => computeRun(client, scenario, { signal }));
      return { ...run, ui: await loadUi(headerForUi(run.trace.header)) };
    });
    return Promise.all(runs);
  }

  /**
   * Computes the report of a scenario that follows from the displayed run. The result is null if the
   * scenario is too large to run without the user's consent, or if the displayed run was replaced
   * before its turn came.
   * @param {string} scenario
   */
  function computeReport(scenario) {
    const displayedRun = store.run();
    return enqueue(async () => {
      if (store.run() !== displayedRun) return null;
      const { parsed } = await client.parse(scenario);
      if (!parsed || ['ask', 'refuse'].includes(parsed.cost.band)) return null;
      return { parsed, report: (await client.run(scenario)).report };
    });
  }
  return { computeRuns, computeReport };
}
