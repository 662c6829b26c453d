// Keeps the editor's text, the user's saved programs (drafts) and the displayed run in step. The
// editor normally shows the program of the displayed run. An edit is only a draft until the user
// runs it: Share, the checker, "Many runs" and the URL read the scenario, never the editor.

import { scenarioBeforeCheck } from '../../store/counterexample.js';
import { SOURCES } from '../../store/scenario-sources.js';
import { programSource } from '../../store/state.js';
import { parseParams } from '../../scenario/text.js';
import { firstLineChanges, programBody, withFirstLine } from '../first-line.js';
import { LIBRARY, programIn } from '../library.js';
import { checkedScenario, isFromChecker } from '../settings.js';

/** @import { EditedProgram, Opened, State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Draft, Drafts } from '../drafts/storage.js' */

/**
 * Whether two scenarios run the same program for the same assignment, or for none.
 * @param {string} one
 * @param {string} other
 */
export const isSameWork = (one, other) =>
  programIn(one) === programIn(other) &&
  parseParams(one).assignment === parseParams(other).assignment;

/**
 * Whether two programs differ only in their `# bivouac:` line.
 * @param {string} one
 * @param {string} other
 */
const isLineEdit = (one, other) => one !== other && programBody(one) === programBody(other);

/**
 * Subscribes to the store so that the editor shows the program of the displayed run. When that
 * program is opened again, the user's draft of it is restored, except for a program of the library.
 * @param {Store} store
 * @param {Drafts} drafts
 */
export function syncEditorWithRuns(store, drafts) {
  /**
   * The most recent scenario that had a program, and that program. It is never a counterexample.
   */
  let scenario = '';
  let program = '';
  let isFromLink = false;
  /** @type {State['preview']} */
  let preview = null;
  /** @type {{ opened: Opened | null, draft?: Draft } | null} the run that the editor is opening */
  let request = null;

  /**
   * Replaces the editor's text with a draft, or else with the displayed run's program.
   * @param {Draft} [draft]
   */
  function show(draft = { text: program, base: scenario, isFromLink }) {
    drafts.select(draft);
    const change = { text: draft.text, isReplacement: draft.isReplacement, error: undefined };
    store.dispatch({ type: 'editProgram', change });
  }

  /**
   * Changes what the editor holds, and saves it as the newest draft.
   * @param {Partial<EditedProgram>} [change]
   */
  function save(change = {}) {
    store.dispatch({ type: 'editProgram', change });
    const { text, isReplacement } = store.state().program;
    drafts.save(text, scenario, isReplacement);
  }

  /**
   * Finds the user's own settings for a counterexample that was not just found, as after a reload.
   * Otherwise its schedule and time limit would pass into the draft and into the next run.
   * @param {State} state
   */
  function recallCheckedScenario(state) {
    const bases = drafts.all().map(({ base }) => base);
    const base = checkedScenario(state.scenario, [scenario, ...bases]);
    store.dispatch({ type: 'check', change: { opened: { scenario: state.scenario, base } } });
  }

  function sync() {
    const state = store.state();
    const isCurrent = state.preview === preview && scenarioBeforeCheck(state) === scenario;
    if (isCurrent || !state.opened || !programSource(state)) return;
    if (isFromChecker(scenarioBeforeCheck(state))) recallCheckedScenario(state);
    const oldScenario = scenario;
    const oldProgram = program;
    [scenario, program] = [scenarioBeforeCheck(store.state()), programSource(state)];
    ({ preview } = state);
    const { isEdit } = SOURCES[state.opened.from];
    const isLibrary = LIBRARY.some((algorithm) => algorithm.program === program);
    // A reload looks like opening a link, so check that the program is not one of the user's drafts.
    if (!isEdit)
      isFromLink =
        state.opened.from === 'link' &&
        'py' in parseParams(scenario) &&
        !drafts.find(
          (draft) => !draft.isFromLink && !draft.isReplacement && isSameWork(draft.base, scenario),
        );
    if (state.phase === 'invalid') store.dispatch({ type: 'view', view: 'code' });

    if (state.opened === request?.opened) {
      if (request.draft) show(request.draft);
      request = null;
      if (drafts.current() || store.state().program.isReplacement) save({ isReplacement: false });
    } else if (oldProgram && isSameWork(scenario, oldScenario) && (isEdit || !isLibrary)) {
      if (drafts.current()) save();
    } else if (isEdit && drafts.isEditing() && isLineEdit(oldProgram, program)) {
      // A control, or undoing it, has edited the first line of the run's program.
      save({ text: withFirstLine(state.program.text, firstLineChanges(oldProgram, program)) });
    } else show(isLibrary ? undefined : drafts.find(({ base }) => isSameWork(base, scenario)));
  }

  store.subscribe(sync);

  return {
    show,
    save,
    /** Catches up at once, because the store notifies its listeners only in the next frame. */
    sync,
    /** Finds a draft that changes the displayed run's program. */
    findEdit: () => drafts.find(({ text, base }) => text !== program && isSameWork(base, scenario)),
    /**
     * Opens the run of a draft, or else of the editor's text.
     * @param {() => Promise<boolean>} openRun
     * @param {Draft} [draft] replaces the editor's text once its scenario is displayed
     */
    open(openRun, draft) {
      sync();
      const opening = openRun();
      request = { opened: store.state().opened, draft };
      return opening.finally(sync);
    },
  };
}
