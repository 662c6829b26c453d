// Assembles the commands of the page. A view dispatches an action for an instant change, such as a
// selection, and calls a command for asynchronous work, which usually needs the core in a worker.
// Commands dispatch their results to the store. A new run, check or query cancels the previous one.

import { createChangeControl } from './controls.js';
import { createDescribe } from './description.js';
import { createEditQueue } from './edit-queue.js';
import { createEditCommands } from './edits.js';
import { createRunCommands } from './open-run.js';
import { createQueries } from './queries.js';
import { createSideRuns } from './side-runs.js';
import { parseAssignmentAddress, parseLessonAddress, readLook } from '../address.js';
import { readLink } from '../../platform/link.js';
import { loadWithTranslations } from '../../i18n/index.js';
import { createSweep } from '../../worker/sweep.js';

/** @import { Client } from '../../worker/client.js' */
/** @import { Pool } from '../../worker/pool.js' */
/** @import { Store } from '../store.js' */

/**
 * @typedef {{ kind: 'scenario' | 'python' | 'lesson' | 'assignment' | 'edges',
 *   text: string }} OpenedFile
 */
/** @typedef {ReturnType<typeof createCommands>} Commands */
/** @typedef {ReturnType<typeof import('../../programs/services.js').createProgramServices>} Programs */
/**
 * The dependencies of the lazily loaded services for Python programs.
 * @typedef {{ store: Store, client: Client, pool: Pool, queue: import('./edit-queue.js').EditQueue
 *   }} ProgramDependencies
 */

/**
 * Creates the `commands` object that views receive.
 * @param {object} dependencies
 * @param {Store} dependencies.store
 * @param {Client} dependencies.client runs the displayed scenario and answers queries about it
 * @param {Client} dependencies.sideBySideClient computes other runs than the displayed one
 * @param {Pool} dependencies.pool runs many scenarios
 * @param {(text: string) => unknown} dependencies.openLesson
 * @param {(address: import('../address.js').LessonAddress) => unknown} dependencies.openLessonStep
 * @param {(parts: ProgramDependencies) => Promise<Programs>} dependencies.loadPrograms
 * @param {import('./open-run.js').LoadUi} dependencies.loadUi
 * @param {(ms: number) => Promise<unknown>} [dependencies.wait] the timer that decides when a run
 *   counts as slow
 * @param {() => Promise<unknown>} [dependencies.whenDownloadFailed] resolves once a download has
 *   failed
 * @param {() => boolean} [dependencies.prefersReducedMotion]
 */
export function createCommands(dependencies) {
  const { store, client, sideBySideClient, pool, openLesson, loadUi, loadPrograms } = dependencies;
  /** @type {Promise<Programs> | undefined} */
  let programsPromise;
  /** @type {() => Promise<Programs>} Loads the services for Python programs on first use. */
  const programs = () =>
    (programsPromise ??= loadPrograms({ store, client, pool, queue }).then((programs) => {
      store.dispatch({ type: 'programsLoaded', programs });
      return programs;
    }));
  const runCommands = createRunCommands(store, client, { loadUi, programs }, dependencies);
  const queue = createEditQueue(runCommands);

  /**
   * Opens the run, lesson or assignment of a link. Every route by which a link arrives ends here.
   * @param {Pick<import('../../platform/link.js').Link, 'text' | 'options'>} link
   * @param {'link' | 'file' | 'example'} from
   * @param {import('../state.js').Notice | null} [notice]
   */
  async function openLink({ text, options }, from, notice) {
    const lesson = parseLessonAddress(text);
    if (lesson) return dependencies.openLessonStep(lesson);
    const assignment = parseAssignmentAddress(text);
    if (assignment) return (await programs()).openAssignment(assignment, from);
    return queue.openRun(text, { from, notice, look: readLook(options) });
  }

  return {
    ...queue,
    programs,
    openLink,
    /** @param {OpenedFile} file */
    async openFile({ kind, text }) {
      if (kind === 'scenario') return openLink(readLink(text), 'file');
      if (kind === 'lesson') return openLesson(text);
      if (kind === 'edges') {
        const { openEdgeList } = await loadWithTranslations(
          () => import('./edge-list.js'),
          'later',
        );
        const list = await client.request({ edge_list: { text } });
        return queue.afterEdits((open) => openEdgeList(list, store, client, open));
      }
      const { openAssignmentFile, openProgramFile } = await programs();
      return kind === 'python' ? openProgramFile(text) : openAssignmentFile(text);
    },
    stopRun: runCommands.stopRun,
    loadDescription: createDescribe(store, client),
    changeControl: createChangeControl(store, client, queue, loadUi),
    ...createEditCommands(store, client, queue),
    ...createQueries(store, client),
    ...createSideRuns(store, sideBySideClient, loadUi),
    createSweep: createSweep.bind(null, pool),
    randomSeed: () => client.randomSeed(),
    /**
     * Asks the core to compute the answer to a lesson's question.
     * @param {string} question in the syntax of docs/lessons.md
     * @param {string} text the scenario that the question is about
     * @param {AbortSignal} [signal]
     * @returns {Promise<import('../../pkg/types.js').QuestionAnswer>}
     */
    ask: (question, text, signal) =>
      pool.request({ question: { question, text } }, { signal, first: true }),
    /**
     * Asks the core to draw the settings of a lesson's exercise, and to solve its blanks.
     * @param {Extract<import('../../pkg/types.js').Request, { exercise: {} }>['exercise']} exercise
     * @param {AbortSignal} [signal]
     */
    findExercise: (exercise, signal) => pool.request({ exercise }, { signal, first: true }),
    /**
     * Parses and validates a scenario without running it.
     * @param {string} text
     * @param {boolean} [isTyped] true for typed text, which, unlike a link, need not begin with
     *   `v=2`
     */
    preview: (text, isTyped) => client.parse(text, isTyped),
    /**
     * Called when the user chooses to keep waiting for an unresponsive worker. Restarts the timer
     * after which the page warns about that worker.
     */
    keepWaitingForEngine: () => client.resetWatchdog(),
    stopEngine: () => client.stop(),
  };
}
