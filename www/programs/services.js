// Everything that the page does with Python programs apart from showing their runs: the editor, the
// checker, assignments and the user's saved programs. The rest of the page gets these services from
// `commands.programs()`, which loads this module on first use.

import { createAssignments } from './assignments/commands.js';
import { assignmentList } from './assignments/list.js';
import { createCheck } from './checker/commands.js';
import * as checkView from './checker/view.js';
import { convertOldDrafts } from './drafts/migration.js';
import { createDrafts } from './drafts/storage.js';
import { draftList, mountWarning } from './drafts/view.js';
import { createEditProgram, editedScenario } from './editor/commands.js';

/** @import { ProgramDependencies } from '../store/commands/index.js' */
/** @import { Documents } from '../platform/documents.js' */
/** @import { DraftServices } from './drafts/view.js' */

/**
 * Creates the services for Python programs: the editor's commands, assignments, the checker and
 * drafts.
 * @param {ProgramDependencies} parts
 * @param {DraftServices} storage
 */
export function createPrograms({ store, client, pool, queue }, storage) {
  const { drafts } = storage;
  const program = createEditProgram(store, client, queue, drafts);
  const assignments = createAssignments(store, { client, openRun: queue.openRun, drafts, program });
  return {
    ...program,
    ...assignments,
    ...createCheck(store, pool, queue, program.runProgram),
    checkView,
    /** @param {() => void} onOpened is called when the chosen assignment is in the editor */
    assignmentList: (onOpened) => assignmentList(assignments, onOpened),
    /**
     * @param {() => void} onOpened is called when the chosen draft is in the editor
     * @param {() => void} redraw
     */
    draftList: (onOpened, redraw) =>
      draftList(store, storage, (draft) => program.openProgramDraft(draft).then(onOpened), redraw),
    editedScenario,
    loadEditor: () => import('./editor/view.js'),
  };
}

/**
 * Starts the editor, checker and assignment services in a browser, with the programs that the user
 * has saved there.
 * @param {ProgramDependencies} parts
 * @param {Documents} documents
 * @param {HTMLElement} warning where drafts that could not be stored are offered as files
 */
export async function startPrograms(parts, documents, warning) {
  const storage = { documents, drafts: createDrafts(window, documents) };
  mountWarning(warning, storage);
  await convertOldDrafts(storage.drafts.all(), documents, parts.client);
  return createPrograms(parts, storage);
}
