// The commands of the page: asynchronous work, mostly of the worker. A command dispatches its
// results to the store.

import { createChangeControl } from './controls.js';
import { createEditQueue } from './edit-queue.js';
import { createEdits } from './edits.js';
import { createOpenRun } from './open-run.js';
import { createQueries } from './queries.js';
import { createComputeRuns } from './worlds.js';
import { sleep } from '../../platform/browser.js';
import { runSweep } from '../../worker/sweep.js';

/** @import { Client } from '../../worker/client.js' */
/** @import { Pool } from '../../worker/pool.js' */
/** @import { Store } from '../store.js' */

/**
 * @typedef {{ kind: 'scenario' | 'python' | 'lesson' | 'assignment', text: string }} OpenedFile
 */
/** @typedef {ReturnType<typeof createCommands>} Commands */
/** @typedef {ReturnType<typeof import('../../programs/services.js').createPrograms>} Programs */
/**
 * What the services for programs are built on.
 * @typedef {{ store: Store, client: Client, pool: Pool, queue: import('./edit-queue.js').EditQueue }} ProgramParts
 */

/**
 * @param {object} parts
 * @param {Store} parts.store
 * @param {Client} parts.client runs the scenario on the page and answers questions about it
 * @param {Client} parts.otherClient runs the worlds of lessons
 * @param {Pool} parts.pool runs many scenarios
 * @param {(text: string) => unknown} parts.openLesson
 * @param {(parts: ProgramParts) => Promise<Programs>} parts.loadPrograms
 * @param {import('./open-run.js').LoadUi} parts.loadUi
 * @param {(ms: number) => Promise<unknown>} [parts.wait] decides which runs are slow
 * @param {() => boolean} [parts.reducesMotion]
 */
export function createCommands(parts) {
  const { store, client, otherClient, pool, openLesson, loadUi, loadPrograms } = parts;
  /** @type {Promise<Programs> | undefined} */
  let loading;
  /** @type {() => Promise<Programs>} loads the services for programs, once */
  const programs = () =>
    (loading ??= loadPrograms({ store, client, pool, queue }).then((programs) => {
      store.dispatch({ type: 'programsLoaded', programs });
      return programs;
    }));
  const runs = createOpenRun(store, client, { loadUi, programs }, parts);
  const queue = createEditQueue(runs);
  return {
    ...queue,
    programs,
    /** @param {OpenedFile} file */
    async openFile({ kind, text }) {
      if (kind === 'scenario') return queue.openRun(text, { from: 'file' });
      if (kind === 'lesson') return openLesson(text);
      const { openAssignmentFile, openProgramText, showEditor } = await programs();
      return kind === 'python' ? openProgramText(text).then(showEditor) : openAssignmentFile(text);
    },
    stopRun: runs.stopRun,
    describe: runs.describe,
    changeControl: createChangeControl(store, client, queue),
    ...createEdits(store, client, queue),
    ...createQueries(store, client, sleep),
    computeRuns: createComputeRuns(otherClient, loadUi),
    sweep: runSweep.bind(null, pool),
    randomSeed: () => client.randomSeed(),
    /**
     * @param {string} question as docs/lessons.md describes it
     * @param {string} text the scenario that it is about
     * @param {AbortSignal} [signal]
     * @returns {Promise<import('../../pkg/types.js').QuestionAnswer>}
     */
    ask: (question, text, signal) =>
      pool.request({ question: { question, text } }, { signal, first: true }),
    /**
     * @param {string} text
     * @param {boolean} [isTyped] only a link must begin with `v=2`
     */
    preview: (text, isTyped) => client.parse(text, isTyped),
    /** Gives a worker more time that has not answered for a while. */
    waitForEngine: () => client.resetWatchdog(),
    stopEngine: () => client.stop(),
  };
}
