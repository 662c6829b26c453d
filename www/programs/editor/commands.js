// The commands that open, edit and run the program in the editor.

import { scenarioBeforeCheck } from '../../store/counterexample.js';
import { currentStepScenario } from '../../store/history.js';
import { hasUnrunEdit, isScenarioError, programError, programSource } from '../../store/state.js';
import { parseParams, withParams } from '../../scenario/text.js';
import { withSettingsLineFirst } from '../../ui/open-file.js';
import { t } from '../../i18n/index.js';
import { parseFirstLine, withFirstLine } from '../first-line.js';
import { programIn } from '../library.js';
import {
  editorScenario,
  faultModel,
  overridesIn,
  programWithSettings,
  scenarioOfDraft,
  withChangeInFirstLine,
  withoutOverrides,
} from '../settings.js';
import { isSameWork, syncEditorWithRuns } from './sync.js';

/** @import { InputError } from '../../pkg/types.js' */
/** @import { Opened } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Client } from '../../worker/client.js' */
/** @import { Draft, Drafts } from '../drafts/storage.js' */
/** @import { EditQueue } from '../../store/commands/edit-queue.js' */

/**
 * The scenario of the introductory exercise, which the editor opens for a user who has no saved
 * program yet.
 */
export const INTRO_EXERCISE_SCENARIO = 'v=2&alg=missing-line&n=4&faulty=0&strategy=equivocate';

/** The text with which "New program" starts. Its comment is the title in the list of drafts. */
const newProgramText = () => `# bivouac: n=3 f=1 faults=crash timing=sync problem=consensus
# ${t('drafts-new.comment')}

def start(me):
    me.broadcast(me.input)

def receive(me, message):
    pass
`;

/**
 * Whether a program is the introductory exercise, recognized by its first comment.
 * @param {string} program
 */
export const isIntroExercise = (program) =>
  program.includes(programIn(INTRO_EXERCISE_SCENARIO).split('\n')[1]);

/**
 * Creates the commands that open, edit, check and run the program in the editor.
 * @param {Store} store
 * @param {Client} client
 * @param {EditQueue} queue
 * @param {Drafts} drafts
 */
export function createEditorCommands(store, client, { openRun, afterEdits, afterRun }, drafts) {
  const editorSync = syncEditorWithRuns(store, drafts);
  /**
   * The draft of each text that was replaced as a whole, for Undo and Redo in the editor.
   * @type {Map<string, Draft>}
   */
  const replacedTexts = new Map();

  /**
   * Checks the editor's text for errors without running it.
   * @returns {Promise<InputError | undefined>} the error in the program or in a setting of its
   *   first line, if any
   */
  async function lintProgram() {
    const { text } = store.state().program;
    // Ignore a broken worker here: opening the run will report the failure.
    const preview = await client.parse(editorScenario(store.state()), true).catch(() => null);
    const error =
      programError(preview) ??
      preview?.errors.filter(isScenarioError).find(({ key }) => key in parseFirstLine(text));
    if (store.state().program.text === text)
      store.dispatch({ type: 'editProgram', change: { error } });
    return error;
  }

  function showEditor() {
    // The user may have opened another run in the meantime.
    if (programSource(store.state())) store.dispatch({ type: 'view', view: 'code' });
  }

  /**
   * Runs a draft, and shows it in the editor.
   * @param {Draft} draft
   * @param {Opened['from']} [from]
   */
  async function openProgramDraft(draft, from = 'example') {
    await editorSync.open(() => openRun(scenarioOfDraft(draft), { from }), draft);
    showEditor();
  }

  /** @param {string} text what the editor holds now */
  function typeProgram(text) {
    if (text !== store.state().program.text) editorSync.save({ text });
  }

  /**
   * Handles an edit that leaves nothing of the editor's text, such as pasting over all of it. The
   * old text stays in its draft, and the new text gets its own.
   * @param {string} text
   * @param {'undo' | 'redo'} [direction] set if the edit brings back an earlier text, which then
   *   gets its draft and settings back. Undo removes a replacement that was never run
   */
  async function replaceProgram(text, direction) {
    editorSync.sync();
    const { text: oldText, isReplacement } = store.state().program;
    if (text === oldText) return;
    const base = scenarioBeforeCheck(store.state());
    const earlier = direction && replacedTexts.get(text);
    replacedTexts.set(oldText, { ...drafts.current(), text: oldText, base, isReplacement });
    if (earlier) {
      if (direction === 'undo' && isReplacement) drafts.removeCurrent();
      editorSync.show(earlier);
      // If another program has run since, the stage no longer has this text's settings.
      if (!earlier.isReplacement && !isSameWork(earlier.base, base))
        await openProgramDraft(earlier);
      else if (earlier.id) editorSync.save();
    } else {
      drafts.select(null);
      const isOther = text !== programSource(store.state());
      editorSync.save({ text: withSettingsLineFirst(text), isReplacement: isOther });
    }
  }

  /**
   * Runs the editor's text, unless it is empty or a setting in its first line is wrong. If the
   * program itself has an error, the page shows that error instead of a run.
   * @returns {Promise<boolean>} whether the page now shows that program
   */
  async function runProgram() {
    // A control may be about to edit the first line.
    const { isOpening, opened } = store.state();
    if (isOpening && opened?.from === 'controls') await afterRun(() => {});
    editorSync.sync();
    const { program } = store.state();
    let isShown = false;
    await afterEdits(async (open) => {
      const error = await lintProgram();
      if (!program.text.trim() || (error && error.key !== 'py')) return;
      const base = scenarioBeforeCheck(store.state(), currentStepScenario(store.state()));
      const scenario = scenarioOfDraft({ ...program, base });
      isShown = await editorSync.open(() => open(scenario, { from: 'settings' }));
    });
    return isShown;
  }

  const removeOverrides = () =>
    afterEdits((open) =>
      open(withoutOverrides(scenarioBeforeCheck(store.state())), { from: 'settings' }),
    );

  return {
    openProgramDraft,
    /**
     * Starts a new draft with a file's program. If an assignment is open, the program runs in it.
     * @param {string} text
     */
    openProgramFile: (text) =>
      openProgramDraft({ text, base: scenarioBeforeCheck(store.state()), isReplacement: true }),
    startNewProgram: () =>
      openProgramDraft({ text: newProgramText(), base: '', isReplacement: true }),
    /**
     * Opens a scenario with the user's most recently saved program in place of the scenario's own,
     * if there is such a program, and shows the editor.
     * @param {string} scenario
     * @param {Opened['from']} from
     */
    async openWithDraft(scenario, from) {
      const text = drafts.findOwn()?.text;
      await (text
        ? openProgramDraft({ text, base: withParams(scenario, { py: text }) }, from)
        : openRun(scenario, { from }));
      showEditor();
    },
    /**
     * Opens the editor with the program that the current lesson shows, or else with the user's most
     * recently saved program that is not for an assignment, or else with the introductory exercise.
     */
    async openEditorWithDefaultProgram() {
      const state = store.state();
      const draft = drafts.findOwn();
      if (programSource(state) && state.rules.parts.includes('program')) {
        store.dispatch({ type: 'freePlay' });
      } else await (draft ? openProgramDraft(draft) : openRun(INTRO_EXERCISE_SCENARIO));
      showEditor();
    },
    showEditor,
    showInEditor: editorSync.show,
    findEdit: editorSync.findEdit,
    typeProgram,
    replaceProgram,
    runProgram,
    lintProgram,
    /**
     * Lists the overrides that the user may not expect. The controls are meant to override the first
     * line of a program that is not the user's own.
     */
    unexpectedOverrides() {
      const scenario = scenarioBeforeCheck(store.state());
      return drafts.isEditing() || parseParams(scenario).constants ? overridesIn(scenario) : [];
    },
    removeOverrides,
    /**
     * Writes a choice from the menus above the editor into the first line, and runs the program.
     * Choosing `f` also resets the number of faulty nodes, and `f` always stays below `n`.
     * @param {Record<string, string>} changes
     */
    changeFaultModel(changes) {
      const scenario = editorScenario(store.state());
      const { n, f, t: faulty } = { ...faultModel(scenario), ...changes };
      const resetsFaulty = 'f' in changes || Number(faulty) >= Number(n);
      typeProgram(
        withFirstLine(programWithSettings(scenario), {
          ...changes,
          ...(Number(f) >= Number(n) && { f: String(Number(n) - 1) }),
          ...(resetsFaulty && { t: undefined, t_max: undefined }),
        }),
      );
      // The choice may lead back to the first line that the controls have overridden.
      return hasUnrunEdit(store.state()) ? runProgram() : removeOverrides();
    },
    /**
     * Returns the scenario to open after the user has changed settings. If its program is the
     * user's own, the change is also written into the first line.
     * @param {string} before
     * @param {string} after
     */
    withSettingsInProgram: (before, after) =>
      drafts.isEditing() ? withChangeInFirstLine(before, after) : after,
  };
}
