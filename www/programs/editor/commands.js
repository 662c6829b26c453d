// The commands for the program editor. The editor normally shows the program of the displayed run.
// The user's edits are saved in the browser as a draft, and restored the next time that program is
// opened.

import { unpack } from '../../platform/packed-text.js';
import { scenarioBeforeCheck } from '../../store/counterexample.js';
import { parseFirstLine } from '../checker/fault-model.js';
import { currentStepScenario } from '../../store/history.js';
import { stepShowsPart } from '../../store/lesson-state.js';
import { LINK_LENGTH_MAX } from '../../store/address.js';
import { programError, programSource } from '../../store/state.js';
import { parseParams, withoutSizeDependentParams, withParams } from '../../trace/scenario.js';
import { EXAMPLES } from '../../store/examples.js';
import { DEFAULT_SCENARIO, programIn } from '../library.js';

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

/**
 * Whether a program is the introductory exercise, recognized by its first comment.
 * @param {string} program
 */
export const isIntroExercise = (program) =>
  program.includes(programIn(INTRO_EXERCISE_SCENARIO).split('\n')[1]);

/**
 * Returns the scenario with `py` as its program. If the program changed, the title of a built-in
 * example is removed. If the program's `# bivouac:` line names a different `problem` than before,
 * the scenario's own `problem` is removed, unless an assignment sets it.
 * @param {string} scenario
 * @param {string} py
 */
function withProgramText(scenario, py) {
  const { title, problem, assignment } = parseParams(scenario);
  const before = programIn(scenario);
  const losesTitle =
    py !== before && EXAMPLES.some(({ text }) => parseParams(text).title === title);
  const keepsProblem =
    assignment || parseFirstLine(py)?.problem === parseFirstLine(before)?.problem;
  return withParams(scenario, {
    py,
    title: losesTitle ? null : title,
    problem: keepsProblem ? problem : null,
  });
}

/**
 * The current scenario with the editor's text as its program, even if that text cannot run.
 * @param {State} state
 * @returns {string | null} null if the user has not changed the run's program
 */
export function editedScenario(state) {
  const { text } = state.program;
  if (!text || !programSource(state) || text === programSource(state)) return null;
  return withParams(withProgramText(state.scenario, text), { d: null });
}

/**
 * Applies `n` and `f` from the program's first line to the scenario, if the user has changed them
 * there.
 * @param {string} scenario
 * @param {string} text the program
 */
function withSizeFromFirstLine(scenario, text) {
  const [after, before] = [text, programIn(scenario)].map(
    (program) => parseFirstLine(program) ?? {},
  );
  const resizes = after.n && after.n !== before.n && after.n !== parseParams(scenario).n;
  const resizedScenario = resizes
    ? withParams(withoutSizeDependentParams(scenario), { n: after.n, schedule: null })
    : scenario;
  return after.f && (resizes || after.f !== before.f)
    ? withParams(resizedScenario, { f: after.f })
    : resizedScenario;
}

/**
 * Subscribes to the store so that the editor shows the program of the displayed run. When that
 * program changes, the user's saved edits of it (a draft) are restored, if there are any.
 * @param {Store} store
 * @param {Drafts} drafts
 */
function syncEditorWithRuns(store, drafts) {
  /** The scenario and the program of the most recent run that had a program. */
  let scenario = '';
  let program = '';
  /** @type {Opened | null} */
  let openedByEditor = null;

  /**
   * Replaces the editor's text with one of the user's saved programs. If `draft` is null, shows
   * `text`, which by default is the displayed run's program.
   * @param {Draft | null} draft
   */
  function show(draft, text = draft?.text ?? program, isFromLink = false) {
    drafts.select(draft, isFromLink);
    const change = { text, isRestored: draft !== null, error: null };
    store.dispatch({ type: 'editProgram', change });
  }

  function syncToDisplayedRun() {
    const state = store.state();
    if (scenarioBeforeCheck(state) === scenario || !programSource(state)) return;
    const wasTypedBeforeFirstRun = !program && state.program.text !== '';
    const keepsText =
      wasTypedBeforeFirstRun || programSource(state) === program || state.opened === openedByEditor;
    [scenario, program] = [scenarioBeforeCheck(state), programSource(state)];
    if (keepsText) return drafts.rebase(scenario);
    const draft = drafts.find(({ base }) => programIn(base) === programIn(scenario));
    return show(draft, draft?.text, state.opened?.from === 'link' && 'py' in parseParams(scenario));
  }

  /**
   * Shows the broken program of a link in the editor. The core drops such a program, but the link's
   * sender may be asking for help with it.
   * @param {State} state
   */
  async function showBrokenProgram({ opened, preview }) {
    const error = programError(preview);
    if (!error || opened?.from !== 'link') return;
    const { z } = parseParams(opened.text);
    const { py } = parseParams(z ? ((await unpack(z, LINK_LENGTH_MAX)) ?? '') : opened.text);
    if (!py || store.state().opened !== opened) return;
    show(null, py, true);
    store.dispatch({ type: 'editProgram', change: { error } });
    store.dispatch({ type: 'view', view: 'code' });
  }

  store.subscribe((state, before) => {
    syncToDisplayedRun();
    if (state.preview !== before.preview) showBrokenProgram(state);
  });

  return {
    show,
    scenario: () => scenario || DEFAULT_SCENARIO,
    /**
     * Opens a run without replacing the editor's text.
     * @param {() => Promise<boolean>} openRun
     */
    async open(openRun) {
      syncToDisplayedRun();
      const opening = openRun();
      openedByEditor = store.state().opened;
      return opening.finally(syncToDisplayedRun);
    },
  };
}

/**
 * Creates the commands that open, edit, check and run the program in the editor.
 * @param {Store} store
 * @param {Client} client
 * @param {EditQueue} queue
 * @param {Drafts} drafts
 */
export function createEditorCommands(store, client, { openRun, afterEdits }, drafts) {
  const editorSync = syncEditorWithRuns(store, drafts);
  /** @param {Partial<EditedProgram>} change */
  const update = (change) => store.dispatch({ type: 'editProgram', change });
  /**
   * @param {string} scenario
   * @returns {Promise<InputError | null>} the error in the scenario's program, if any
   */
  async function findProgramError(scenario) {
    // Ignore a broken worker here: opening the run will report the failure.
    const preview = await client.parse(scenario, true).catch(() => null);
    return programError(preview) ?? null;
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
    editorSync.show(draft);
    await editorSync.open(() => openRun(draft.base, { from }));
    showEditor();
  }

  /**
   * Puts a program into the editor, as a new entry among the user's saved programs, and runs it
   * unless it has an error.
   * @param {string} text
   * @param {string} [scenario]
   * @param {Opened['from']} [from]
   */
  async function openProgramText(text, scenario = editorSync.scenario(), from = 'example') {
    const withProgram = withProgramText(scenario, text);
    const error = await findProgramError(withProgram);
    editorSync.show(null, text);
    update({ error });
    await editorSync.open(() => openRun(withProgram, { from }));
  }

  return {
    openProgramDraft,
    openProgramText,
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
     * recently saved program, or else with the introductory exercise.
     */
    async openEditorWithDefaultProgram() {
      const state = store.state();
      const draft = drafts.findOwn();
      if (state.lesson && programSource(state) && stepShowsPart(state, 'program')) {
        store.dispatch({ type: 'lesson', change: null });
      } else await (draft ? openProgramDraft(draft) : openRun(INTRO_EXERCISE_SCENARIO));
      showEditor();
    },
    showEditor,
    /**
     * Makes the editor show the displayed run's own program instead of the user's saved edits. The
     * edits remain stored.
     */
    closeProgramDraft: () => editorSync.show(null),
    /** @param {string} text what the editor holds now */
    typeProgram(text) {
      const before = store.state().program;
      if (text === before.text) return;
      drafts.save(text, editorSync.scenario());
      update({
        text,
        isRestored: before.isRestored && before.text !== programSource(store.state()),
      });
    },
    /**
     * Checks the editor's text for errors without running it.
     * @returns {Promise<InputError | null>}
     */
    async lintProgram() {
      const state = store.state();
      const { text } = state.program;
      const needsNoCheck = text === '' || text === programSource(state);
      const error = needsNoCheck
        ? null
        : await findProgramError(withProgramText(editorSync.scenario(), text));
      if (store.state().program.text === text) update({ error });
      return error;
    },
    /**
     * Runs the editor's text. If the `n` and `f` in its `# bivouac:` line would make the scenario
     * invalid, the current numbers are kept.
     */
    runProgram() {
      const { text } = store.state().program;
      return afterEdits(async (open) => {
        const state = store.state();
        const base = scenarioBeforeCheck(state, currentStepScenario(state));
        const resizedScenario = withProgramText(withSizeFromFirstLine(base, text), text);
        const isSizeValid = (await client.parse(resizedScenario, true).catch(() => null))?.ok;
        const withProgram = isSizeValid ? resizedScenario : withProgramText(base, text);
        const error = isSizeValid ? null : await findProgramError(withProgram);
        update({ error, isRestored: false });
        if (!error) await editorSync.open(() => open(withProgram, { from: 'settings' }));
      });
    },
  };
}
