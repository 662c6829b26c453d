// Commands to check the displayed algorithm, grade an assignment, and open a counterexample. The
// core uses the same code as for `bivouac check` and `bivouac grade`.

import { sum } from 'd3-array';
import { requestErrorText } from '../../i18n/core-texts.js';
import { t, tFor } from '../../i18n/index.js';
import { joinSentences } from '../../ui/events.js';
import { tickOf } from '../../trace/time.js';
import { withoutParams, withParams } from '../../scenario/text.js';
import { sideEffectNotice } from '../../store/side-effects.js';
import { runCheck } from './job.js';
import { currentAssignment, withAssignment } from '../assignments/address.js';
import { scenarioBeforeCheck, showsCounterexample } from '../../store/counterexample.js';
import {
  scenarioToCheck,
  isCheckResultCurrent,
  keepsExperiment,
  nextSearchRunNumber,
  shouldTryOtherFaulty,
} from './fault-model.js';
import { hasUnrunEdit, NO_CHECK, programSource, selectAction } from '../../store/state.js';
import { latestOnly } from '../../store/commands/cancellation.js';

/** @import { Grade, Series } from '../../pkg/types.js' */
/** @import { Pool } from '../../worker/pool.js' */
/** @import { Check, OpenAssignment } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { EditQueue } from '../../store/commands/edit-queue.js' */

/**
 * @typedef {object} CheckContext
 * @property {Pool} pool
 * @property {AbortSignal} signal
 * @property {(change: Partial<Check>) => void} update
 */

const OPEN_OPTIONS = /** @type {const} */ ({ from: 'checker', compare: null, confirmed: true });
/** The keys of the fault model, which have no effect on the run of a built-in algorithm. */
const SEARCH_KEYS = ['faults', 'timing', 't_max', 'trusted'];

/**
 * Runs the search for a counterexample, and stores its report.
 * @param {CheckContext} work
 * @param {string} text
 * @param {Series[]} series the batches of random runs that earlier searches have tried; this search
 *   appends its own
 * @param {number} from the number of the first new run
 */
async function searchForCounterexample({ pool, signal, update }, text, series, from) {
  series.push(...(await pool.request({ check_plan: { from } })));
  /** @param {boolean} isShrinking */
  function onProgress(isShrinking) {
    const triedRuns = sum(series, (batch) => batch.tried);
    const progress = sum(series, (batch) => batch.done) / series.length;
    if (isShrinking) update({ message: t('check-progress.shrinking'), progress: null });
    else update({ message: t('check-progress.random', { tried: triedRuns }), progress });
  }
  update({ report: await runCheck(pool, text, series, signal, onProgress) });
}

/**
 * Grades a program on all test cases of an assignment. The checker's report for the first failing
 * case is put into the state, so that its counterexample can be shown.
 * @param {CheckContext} work
 * @param {OpenAssignment} assignment
 * @param {string} program
 */
async function gradeAssignment({ pool, signal, update }, assignment, program) {
  const { source, cases } = assignment.content;
  const runs = sum(cases, (testCase) => testCase.runs);
  const triedRuns = cases.map(() => 0);
  /** @type {(Grade | null)[]} */
  let grades = cases.map(() => null);

  /** @param {number} index */
  async function gradeCase(index) {
    const onProgress = (/** @type {number} */ count) => {
      triedRuns[index] = count;
      update({ message: t('assignment-running'), progress: sum(triedRuns) / runs });
    };
    const request = { grade: { source, case: index, program } };
    const result = await pool.request(request, { signal, onProgress });
    if (result.report?.scenario)
      result.report.scenario = withAssignment(result.report.scenario, assignment);
    onProgress(cases[index].runs);
    grades = grades.with(index, result);
    update({ grades, report: grades.find((caseGrade) => caseGrade?.report)?.report ?? null });
  }
  const gradings = cases.map((_, index) => gradeCase(index));
  // If a worker fails on one case, let the other cases finish before throwing.
  await Promise.allSettled(gradings);
  await Promise.all(gradings);
}

/**
 * The message for a check that was stopped or whose worker failed.
 * @param {any} failure
 * @returns {string}
 */
function failureText(failure) {
  if (failure.code === 'STOPPED') return t('core-check.stopped');
  return t('check-failed', { reason: requestErrorText(failure) });
}

/**
 * Creates the commands that start and stop a check, and show its counterexample.
 * @param {Store} store
 * @param {Pool} pool
 * @param {EditQueue} queue
 * @param {() => Promise<boolean>} runProgram
 */
export function createCheckerCommands(
  { state, dispatch, subscribe },
  pool,
  { openRun, afterRun },
  runProgram,
) {
  /** @param {Partial<Check>} change */
  const set = (change) => dispatch({ type: 'check', change });

  /**
   * Says that the search has gone on to other faulty nodes.
   * @param {string} [changes] sentences about the settings in which the run that it found differs
   */
  const otherFaultyNotice = (changes) => ({
    code: 'OTHER_FAULTY',
    message: joinSentences(
      tFor(state().preview?.parsed, 'check-others', {
        count: state().preview?.parsed?.faulty.length ?? 0,
      }),
      changes,
    ),
  });

  /**
   * Opens a counterexample without the keys of the search, and says which settings it has changed.
   * @param {string} found
   */
  async function openAsOwnRun(found) {
    const {
      ui,
      preview,
      opened,
      history,
      check: { report, triesOtherFaulty },
    } = state();
    const before = preview?.parsed;
    const parse = async (/** @type {string} */ text) =>
      (await pool.request({ parse: { text, file: true } })).parsed;
    // The search draws the commander's order from the seed, so another seed would change it.
    const given = (await parse(found))?.order ?? 'a';
    const order = given === 'a' ? null : given === 'r' ? 'retreat' : given;
    const scenario = withParams(withoutParams(found, SEARCH_KEYS), { order });
    const after = await parse(scenario);
    if (!ui || !before || !after || !report || state().opened !== opened) return false;
    set({ report: { ...report, scenario } });
    const changes = sideEffectNotice(ui, { before, after, history });
    const notice = triesOtherFaulty
      ? { ...changes, ...otherFaultyNotice(changes?.message) }
      : changes;
    return openRun(scenario, { ...OPEN_OPTIONS, notice });
  }

  /** Opens the violating run that the checker found, and moves the playhead to the violation. */
  async function showCounterexample() {
    const { scenario, story = [], violation } = state().check.report ?? {};
    if (!scenario || !violation) return;
    if (!showsCounterexample(state()) || state().phase !== 'ready') {
      const isOwnRun = keepsExperiment(state());
      set({ opened: isOwnRun ? null : { scenario, base: scenarioBeforeCheck(state()) } });
      if (!(await (isOwnRun ? openAsOwnRun(scenario) : openRun(scenario, OPEN_OPTIONS)))) return;
    }
    const lastStep = story.findLast(({ node }) => violation.nodes.includes(node));
    const id = lastStep?.node ?? violation.nodes.at(-1);
    // For a Python program, the Story consists of the checker's steps followed by one entry for the
    // violation, so `story.length` is the index of that entry.
    const entry = state().preview?.parsed?.has_program ? story.length : undefined;
    dispatch({ type: 'seek', now: tickOf(violation), entry });
    // In the tab "Code", also select the violating node, so that the editor shows its lines and
    // variables.
    if (state().view === 'code' && id !== undefined) dispatch(selectAction('node', id));
  }

  /** @type {Series[]} */
  let series = [];
  /**
   * Checks or grades the current scenario, and stores the result.
   * @param {AbortSignal} signal
   * @param {boolean} widens true to start anew, and let the search choose the faulty nodes
   * @returns {Promise<void>}
   */
  async function search(signal, widens) {
    const from = widens ? 0 : nextSearchRunNumber(state());
    const triesOtherFaulty = widens || (from > 0 && state().check.triesOtherFaulty);
    if (from === 0) series = [];
    set({
      ...NO_CHECK,
      opened: state().check.opened,
      triesOtherFaulty,
      isBusy: true,
      message: t('check-searching'),
    });
    const text = scenarioToCheck(state());
    const assignment = currentAssignment(state());
    set({ text });
    const work = { pool, signal, update: set };
    const result = assignment
      ? gradeAssignment(work, assignment, programSource(state()))
      : searchForCounterexample(work, text, series, from);
    const message = await result.then(() => '', failureText);
    if (signal.aborted || !shouldTryOtherFaulty(state())) return set({ message, isBusy: false });
    dispatch({ type: 'notice', notice: otherFaultyNotice() });
    await search(signal, true);
  }

  const check = latestOnly(async (signal) => {
    // Wait for all queued edits, so that the check applies to the latest scenario.
    await afterRun(() => {});
    const { text } = state().program;
    await search(signal, false);
    // Show the counterexample only if the user has not opened another run or edited the program
    // meanwhile.
    if (isCheckResultCurrent(state()) && state().program.text === text) await showCounterexample();
  });

  subscribe((after, before) => {
    if (after.preview !== before.preview && after.check.text && !isCheckResultCurrent(after))
      check.abort();
  });
  return {
    check,
    /** Checks the editor's text, and runs it first if it is not on the stage yet. */
    async checkEdit() {
      if (!hasUnrunEdit(state()) || (await runProgram())) await check();
    },
    stopCheck: check.abort,
    showCounterexample,
  };
}
