// The commands that open, edit and run the program in the editor.

import { scenarioBeforeCheck } from '../../store/counterexample.js';
import { currentStepScenario } from '../../store/history.js';
import { isScenarioError, programSource } from '../../store/state.js';
import { parseParams, withParams } from '../../trace/scenario.js';
import { withSettingsLineFirst } from '../../ui/open-file.js';
import { t } from '../../i18n/index.js';
import { parseFirstLine, withFirstLine } from '../first-line.js';
import { programIn } from '../library.js';
import {
  editorScenario,
  faultModel,
  programWithSettings,
  scenarioOfFile,
  withChangeInFirstLine,
  withEditedProgram,
} from '../settings.js';
import { IDLE_SCENARIO, syncEditorWithRuns } from './sync.js';

/** @import { InputError } from '../../pkg/types.js' */
/** @import { EditedProgram, Opened, State } from '../../store/state.js' */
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
 * Returns the scenario that "Run" would open, if the user has changed the run's program.
 * @param {State} state
 * @returns {string | null}
 */
export function editedScenario(state) {
  const { text } = state.program;
  if (!text || !programSource(state) || text === programSource(state)) return null;
  return editorScenario(state);
}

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
   * The draft and the scenario of each text that was replaced as a whole, for Undo in the editor.
   * @type {Map<string, { draft: Draft | null, scenario: string }>}
   */
  const replacedTexts = new Map();
  /** @param {Partial<EditedProgram>} change */
  const update = (change) => store.dispatch({ type: 'editProgram', change });

  /**
   * @param {string} scenario
   * @returns {Promise<InputError | null>} the error in the scenario's program or in a setting of
   *   its first line, if any
   */
  async function findProgramError(scenario) {
    // Ignore a broken worker here: opening the run will report the failure.
    const preview = await client.parse(scenario, true).catch(() => null);
    const line = parseFirstLine(programIn(scenario));
    const errors = preview?.errors.filter(isScenarioError) ?? [];
    return errors.find(({ key }) => key === 'py') ?? errors.find(({ key }) => key in line) ?? null;
  }

  function showEditor() {
    // The user may have opened another run in the meantime.
    if (programSource(store.state())) store.dispatch({ type: 'view', view: 'code' });
  }

  /**
   * @param {Draft} draft
   * @param {Opened['from']} [from]
   */
  async function openProgramDraft(draft, from = 'example') {
    editorSync.sync();
    editorSync.show(draft);
    await editorSync.open(() => openRun(draft.base, { from }));
    showEditor();
  }

  /**
   * Puts a program into the editor, and runs it in a given scenario unless it has an error. It
   * becomes a draft once the user edits it.
   * @param {string} text
   * @param {string} scenario
   * @param {Opened['from']} [from]
   */
  async function openProgramText(text, scenario, from = 'example') {
    const withProgram = withParams(scenario, { py: text });
    const error = await findProgramError(withProgram);
    editorSync.sync();
    editorSync.show(null, text);
    update({ error });
    await editorSync.open(() => openRun(withProgram, { from }));
  }

  /**
   * Starts a new draft with a program, and runs it as `bivouac run FILE` would.
   * @param {string} text
   */
  async function openNewProgram(text) {
    const scenario = scenarioOfFile(text);
    const error = await findProgramError(scenario);
    const base = error ? IDLE_SCENARIO : scenario;
    editorSync.sync();
    editorSync.show(null, text);
    drafts.save(text, base);
    update({ error });
    await editorSync.open(() => openRun(base));
    showEditor();
  }

  /** @param {string} text what the editor holds now */
  function typeProgram(text) {
    const before = store.state().program;
    if (text === before.text) return;
    drafts.save(text, editorSync.scenario());
    update({ text, isRestored: before.isRestored && before.text !== programSource(store.state()) });
  }

  /**
   * Handles an edit that leaves nothing of the editor's text, such as pasting over all of it. The
   * old text stays in its draft, and the new text gets its own. It inherits no settings, except in
   * an assignment.
   * @param {string} newText
   * @param {boolean} [isUndo] true if the edit brings back an earlier text, which then gets its
   *   draft and settings back
   */
  async function replaceProgram(newText, isUndo = false) {
    editorSync.sync();
    const oldText = store.state().program.text;
    if (newText === oldText) return;
    const oldScenario = editorSync.scenario();
    const earlier = isUndo ? replacedTexts.get(newText) : undefined;
    replacedTexts.set(oldText, { draft: drafts.current(), scenario: oldScenario });
    const text = earlier ? newText : withSettingsLineFirst(newText);
    editorSync.show(earlier?.draft ?? null, text);
    const isAssignment = 'assignment' in parseParams(oldScenario);
    if (!earlier) drafts.save(text, isAssignment ? oldScenario : IDLE_SCENARIO);
    if (isAssignment) return;
    await afterEdits(async (open) => {
      const { opened } = store.state();
      const fresh = scenarioOfFile(text);
      const canRun = text.trim() && !(await findProgramError(fresh));
      const scenario = earlier?.scenario ?? (canRun ? fresh : IDLE_SCENARIO);
      if (store.state().opened === opened)
        await editorSync.open(() => open(scenario, { from: 'settings' }));
    });
  }

  /** Runs the editor's text, unless it has an error. */
  async function runProgram() {
    // A control may be about to edit the first line.
    const { isOpening, opened } = store.state();
    if (isOpening && opened?.from === 'controls') await afterRun(() => {});
    editorSync.sync();
    const { text } = store.state().program;
    await afterEdits(async (open) => {
      const state = store.state();
      const base = scenarioBeforeCheck(state, currentStepScenario(state));
      const scenario = withEditedProgram(base, text);
      const error = await findProgramError(scenario);
      update({ error, isRestored: false });
      if (!error) await editorSync.open(() => open(scenario, { from: 'settings' }));
    });
  }

  /**
   * Whether "Run" would show another run, because of an edit or because this is a counterexample.
   */
  const hasOtherRun = () => {
    const state = store.state();
    return (
      state.rules.canEditFreely &&
      !!programSource(state) &&
      editorScenario(state) !== state.scenario
    );
  };

  // When the user switches to "Many runs", it must chart the editor's text with the user's
  // settings.
  store.subscribe((state, before) => {
    const isSwitch = state.view !== before.view && state.opened === before.opened;
    if (isSwitch && state.view === 'many-runs' && !state.isOpening && hasOtherRun()) runProgram();
  });

  return {
    openProgramDraft,
    openProgramText,
    openNewProgram,
    startNewProgram: () => openNewProgram(newProgramText()),
    /**
     * Opens a scenario with the user's most recently saved program in place of the scenario's own,
     * if there is such a program, and shows the editor.
     * @param {string} scenario
     * @param {Opened['from']} from
     */
    async openWithDraft(scenario, from) {
      const draft = drafts.findOwn();
      await (draft ? openProgramText(draft.text, scenario, from) : openRun(scenario, { from }));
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
    /**
     * Makes the editor show the displayed run's own program instead of the user's saved edits. The
     * edits remain stored.
     */
    closeProgramDraft: () => editorSync.show(null),
    typeProgram,
    replaceProgram,
    runProgram,
    hasOtherRun,
    /**
     * Checks the editor's text for errors without running it.
     * @returns {Promise<InputError | null>}
     */
    async lintProgram() {
      const { text } = store.state().program;
      const scenario = editedScenario(store.state());
      const error = scenario ? await findProgramError(scenario) : null;
      if (store.state().program.text === text) update({ error });
      return error;
    },
    /**
     * Writes a choice from the menus above the editor into the first line, and runs the program.
     * Choosing `f` also resets the number of faulty nodes, and `f` always stays below `n`.
     * @param {Record<string, string>} changes
     */
    changeFaultModel(changes) {
      const scenario = withParams(editorScenario(store.state()), {
        py: store.state().program.text,
      });
      const { n, f, t: faulty } = { ...faultModel(scenario), ...changes };
      const resetsFaulty = 'f' in changes || Number(faulty) >= Number(n);
      typeProgram(
        withFirstLine(programWithSettings(scenario), {
          ...changes,
          ...(Number(f) >= Number(n) && { f: String(Number(n) - 1) }),
          ...(resetsFaulty && { t: undefined, t_max: undefined }),
        }),
      );
      return runProgram();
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
