// The text in the editor for programs. It follows the program of the run on the page. What the
// reader types is saved as a draft, which comes back whenever that program is on the page.

import { firstLineOf } from '../fault-model.js';
import { stepShows } from '../lesson-state.js';
import { programOf } from '../state.js';
import { paramsOf, withParams } from '../../trace/scenario.js';
import { CARDS, programIn, PROGRAM } from '../library.js';

/** @import { InputError } from '../../pkg/types.js' */
/** @import { Opened, EditedProgram } from '../state.js' */
/** @import { Store } from '../store.js' */
/** @import { Client } from '../../worker/client.js' */
/** @import { Draft, DraftEditor } from '../../platform/documents.js' */
/** @import { OpenRun } from './open-run.js' */

/** The program that a visitor begins with: the first one, among four peers. */
const FIRST = withParams(PROGRAM, { n: 4, faulty: [0] });

/** The title of a card of the library does not fit another program. A new problem in the first line
 * replaces that of the scenario, unless an assignment sets it.
 * @param {string} scenario @param {string} py */
function withProgramText(scenario, py) {
  const { title, problem, assignment } = paramsOf(scenario);
  const before = programIn(scenario);
  const losesTitle = py !== before && CARDS.some((card) => paramsOf(card.scenario).title === title);
  const keepsProblem = assignment || firstLineOf(py)?.problem === firstLineOf(before)?.problem;
  return withParams(scenario, {
    py,
    title: losesTitle ? null : title,
    problem: keepsProblem ? problem : null,
  });
}

/** @param {Store} store @param {DraftEditor} drafts @param {OpenRun} openRun */
function followRuns(store, drafts, openRun) {
  /** The last run with a program. */
  let [scenario, program] = ['', ''];
  /** The same, without the runs of lessons that do not show their program. */
  let lastShown = '';
  /** @type {Opened | null} */
  let openedByEditor = null;

  /** Puts another document into the editor. @param {Draft | null} draft @param {string} [text] */
  function show(draft, text = draft?.text ?? program) {
    drafts.select(draft);
    const change = { text, isRestored: draft !== null, error: null };
    store.dispatch({ type: 'editProgram', change });
  }

  function follow() {
    const state = store.state();
    if (state.scenario === scenario || !programOf(state)) return;
    const isTypedEarly = !program && state.program.text !== '';
    const keepsText =
      isTypedEarly || programOf(state) === program || state.opened === openedByEditor;
    [scenario, program] = [state.scenario, programOf(state)];
    if (stepShows(state, 'program')) lastShown = scenario;
    if (keepsText) drafts.rebase(scenario);
    else show(drafts.find(({ base }) => programIn(base) === programIn(scenario)));
  }
  store.subscribe(follow);

  return {
    show,
    scenario: () => scenario || FIRST,
    lastShown: () => lastShown,
    /** Opens a run, and leaves the text as it is. @param {string} text
     * @param {Opened['from']} from */
    async open(text, from, play = false) {
      follow();
      const isNewest = openRun(text, { from, play });
      openedByEditor = store.state().opened;
      return isNewest.finally(follow);
    },
  };
}

/** @param {Store} store @param {Client} client @param {OpenRun} openRun
 * @param {DraftEditor} drafts */
export function createEditProgram(store, client, openRun, drafts) {
  const runs = followRuns(store, drafts, openRun);
  /** @param {Partial<EditedProgram>} change */
  const update = (change) => store.dispatch({ type: 'editProgram', change });
  /** @param {string} scenario @returns {Promise<InputError | null>} of its program */
  async function errorIn(scenario) {
    // If the worker is broken, the run says so.
    const preview = await client.parse(scenario, true).catch(() => null);
    return preview?.errors.find(({ key }) => key === 'py') ?? null;
  }

  function showEditor() {
    // The reader may have opened another run in the meantime.
    if (programOf(store.state())) store.dispatch({ type: 'view', view: 'editor' });
  }

  /** @param {Draft} draft @param {Opened['from']} [from] */
  async function openProgramDraft(draft, from = 'gallery') {
    runs.show(draft);
    await runs.open(draft.base, from);
    showEditor();
  }

  /** Opens a program as a new document, and runs it unless it has an error.
   * @param {string} text @param {string} [scenario] @param {Opened['from']} [from] */
  async function openProgramText(text, scenario = runs.scenario(), from = 'gallery') {
    const withProgram = withProgramText(scenario, text);
    const error = await errorIn(withProgram);
    runs.show(null, text);
    update({ error });
    await runs.open(error ? scenario : withProgram, from);
  }

  return {
    openProgramDraft,
    openProgramText,
    /** Opens a scenario with the reader's latest draft, if any.
     * @param {string} scenario @param {Opened['from']} from */
    async openWithDraft(scenario, from) {
      const draft = drafts.find(() => true);
      await (draft ? openProgramText(draft.text, scenario, from) : openRun(scenario, { from }));
      showEditor();
    },
    /** Shows the program of the run on the page, else the last one, or one to begin with. A program
     * that a lesson does not show does not count. */
    async openProgram() {
      if (programOf(store.state()) && stepShows(store.state(), 'program')) {
        store.dispatch({ type: 'lesson', change: null });
        return showEditor();
      }
      const draft = runs.lastShown() ? null : drafts.find(() => true);
      if (draft) return openProgramDraft(draft);
      await openRun(runs.lastShown() || FIRST);
      return showEditor();
    },
    showEditor,
    /** Shows the program of the run in place of the draft, which stays stored. */
    closeProgramDraft: () => runs.show(null),
    /** @param {string} text what the editor holds now */
    typeProgram(text) {
      const before = store.state().program;
      if (text === before.text) return;
      drafts.save(text, runs.scenario());
      update({ text, isRestored: before.isRestored && before.text !== programOf(store.state()) });
    },
    /** Finds out why the text of the editor cannot run, without running it.
     * @returns {Promise<InputError | null>} */
    async lintProgram() {
      const state = store.state();
      const { text } = state.program;
      const isKnown = text === '' || text === programOf(state);
      const error = isKnown ? null : await errorIn(withProgramText(runs.scenario(), text));
      if (store.state().program.text === text) update({ error });
      return error;
    },
    /** Runs a scenario with the text of the editor. */
    async runProgram(scenario = store.state().scenario, { play = false } = {}) {
      const withProgram = withProgramText(scenario, store.state().program.text);
      const error = await errorIn(withProgram);
      update({ error, isRestored: false });
      if (!error) await runs.open(withProgram, 'settings', play);
    },
  };
}
