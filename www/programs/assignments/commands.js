// Commands that open a programming assignment, either with its starting code or with the code that
// the user saved earlier (a draft).

import ASSIGNMENT_TITLES from '../../pkg/assignments.json' with { type: 'json' };
import { errorText } from '../../i18n/core-texts.js';
import { t } from '../../i18n/index.js';
import {
  currentAssignmentAddress,
  encodeAssignmentAddress,
  decodeAssignmentAddress,
  withAssignment,
} from './address.js';
import { INITIAL_STATE, NO_CHECK, noticeAction } from '../../store/state.js';
import { INTRO_EXERCISE_SCENARIO } from '../editor/commands.js';

/** @import { Drafts } from '../drafts/storage.js' */
/** @import { Client } from '../../worker/client.js' */
/** @import { OpenAssignment, Opened } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { createEditorCommands } from '../editor/commands.js' */
/** @import { OpenRun } from '../../store/commands/open-run.js' */

/** @param {OpenAssignment} assignment */
const startingCode = (assignment) => ({
  text: assignment.content.start,
  base: withAssignment(assignment.content.cases[0].scenario, assignment),
});

/**
 * Creates the commands that open and restart assignments.
 * @param {Store} store
 * @param {{ client: Client, openRun: OpenRun, drafts: Drafts }} parts
 * @param {ReturnType<typeof createEditorCommands>} editorCommands
 */
export function createAssignmentCommands(
  store,
  { client, openRun, drafts },
  { openProgramDraft, showEditor },
) {
  /**
   * @param {string} address
   * @returns {Promise<OpenAssignment>}
   * @throws {Error} with a message for the user
   */
  async function read(address) {
    const names = Object.keys(ASSIGNMENT_TITLES);
    const source = await decodeAssignmentAddress(address, names);
    if (!source) throw new Error(t('assignment-damaged', { names: names.join(', ') }));
    const answer = await client.request({ assignment: { source } });
    if ('Ok' in answer) return { address, content: answer.Ok };
    const { line, error } = answer.Err;
    throw new Error(t('assignment-wrong', { line: String(line), error: errorText(error) }));
  }

  /** @param {OpenAssignment} assignment */
  function select(assignment) {
    const isNew = assignment.address !== store.state().program.assignment?.address;
    store.dispatch({ type: 'editProgram', change: { assignment } });
    if (isNew) store.dispatch({ type: 'check', change: NO_CHECK });
  }

  /** @param {Error} error */
  const report = ({ message }) => store.dispatch(noticeAction('E_ASSIGNMENT', message));

  // When a newly opened scenario names an assignment that is not loaded yet, load it. This happens
  // after a reload, and when the user opens a link or a saved program.
  store.subscribe((state, before) => {
    const address = state.preview !== before.preview && currentAssignmentAddress(state);
    if (!address || address === state.program.assignment?.address) return;
    read(address).then((assignment) => {
      if (address !== currentAssignmentAddress(store.state())) return;
      select(assignment);
      if (store.state().view === INITIAL_STATE.view) showEditor();
    }, report);
  });

  /**
   * @param {string} address
   * @param {Opened['from']} [from]
   */
  async function openAssignment(address, from = 'example', isFromFile = false) {
    const assignment = await read(address).catch(async (error) => {
      if (!store.state().scenario) await openRun(INTRO_EXERCISE_SCENARIO, { from });
      report(error);
    });
    if (!assignment) return;
    select({ ...assignment, isFromFile });
    await openProgramDraft(drafts.findOwn(address) ?? startingCode(assignment), from);
  }

  return {
    openAssignment,
    /**
     * Opens the assignment's starting code in the editor. The user's earlier attempt stays in the
     * list of saved programs.
     * @param {OpenAssignment} assignment
     */
    restartAssignment: (assignment) => openProgramDraft(startingCode(assignment)),
    /** @param {string} text */
    openAssignmentFile: (text) => openAssignment(encodeAssignmentAddress(text), 'example', true),
  };
}
