// The commands of the page: asynchronous work, mostly of the engine. A command dispatches its
// results to the store.

import { createCompare } from './compare.js';
import { createCompareMethods } from './compare-methods.js';
import { createEditDraft } from './edit-draft.js';
import { createEditProgram } from './edit-program.js';
import { createHistoryCommands } from './history.js';
import { createDrawMap } from './map.js';
import { createMomentAnswers } from './moment-answers.js';
import { createOpenRun } from './open-run.js';
import { createLoadPathMessages } from './path-messages.js';
import { createProgramCommands } from './program.js';
import { createSearch } from './search.js';
import { createSweep } from './sweep.js';

/** @import { Client } from '../../worker/client.js' */
/** @import { Pool } from '../../worker/pool.js' */
/** @import { Store } from '../store.js' */
/** @import { DraftEditor } from '../../platform/documents.js' */
/** @import { OpenedFile } from '../../ui/open-file.js' */

/** @typedef {ReturnType<typeof createCommands>} Commands */

/**
 * @param {object} parts
 * @param {Store} parts.store
 * @param {Client} parts.client runs the scenario on the page and answers questions about it
 * @param {Client} parts.otherClient runs what is compared with it
 * @param {Pool} parts.pool runs many scenarios
 * @param {(task: () => void, ms: number) => unknown} parts.setTimer
 * @param {(text: string) => unknown} parts.openLesson
 * @param {(file: OpenedFile) => unknown} parts.openAnswers
 * @param {DraftEditor} parts.programDrafts
 */
export function createCommands({
  store,
  client,
  otherClient,
  pool,
  setTimer,
  openLesson,
  openAnswers,
  programDrafts,
}) {
  /** @param {number} ms @returns {Promise<void>} */
  const pause = (ms) =>
    new Promise((resolve) => {
      setTimer(() => resolve(), ms);
    });
  const comparison = createCompare(store, otherClient, pause);
  const search = createSearch(store, client);
  const { openRun, stopRun } = createOpenRun(store, client, pause, () => {
    comparison.endComparison();
    search.abort();
  });
  const program = createEditProgram(store, client, openRun, programDrafts);
  return {
    openRun,
    /** @param {OpenedFile} file */
    openFile: (file) =>
      ({
        scenario: () => openRun(file.text, { from: 'file' }),
        python: () => program.openProgramText(file.text).then(program.showEditor),
        lesson: () => openLesson(file.text),
        answers: () => openAnswers(file),
      })[file.kind](),
    stopRun,
    editDraft: createEditDraft(store, client, openRun, pause),
    ...createHistoryCommands(store, openRun),
    ...createMomentAnswers(store, client, pause),
    ...program,
    ...createProgramCommands(store, client, pause),
    loadPathMessages: createLoadPathMessages(store, client),
    ...comparison,
    search,
    sweep: createSweep(store, pool),
    compareMethods: createCompareMethods(store, client, pool),
    ...createDrawMap(store, pool),
    randomSeed: () => client.randomSeed(),
    /** @param {string} question in the grammar of crate/core/src/analysis/questions.rs
     * @param {string} text the scenario that it is about */
    ask: (question, text) => client.ask(question, text),
    /** @param {string} text */
    preview: (text) => client.parse(text),
    /** Gives an engine more time that has not answered for a while. */
    waitForEngine: () => client.wait(),
    stopEngine: () => client.stop(),
  };
}
