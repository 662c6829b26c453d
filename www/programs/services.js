// Everything that the page does with Python programs apart from showing their runs: the editor, the
// checker, assignments and the user's saved programs. The rest of the page gets these services from
// `commands.programs()`, which loads this module on first use.

import { createAssignmentCommands } from './assignments/commands.js';
import { createCheckerCommands } from './checker/commands.js';
import * as checkView from './checker/view.js';
import { createDrafts } from './drafts/storage.js';
import { draftList, mountUnsavedWarning } from './drafts/view.js';
import { createEditorCommands } from './editor/commands.js';

/** @import { ProgramDependencies } from '../store/commands/index.js' */
/** @import { Documents } from '../platform/documents.js' */
/** @import { DraftServices } from './drafts/view.js' */

/**
 * Creates the services for Python programs: the editor's commands, assignments, the checker and
 * drafts.
 * @param {ProgramDependencies} parts
 * @param {DraftServices} storage
 */
export function createProgramServices({ store, client, pool, queue }, storage) {
  const { drafts } = storage;
  const editorCommands = createEditorCommands(store, client, queue, drafts);
  const { openProgramDraft, startNewProgram, runProgram } = editorCommands;
  return {
    ...editorCommands,
    ...createAssignmentCommands(store, { client, openRun: queue.openRun, drafts }, editorCommands),
    ...createCheckerCommands(store, pool, queue, runProgram),
    checkView,
    /**
     * @param {() => void} onOpened is called when the chosen draft is in the editor
     * @param {() => void} redraw
     */
    draftList: (onOpened, redraw) =>
      draftList(
        store,
        storage,
        (draft) => (draft ? openProgramDraft(draft) : startNewProgram()).then(onOpened),
        redraw,
      ),
    loadEditor: () => import('./editor/view.js'),
  };
}

/**
 * Starts the editor, checker and assignment services, using the browser's storage for drafts.
 * @param {ProgramDependencies} parts
 * @param {Documents} documents
 * @param {HTMLElement} warningContainer where to show the warning if a draft cannot be stored
 */
export function startProgramServices(parts, documents, warningContainer) {
  const storage = { documents, drafts: createDrafts(window, documents) };
  mountUnsavedWarning(warningContainer, storage);
  return createProgramServices(parts, storage);
}
