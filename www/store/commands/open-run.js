// Opens a scenario and shows its run. Opening another scenario cancels the work in progress.
//
// The steps of `openRun`:
// - The core parses the text and returns a `Preview` with errors, all settings and the cost.
// - The algorithm's UI is loaded. An expensive run then waits for the user's confirmation.
// - `computeRun` simulates the scenario in the worker, and decodes and indexes its trace.
// - `store.setRun` stores the run, and the action `ready` sets the playhead.
//
// store/sources.js defines how these steps depend on where the scenario came from.

import { EngineError } from '../../worker/supervised-worker.js';
import { lastTickOf } from '../../trace/run.js';
import { decodeValue, paramsOf, withoutMoment, withParams } from '../../trace/scenario.js';
import { errorText, missedText, noticeText } from '../../i18n/core.js';
import { indexInSlices } from '../../trace/trace-index.js';
import { decode } from '../../trace/decode.js';
import { mayBeOld, mayHaveChanged } from '../changed-runs.js';
import { readComparison, withFirstRun } from './comparison.js';
import { EXAMPLES } from '../examples.js';
import { splitComparison } from '../address.js';
import { SOURCES } from '../sources.js';
import { unlessAborted } from './task.js';
import { has, loadTranslations, t } from '../../i18n/index.js';
import { withRetry } from '../../platform/loading.js';
import { sleep } from '../../platform/browser.js';

/** @import { Store } from '../store.js' */
/** @import { Action, Notice, Opened, OpenRequest } from '../state.js' */
/** @import { Preview, Progress } from '../../pkg/types.js' */
/** @import { Client, WorkOptions } from '../../worker/client.js' */
/** @import { RunAnswer } from '../../pkg/bivouac_wasm.js' */
/** @import { Run } from '../../trace/run.js' */

/**
 * @typedef {object} Options
 * @property {boolean} [confirmed] run even an expensive scenario without asking the user
 * @property {Notice | null} [notice] a problem that was found before the text was parsed
 * @property {string | null} [moment] a named moment to open the run at, such as `first-lie`
 */
/** @typedef {Opened & Options} Request */
/**
 * @typedef {(subject: { algorithm: string, family: string }) =>
 *   Promise<import('../algorithm-ui.js').AlgorithmUi>} LoadUi
 */
/** @typedef {ReturnType<typeof createOpenRun>['openRun']} OpenRun */

/**
 * After an edit, the old run stays visible for up to this long while the new run is computed. Then
 * a progress indicator replaces it.
 */
const SEAMLESS_MS = 300;
/**
 * The codes of the parser's notices that are only advice. Any other notice about a link makes the
 * page warn that the run may differ from the one that was shared.
 */
const HARMLESS = [
  'UNKNOWN',
  'MISSPELT',
  'REPAIRED',
  'APART',
  'GROUPS',
  'NO_BLOCKS',
  'MOSTLY_CHECKS',
  'UNUSED',
  'OVERRIDDEN',
  'INEFFECTIVE',
  'NO_PAYMENT',
  'ATTACK_OBSTACLE',
  'REMOVED',
];

/** @returns {Notice} */
const mismatch = () => ({ code: 'MISMATCH', message: t('notice-not-shared') });

/**
 * Returns a sentence that tells the user which value is used instead of an invalid setting. The
 * sentence is wrapped in an array, which is empty if there is nothing to say.
 * @param {string} key
 * @param {Preview['valid']} valid
 */
function fallbackText(key, valid) {
  if (!valid || !/^[a-z]\w*$/.test(key) || ['v', 'c', 'z', 'scenario', 'py'].includes(key))
    return [];
  const used = Object.hasOwn(valid.values, key) ? valid.values[key] : undefined;
  return [
    used === undefined ? t('notice-ignored') : t('notice-fallback', { value: decodeValue(used) }),
  ];
}

/**
 * @param {Preview} preview
 * @returns {Notice[]} the parser's errors and warnings, as notices for the user
 */
function noticesOf({ errors, notices, valid }) {
  const wrong = errors
    .filter(({ code }) => code !== 'E_COST')
    .map((error) => ({
      code: error.code,
      key: error.key,
      message: [errorText(error), ...fallbackText(error.key, valid)].join(' '),
    }));
  const warnings = notices.map((notice) => ({
    code: notice.code,
    key: 'key' in notice ? notice.key : null,
    message: noticeText(notice),
  }));
  return [...wrong, ...warnings];
}

/**
 * Returns true if the user may have changed the scenario since it was shared. The digest in its
 * parameter `d` then no longer describes its run, and is not checked.
 * @param {Request} request
 */
const isEdited = ({ from, confirmed }) => !SOURCES[from].isExternal && !confirmed;

/**
 * @param {Request} request
 * @param {Preview} preview
 * @returns {Extract<Action, { type: 'parsed' }>}
 */
function parsedAction(request, preview) {
  const notices = [...(request.notice ? [request.notice] : []), ...noticesOf(preview)];
  // An error in the Python program (`py`) does not trigger the warning that the run differs from
  // the shared one, because there is no run at all in that case.
  const isIntact = notices.every(({ code, key }) => HARMLESS.includes(code) || key === 'py');
  const matchesLink = isIntact || (!SOURCES[request.from].isExternal && !request.notice);
  const scenario = withParams(preview.valid?.scenario ?? '', {
    at: null,
    ...(isEdited(request) ? { d: null } : {}),
  });
  return {
    type: 'parsed',
    preview,
    scenario,
    notices: matchesLink ? notices : [mismatch(), ...notices],
  };
}

/**
 * Decides whether a parsed scenario runs now, needs confirmation, or cannot run. A scenario with a
 * broken program must not run, because the core would substitute the default program.
 * @param {Request} request
 * @param {Extract<Action, { type: 'parsed' }>} parsed
 */
function phaseOf({ confirmed }, { preview: { valid, errors }, comparison }) {
  if (valid?.has_program && errors.some(({ key }) => key === 'py')) return 'invalid';
  if (!valid || valid.cost.band === 'refuse') return 'refused';
  const first = comparison?.runs.length === 0 ? comparison.valid : null;
  return [valid, first].some((one) => one?.cost.band === 'ask') && !confirmed
    ? 'asking'
    : 'running';
}

/**
 * Converts an exception during a run into an action that stops the run or shows an error notice.
 * @param {unknown} cause
 * @returns {Action}
 */
function failureOf(cause) {
  const code = cause instanceof EngineError ? cause.code : 'FAILED';
  if (code === 'STOPPED') return { type: 'stop' };
  const detail = cause instanceof Error ? cause.message : String(cause);
  const message = t(`notice-failure.${has(`notice-failure.${code}`) ? code : 'other'}`, { detail });
  return { type: 'failed', notice: { code, detail, message } };
}

/**
 * The notices to show after a run: its digest differs from the link's, the link is so old that the
 * run may have changed, or a scheduled fault had no effect.
 * @param {Request} request
 * @param {Preview} preview
 * @param {RunAnswer['report']} report
 * @returns {Notice[]}
 */
function noticesAfterRun(request, { valid }, report) {
  const { digest, schedule = [] } = report;
  /** @type {Notice[]} */
  const found = [];
  const expected = isEdited(request) ? '' : (valid?.digest ?? '');
  if (!digest.startsWith(expected)) {
    const message = t('notice-other-digest', { expected, digest });
    found.push(mismatch(), { code: 'E_DIGEST', message });
  }
  const isOld = valid && !isEdited(request) && mayBeOld(request.text, valid);
  if (isOld && mayHaveChanged(valid, report))
    found.push({ code: 'CHANGED', message: t('notice-changed-run') });
  const noOp = schedule.find(({ missed }) => missed !== null);
  // After changing a control, users do not expect every earlier fault to apply, so do not warn.
  if (noOp?.missed && request.from !== 'controls')
    found.push({ code: 'E_MISSED', key: 'schedule', message: missedText(noOp) });
  return found;
}

/**
 * The tick at which the playhead starts. Resolves a named moment such as `first-lie`, and shows a
 * notice if the run has no such moment.
 * @param {Store} store
 * @param {Preview} preview
 * @param {Request} request
 */
function firstTick(store, preview, { at, moment }) {
  const run = store.run();
  if (!run || !moment) return at ?? preview.valid?.at ?? 0;
  const story = run.ui.story(run);
  const found = story.find(({ names }) => names?.includes(moment));
  if (found) return found.tick;
  const allowed = [...new Set(story.flatMap(({ names = [] }) => names))].join(', ');
  const message = t('notice-no-moment', { moment, allowed });
  store.dispatch({ type: 'notice', notice: { code: 'E_VALUE', key: 'at', message } });
  return 0;
}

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
 * @param {{ wait?: (ms: number) => Promise<unknown>, reducesMotion?: () => boolean }} [browser]
 */
export function createOpenRun(store, client, { loadUi, programs }, browser = {}) {
  const { wait = sleep, reducesMotion = () => false } = browser;
  const { dispatch } = store;

  /**
   * Loads the core's description of all scenario settings, and the UI texts for them, which the
   * dialog "All settings" needs. A broken worker is ignored here, because computing the run reports
   * it.
   */
  async function describe({ isAwaited = true } = {}) {
    const load = () => loadTranslations('later');
    await (isAwaited ? withRetry(load) : load());
    const description = await client.describe().catch(() => null);
    if (description) dispatch({ type: 'descriptionLoaded', description });
  }

  const prefetchDescription = () => void describe({ isAwaited: false }).catch(() => {});

  /**
   * Starts loading the UI that the scenario probably needs, while the core is still downloading.
   * Errors are ignored here, because the UI is loaded again once the core has parsed the text.
   * @param {string} text
   */
  function preloadUi(text) {
    const { alg } = paramsOf(text);
    const example = EXAMPLES.find(({ algorithm }) => algorithm === alg);
    if (example) loadUi(example).catch(() => {});
  }

  /**
   * Has the core parse a scenario, loads the UI of its algorithm, and adds the scenario to the undo
   * history.
   * @param {Request} request
   * @param {string} text the scenario. A named moment such as `at=first-lie` must already be
   *   removed, because the core rejects it
   * @param {AbortSignal} signal
   */
  async function record(request, text, signal) {
    const preview = await unlessAborted(client.parse(text, request.from !== 'link'), signal);
    const { valid, errors } = preview;
    const needsEditor = valid?.has_program || errors.some(({ key }) => key === 'py');
    const loading = Promise.all([valid && loadUi(valid), needsEditor && programs()]);
    const [ui] = await unlessAborted(loading, signal);
    const reading = readComparison(client, store.state().comparison, preview);
    const { comparison, notices } = await unlessAborted(reading, signal);
    signal.throwIfAborted();
    const parsed = { ...parsedAction(request, preview), ui, comparison };
    parsed.notices.push(...notices);
    const at = request.at ?? preview.valid?.at ?? 0;
    dispatch({ type: 'record', scenario: parsed.scenario, at });
    return parsed;
  }

  /**
   * @param {Request} request
   * @param {Awaited<ReturnType<typeof record>>} parsed
   * @param {AbortSignal} signal
   */
  async function run(request, parsed, signal) {
    const { preview, ui } = parsed;
    const phase = phaseOf(request, parsed);
    const waits = phase !== 'running';
    let replaces = true;
    const begin = () => {
      replaces = false;
      store.setRun(null);
      dispatch(parsed);
      dispatch({ type: 'phase', phase });
    };
    if (waits || !SOURCES[request.from].isSeamless || store.state().phase !== 'ready') begin();
    if (waits) return;
    /** @param {string} scenario */
    async function compute(scenario) {
      const onProgress = (/** @type {Progress} */ progress) =>
        dispatch({ type: 'progress', progress });
      const result = await computeRun(client, scenario, { signal, onProgress });
      return /** @type {Run} */ ({ ...result, ui });
    }
    // The worker answers later queries about the run that it computed last. So if two runs are
    // compared, compute the earlier run first and the current run second.
    const computing = withFirstRun(parsed.comparison, compute).then(async (first) => ({
      ...first,
      result: await compute(parsed.scenario),
    }));
    // Keep showing the old run for up to `SEAMLESS_MS`. A run that fails also replaces the old one,
    // so that the button "Run again" and the controls refer to the failed scenario.
    const isDone = () => Promise.race([computing.catch(() => null), wait(SEAMLESS_MS)]);
    if (replaces && !(await isDone()) && !signal.aborted) begin();
    const { result, comparison, notices } = await computing;
    signal.throwIfAborted();
    const { trace, report } = result;
    store.setRun(result);
    if (replaces) dispatch(parsed);
    for (const notice of [...noticesAfterRun(request, preview, report), ...notices])
      dispatch({ type: 'notice', notice });
    const { n } = trace.header;
    const runs = [...(comparison?.runs ?? []), result];
    const ticks = lastTickOf(runs);
    const epilogue = store.state().lesson?.show.worlds.length === 0 ? (ui?.epilogue ?? 0) : 0;
    const end = Math.round(ticks * (1 + epilogue));
    const isAtEnd = epilogue > 0 && request.moment === 'last-decision';
    const at = isAtEnd ? end : firstTick(store, preview, request);
    dispatch({
      type: 'ready',
      n,
      ticks: end,
      messages: trace.messages.length,
      at,
      comparison: comparison && { ...comparison, runs },
    });
  }

  /** The abort controller and the progress promises of the most recently opened scenario. */
  let newest = {
    controller: new AbortController(),
    recorded: Promise.resolve(false),
    timeouts: /** @type {Promise<boolean>[]} */ ([]),
    shown: Promise.resolve(),
  };

  /** @param {unknown} cause */
  function fail(cause) {
    const action = failureOf(cause);
    // After a failure, remove the previous run from the page.
    if (action.type === 'failed') store.setRun(null);
    dispatch(action);
  }

  /**
   * Parses a scenario, runs it and shows the run. Failures are shown as notices.
   * @param {string} whole the scenario, which may include a `compare` parameter
   * @param {Partial<Pick<Opened, 'from'>> & OpenRequest & Options} [options]
   * @returns {Promise<boolean>} whether no other scenario was opened in the meantime
   */
  async function openRun(whole, { confirmed, notice, ...options } = {}) {
    newest.controller.abort();
    const { text, compare } = splitComparison(whole);
    preloadUi(text);
    dispatch({
      type: 'open',
      from: 'example',
      compare,
      ...options,
      text,
      reducesMotion: reducesMotion(),
    });
    const opened = /** @type {Opened} */ (store.state().opened);
    const { plain, moment } = withoutMoment(text);
    const request = { ...opened, confirmed, notice, moment };
    const controller = new AbortController();
    const { signal } = controller;
    const recording = record(request, plain, signal);
    const shown = recording
      .then((parsed) => run(request, parsed, signal).finally(prefetchDescription))
      .catch((cause) => void (signal.aborted || fail(cause)));
    const recorded = recording.then(Boolean, () => false);
    const timeouts = SOURCES[opened.from].isEdit ? [] : [wait(SEAMLESS_MS).then(() => false)];
    newest = { controller, recorded, timeouts, shown };
    await shown;
    return store.state().opened === opened;
  }

  /**
   * Waits until the most recently opened scenario is parsed and in the undo history. An edit is
   * awaited indefinitely. Any other scenario is awaited for at most `SEAMLESS_MS`, because it may
   * need a long download during which the old run must stay usable.
   * @returns {Promise<boolean>} whether the history has the scenario
   */
  const whenRecorded = () => Promise.race([newest.recorded, ...newest.timeouts]);

  /** Waits until the most recently opened run is shown, has failed or was stopped. */
  async function whenShown() {
    if (await whenRecorded()) await newest.shown;
  }

  function stopRun() {
    dispatch({ type: 'stop' });
    newest.controller.abort();
  }

  /** Removes the current run from the page, because another one is about to be opened. */
  function closeRun() {
    newest.controller.abort();
    store.setRun(null);
    dispatch({ type: 'phase', phase: 'starting' });
  }
  return { openRun, stopRun, closeRun, describe, whenRecorded, whenShown };
}
