// The commands of the page: asynchronous work, mostly of the worker. A command dispatches its
// results to the store.

import { createAssignments } from '../../programs/assignments/commands.js';
import { createCheck } from './check.js';
import { createChangeControl } from './controls.js';
import { createEditProgram } from '../../programs/editor/commands.js';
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
/** @import { DraftEditor } from '../../platform/documents.js' */

/**
 * @typedef {{ kind: 'scenario' | 'python' | 'lesson' | 'assignment', text: string }} OpenedFile
 */
/** @typedef {ReturnType<typeof createCommands>} Commands */

/**
 * @param {object} parts
 * @param {Store} parts.store
 * @param {Client} parts.client runs the scenario on the page and answers questions about it
 * @param {Client} parts.otherClient runs the worlds of lessons
 * @param {Pool} parts.pool runs many scenarios
 * @param {(text: string) => unknown} parts.openLesson
 * @param {DraftEditor} parts.programDrafts
 * @param {import('./open-run.js').LoadFamily} parts.loadFamily
 * @param {import('./worlds.js').FamilyOfWorld} parts.familyOfWorld
 * @param {(ms: number) => Promise<unknown>} [parts.wait] decides which runs are slow
 * @param {() => boolean} [parts.reducesMotion]
 */
export function createCommands(parts) {
  const { store, client, otherClient, pool, openLesson, programDrafts, loadFamily } = parts;
  const runs = createOpenRun(store, client, loadFamily, parts);
  const queue = createEditQueue(runs);
  const { openRun } = queue;
  const program = createEditProgram(store, client, queue, programDrafts);
  const assignments = createAssignments(store, { client, openRun, programDrafts, program });
  return {
    ...queue,
    /** @param {OpenedFile} file */
    openFile: (file) =>
      ({
        scenario: () => openRun(file.text, { from: 'file' }),
        python: () => program.openProgramText(file.text).then(program.showEditor),
        lesson: () => openLesson(file.text),
        assignment: () => assignments.openAssignmentFile(file),
      })[file.kind](),
    stopRun: runs.stopRun,
    describe: runs.describe,
    changeControl: createChangeControl(store, client, queue),
    ...createEdits(store, client, queue),
    ...createQueries(store, client, sleep),
    ...program,
    ...assignments,
    computeRuns: createComputeRuns(otherClient, parts.familyOfWorld),
    ...createCheck(store, pool, queue, program.runProgram),
    sweep: runSweep.bind(null, pool),
    randomSeed: () => client.randomSeed(),
    /**
     * @param {string} question as docs/lessons.md describes it
     * @param {string} text the scenario that it is about
     * @param {AbortSignal} [signal]
     * @returns {Promise<import('../../pkg/types.js').QuestionAnswer>}
     */
    ask: async (question, text, signal) =>
      (await pool.run([{ question: { question, text } }], { signal, first: true }))[0],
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
