// Opens a scenario and shows its run. Opening another scenario cancels the work in progress.
//
// `openRun` has four steps:
// 1. `parseAndRecord` gets a `Preview` with errors, settings and cost from the core, and loads the
//    UI.
// 2. `decidePhase` decides whether the scenario runs now. An expensive one needs the user's
//    consent.
// 3. `computeWithProgress` simulates the scenario in the worker, and decodes and indexes its trace.
// 4. `showRun` puts the run into the store, and sets the playhead.
//
// store/scenario-sources.js defines how these steps depend on where the scenario came from.

import { t } from '../../i18n/index.js';
import { sleep } from '../../platform/browser.js';
import { whenDownloadFails } from '../../platform/loading.js';
import { unpack } from '../../platform/packed-text.js';
import { decode } from '../../trace/decode.js';
import { maxEndTick } from '../../trace/run.js';
import {
  encodeValue,
  parseParams,
  scenarioWith,
  splitNamedMoment,
  withParams,
} from '../../scenario/text.js';
import { indexInSlices } from '../../trace/trace-index.js';
import { defaultStartTick, LINK_LENGTH_MAX, splitComparison } from '../address.js';
import { EXAMPLES } from '../examples.js';
import { currentStep } from '../history.js';
import {
  failureNotice,
  missingMomentNotice,
  noticesAfterParsing,
  noticesAfterRun,
} from '../notices.js';
import { followedNode } from '../followed-node.js';
import { SOURCES } from '../scenario-sources.js';
import { programError } from '../state.js';
import { computeWithComparison, validateComparison } from './comparison.js';
import { unlessAborted } from './cancellation.js';

/** @import { Store } from '../store.js' */
/** @import { Action, Notice, Opened, OpenRequest } from '../state.js' */
/** @import { Preview, Progress } from '../../pkg/types.js' */
/** @import { Client, WorkOptions } from '../../worker/client.js' */
/** @import { Run } from '../../trace/run.js' */

/**
 * @typedef {object} OpenOptions
 * @property {boolean} [confirmed] run even an expensive scenario without asking the user
 * @property {Notice | null} [notice] a problem that was found before the text was parsed
 */
/**
 * @typedef {object} DerivedOptions what `openRun` derives from its arguments
 * @property {string | null} moment a named moment to open the run at, such as `first-lie`
 * @property {string} plain the scenario without that moment, which the core would reject
 * @property {boolean} isEdited true if the user may have changed the scenario since it was shared.
 *   The digest in its parameter `d` then no longer describes its run, and is not checked
 * @property {AbortSignal} signal aborted when the run is stopped, closed or replaced
 */
/** @typedef {Opened & OpenOptions & DerivedOptions} RunRequest */
/** @typedef {Extract<Action, { type: 'parsed' }>} ParsedAction */
/**
 * @typedef {(subject: { algorithm: string, family: string }) =>
 *   Promise<import('../algorithm-ui.js').AlgorithmUi>} LoadUi
 */
/** @typedef {ReturnType<typeof createRunCommands>['openRun']} OpenRun */

/**
 * After an edit, the old run stays visible for up to this long while the new run is computed. Then
 * a progress indicator replaces it.
 */
const KEEP_OLD_RUN_MS = 300;

/**
 * Decides whether a parsed scenario runs now, needs confirmation, or cannot run. A scenario with a
 * broken program must not run, because the core would substitute the default program.
 * @param {RunRequest} request
 * @param {ParsedAction} parsedAction
 */
function decidePhase({ confirmed }, { preview, comparison }) {
  const { parsed } = preview;
  if (parsed?.has_program && programError(preview)) return 'invalid';
  if (!parsed || parsed.cost.band === 'refuse') return 'refused';
  const earlierSettings = comparison?.runs.length === 0 ? comparison.parsed : null;
  return [parsed, earlierSettings].some((settings) => settings?.cost.band === 'ask') && !confirmed
    ? 'asking'
    : 'running';
}

/**
 * Puts a program with an error back into its preview, because the core drops it. The editor, the URL
 * and Share then show the program that caused the error.
 * @param {Preview} preview
 * @param {string} text the scenario that was parsed
 * @returns {Promise<Preview>}
 */
async function withBrokenProgram(preview, text) {
  const { parsed } = preview;
  if (!parsed?.has_program || !programError(preview)) return preview;
  const { z } = parseParams(text);
  const params = parseParams(z ? ((await unpack(z, LINK_LENGTH_MAX)) ?? '') : text);
  if (!params.py) return preview;
  const values = { ...parsed.values, py: encodeValue(params.py) };
  const scenario = scenarioWith({ ...params, c: null, d: null });
  return {
    ...preview,
    parsed: { ...parsed, algorithm: 'program', properties: [], scenario, values },
  };
}

/**
 * The tick at which the playhead starts, unless the scenario names a moment.
 * @param {RunRequest} request
 * @param {Preview} preview
 */
const startTick = ({ at, look }, { parsed }) => at ?? parsed?.at ?? defaultStartTick(look?.view);

/**
 * Simulates a scenario in the worker and indexes its trace. The page stays responsive meanwhile.
 * @param {Client} client
 * @param {string} scenario
 * @param {WorkOptions<Progress> & { signal: AbortSignal }} options
 * @returns {Promise<Omit<Run, 'ui'>>}
 */
export async function computeRun(client, scenario, options) {
  const { buffer, report } = await client.run(scenario, options);
  const yieldToMain = () => sleep(0).then(() => options.signal.throwIfAborted());
  const trace = decode(buffer);
  const index = await indexInSlices(trace, yieldToMain);
  await yieldToMain();
  return { trace, index, report };
}

/**
 * Creates `openRun` and the commands that stop, close and await a run.
 * @param {Store} store
 * @param {Client} client
 * @param {{ loadUi: LoadUi, programs: () => Promise<unknown> }} loaders
 * @param {{ wait?: (ms: number) => Promise<unknown>, prefersReducedMotion?: () => boolean,
 *   whenDownloadFailed?: () => Promise<unknown> }} [browser]
 */
export function createRunCommands(store, client, { loadUi, programs }, browser = {}) {
  const { wait = sleep, whenDownloadFailed = whenDownloadFails, prefersReducedMotion } = browser;
  const { dispatch } = store;

  /**
   * The work on the most recently opened scenario.
   * @type {{ controller: AbortController, recording?: Promise<boolean>,
   *   timeouts: Promise<boolean>[], showing?: Promise<void> }}
   */
  let latestOpening = { controller: new AbortController(), timeouts: [] };
  /** @type {Set<string>} the scenarios of the runs that were shown */
  const shownScenarios = new Set();

  /**
   * Parses a scenario, runs it and shows the run. Failures are shown as notices.
   * @param {string} textWithComparison the scenario, which may include a `compare` parameter
   * @param {Partial<Pick<Opened, 'from'>> & OpenRequest & OpenOptions} [options]
   * @returns {Promise<boolean>} whether no other scenario was opened in the meantime
   */
  async function openRun(textWithComparison, { confirmed, notice, ...options } = {}) {
    latestOpening.controller.abort();
    const { text, compare } = splitComparison(textWithComparison);
    dispatch({
      type: 'open',
      from: 'example',
      compare,
      ...options,
      text,
      prefersReducedMotion: prefersReducedMotion?.(),
    });
    const opened = /** @type {Opened} */ (store.state().opened);
    const controller = new AbortController();
    const { signal } = controller;
    const { isExternal, isEdit } = SOURCES[opened.from];
    const isEdited = !isExternal && !confirmed;
    const request = {
      ...opened,
      ...splitNamedMoment(text),
      confirmed,
      notice,
      isEdited,
      signal,
    };

    const parsing = parseAndRecord(request);
    const shownPromise = parsing
      .then(async (parsedAction) => {
        const phase = decidePhase(request, parsedAction);
        if (phase !== 'running') return showWithoutRun(parsedAction, phase);
        const computed = await computeWithProgress(request, parsedAction);
        if (request.look?.isCounterexample && parsedAction.preview.parsed?.has_program) {
          const linked = await unlessAborted(client.request({ counterexample: {} }), signal);
          dispatch({ type: 'check', change: { linked } });
        }
        showRun(request, parsedAction, computed);
      })
      .catch((cause) => (signal.aborted ? undefined : handleFailure(request, cause)));

    const recordedPromise = parsing.then(Boolean, () => false);
    const waitUntilOffline = () => wait(KEEP_OLD_RUN_MS).then(whenDownloadFailed);
    const timeouts = isEdit ? [] : [waitUntilOffline().then(() => false)];
    latestOpening = { controller, recording: recordedPromise, timeouts, showing: shownPromise };
    await shownPromise;
    return store.state().opened === opened;
  }

  /**
   * Has the core parse a scenario, loads the UI of its algorithm, and adds the scenario to the undo
   * history. The page still shows the previous scenario afterwards.
   * @param {RunRequest} request
   * @returns {Promise<ParsedAction>} the action that replaces the previous scenario
   */
  async function parseAndRecord(request) {
    const { plain, from, isEdited, signal } = request;
    preloadUi(plain);
    const parsing = client.parse(plain, from !== 'link');
    const preview = await withBrokenProgram(await unlessAborted(parsing, signal), plain);
    const { parsed } = preview;
    const loading = Promise.all([parsed && loadUi(parsed), parsed?.has_program && programs()]);
    const [ui] = await unlessAborted(loading, signal);
    const reading = validateComparison(client, store.state().comparison, preview);
    const { comparison, notices } = await unlessAborted(reading, signal);
    signal.throwIfAborted();
    const scenario = withParams(parsed?.scenario ?? '', { at: null, ...(isEdited && { d: null }) });
    dispatch({ type: 'record', scenario, at: startTick(request, preview) });
    notices.unshift(...noticesAfterParsing(request, preview));
    return { type: 'parsed', preview, scenario, ui, comparison, notices };
  }

  /**
   * Starts loading the UI that the scenario probably needs, while the core is still downloading.
   * Errors are ignored here, because the UI is loaded again once the core has parsed the text.
   * @param {string} text
   */
  function preloadUi(text) {
    const { alg } = parseParams(text);
    const example = EXAMPLES.find(({ algorithm }) => algorithm === alg);
    if (example) loadUi(example).catch(() => {});
    if (example?.family === 'programs') programs().catch(() => {});
  }

  /**
   * Removes the old run, and shows the controls and notices of the new scenario.
   * @param {ParsedAction} parsedAction
   * @param {ReturnType<typeof decidePhase>} phase
   */
  function showWithoutRun(parsedAction, phase) {
    store.setRun(null);
    dispatch(parsedAction);
    dispatch({ type: 'phase', phase });
  }

  /**
   * Computes the run, and meanwhile shows either the old run or the progress.
   * @param {RunRequest} request
   * @param {ParsedAction} parsedAction
   */
  async function computeWithProgress({ from, signal }, parsedAction) {
    /** @param {Progress} progress */
    const onProgress = (progress) => dispatch({ type: 'progress', progress });
    const computing = computeWithComparison(parsedAction, async (scenario) => {
      const run = {
        ...(await computeRun(client, scenario, { signal, onProgress })),
        ui: /** @type {Run['ui']} */ (parsedAction.ui),
      };
      for (const prepared of run.ui.prepare?.(run) ?? []) {
        dispatch({ type: 'progress', progress: { prepared } });
        await wait(0);
        signal.throwIfAborted();
      }
      return run;
    });
    // Keep showing the old run for up to `KEEP_OLD_RUN_MS`. A run that fails also replaces the old
    // one, so that the button "Run again" and the controls refer to the failed scenario.
    const keepsOldRun =
      SOURCES[from].keepsOldRun &&
      store.state().phase === 'ready' &&
      (await Promise.race([computing.catch(() => null), wait(KEEP_OLD_RUN_MS)]));
    if (!keepsOldRun && !signal.aborted) showWithoutRun(parsedAction, 'running');
    return computing;
  }

  /**
   * Puts a computed run on the page, unless the request was cancelled in the meantime.
   * @param {RunRequest} request
   * @param {ParsedAction} parsedAction
   * @param {Awaited<ReturnType<typeof computeWithProgress>>} computed
   */
  function showRun(request, parsedAction, { run, comparison, notices }) {
    const { moment, signal } = request;
    signal.throwIfAborted();
    // If the old run is still on the page, then so is its scenario.
    if (store.run()) dispatch(parsedAction);
    store.setRun(run);
    shownScenarios.add(parsedAction.scenario);
    for (const notice of [
      ...noticesAfterRun(request, parsedAction.preview, run.report),
      ...notices,
    ])
      dispatch({ type: 'notice', notice });
    const runs = comparison?.runs ?? [run];
    const start = moment ? findMomentTick(run, moment) : startTick(request, parsedAction.preview);
    const pause =
      request.edit && start < Infinity ? run.ui.editing?.pauseAfter?.(run, request.edit) : null;
    // Without playback, as with reduced motion, the playhead goes directly to that pause.
    const at = request.play ? start : (pause ?? start);
    dispatch({
      type: 'ready',
      n: run.trace.header.n,
      ticks: maxEndTick(runs),
      messages: run.trace.messages.length,
      at,
      pause,
      moment,
      comparison,
    });
  }

  /**
   * Returns the tick of a named moment. If the run lacks it, shows a notice and returns 0.
   * @param {Run} run
   * @param {string} moment
   */
  function findMomentTick(run, moment) {
    const story = run.ui.story(run, followedNode(store.state(), run));
    const entry = story.find(({ momentNames }) => momentNames?.includes(moment));
    if (!entry) dispatch({ type: 'notice', notice: missingMomentNotice(moment, story) });
    return entry?.tick ?? 0;
  }

  /**
   * Shows why a run failed. If the user's change made it too large, the previous run comes back.
   * Near the limit, a run that fitted into one worker's memory may not fit into a new worker's, and
   * then the run before it comes back.
   * @param {RunRequest} request
   * @param {unknown} cause
   */
  async function handleFailure({ from, notice: reason }, cause) {
    const notice = failureNotice(cause);
    if (notice.code === 'STOPPED') return dispatch({ type: 'stop' });
    store.setRun(null);
    dispatch({ type: 'failed', notice });
    const { history, rules } = store.state();
    const isChange = from === 'controls' || from === 'faults' || reason?.code === 'E_MEMORY';
    if (notice.code !== 'E_MEMORY' || !isChange || rules.isLesson) return;
    shownScenarios.delete(currentStep(history)?.text ?? '');
    const step = history.steps.findLastIndex(({ text }) => shownScenarios.has(text));
    if (step < 0) return;
    const undoNotice = { ...notice, message: t('notice-change-undone') };
    await openRun(history.steps[step].text, {
      from: 'history',
      step,
      confirmed: true,
      notice: undoNotice,
    });
  }

  /**
   * Waits until the most recently opened scenario is parsed and in the undo history. For an edit
   * there is no timeout. For any other scenario, the wait ends once a download has failed, because
   * the old run must stay usable without a network.
   * @returns {Promise<boolean | undefined>} whether the history has the scenario
   */
  const whenInHistory = () => Promise.race([latestOpening.recording, ...latestOpening.timeouts]);

  /** Waits until the most recently opened run is shown, has failed or was stopped. */
  async function whenRunShown() {
    if (await whenInHistory()) await latestOpening.showing;
  }

  function stopRun() {
    dispatch({ type: 'stop' });
    latestOpening.controller.abort();
  }

  /** Removes the current run from the page, because another one is about to be opened. */
  function closeRun() {
    latestOpening.controller.abort();
    store.setRun(null);
    dispatch({ type: 'phase', phase: 'starting' });
  }
  return { openRun, stopRun, closeRun, whenInHistory, whenRunShown };
}
