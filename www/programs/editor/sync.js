// Keeps the editor's text, the user's saved programs (drafts) and the displayed run in step. The
// editor normally shows the program of the displayed run. The user's edits are saved as a draft,
// and restored the next time that program is opened.

import { unpack } from '../../platform/packed-text.js';
import { LINK_LENGTH_MAX } from '../../store/address.js';
import { scenarioBeforeCheck } from '../../store/counterexample.js';
import { SOURCES } from '../../store/scenario-sources.js';
import { programError, programSource } from '../../store/state.js';
import { parseParams } from '../../trace/scenario.js';
import { firstLineChanges, programBody, withFirstLine } from '../first-line.js';
import { programIn } from '../library.js';
import { checkedScenario, isFromChecker, scenarioOfFile } from '../settings.js';

/** @import { Opened, State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Draft, Drafts } from '../drafts/storage.js' */

/** The scenario to show while a new program is empty or has an error. */
export const IDLE_SCENARIO = scenarioOfFile('pass\n');

/**
 * Whether two scenarios run the same program for the same assignment, or for none.
 * @param {string} one
 * @param {string} other
 */
const isSameWork = (one, other) =>
  programIn(one) === programIn(other) &&
  parseParams(one).assignment === parseParams(other).assignment;

/**
 * Subscribes to the store so that the editor shows the program of the displayed run. When that
 * program changes, the user's saved edits of it (a draft) are restored, if there are any.
 * @param {Store} store
 * @param {Drafts} drafts
 */
export function syncEditorWithRuns(store, drafts) {
  /**
   * The most recent scenario that had a program, and that program. It is never a counterexample.
   */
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

  /**
   * Edits the first line in the editor as a control, or undoing it, has edited that of the run.
   * @param {string} oldProgram
   */
  function followFirstLine(oldProgram) {
    const text = withFirstLine(store.state().program.text, firstLineChanges(oldProgram, program));
    drafts.save(text, scenario);
    store.dispatch({ type: 'editProgram', change: { text } });
  }

  function sync() {
    const state = store.state();
    if (scenarioBeforeCheck(state) === scenario || !programSource(state)) return;
    if (isFromChecker(scenarioBeforeCheck(state))) recallCheckedScenario(state);
    const oldScenario = scenario;
    const oldProgram = program;
    [scenario, program] = [scenarioBeforeCheck(store.state()), programSource(state)];
    const wasTypedBeforeFirstRun = !oldProgram && state.program.text !== '';
    const { opened } = state;
    const isSame = oldProgram && isSameWork(scenario, oldScenario);
    if (wasTypedBeforeFirstRun || isSame || opened === openedByEditor)
      return drafts.rebase(scenario);
    const editsDraft = drafts.isEditing() && opened && SOURCES[opened.from].isEdit;
    if (editsDraft && program !== oldProgram && programBody(program) === programBody(oldProgram))
      return followFirstLine(oldProgram);
    const draft = drafts.find(({ base }) => isSameWork(base, scenario));
    return show(draft, draft?.text, opened?.from === 'link' && 'py' in parseParams(scenario));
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
    sync();
    if (state.preview !== before.preview) showBrokenProgram(state);
  });

  return {
    show,
    /** Catches up at once, because the store notifies its listeners only in the next frame. */
    sync,
    scenario: () => scenario || IDLE_SCENARIO,
    /**
     * Opens a run without replacing the editor's text.
     * @param {() => Promise<boolean>} openRun
     */
    async open(openRun) {
      const opening = openRun();
      openedByEditor = store.state().opened;
      return opening.finally(sync);
    },
  };
}
