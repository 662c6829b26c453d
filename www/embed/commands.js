// The commands that another page can send to the frame, with their answers. They dispatch the same
// actions as the reader's clicks.

import { t } from '../i18n/index.js';
import { readPalette } from '../draw/palette.js';
import { failureText } from '../ui/notices.js';
import { titleOf } from '../ui/names.js';
import { asSvg } from '../ui/picture.js';
import { csvOf } from '../trace/csv.js';
import { stepFrom } from '../views/narration/step.js';
import { problemOf } from './port.js';

/** @import { LanguageMenu } from '../i18n/preference.js' */
/** @import { Command, Outcome, Problem, Status } from '../pkg/messages.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { Store } from '../store/store.js' */
/** @import { State } from '../store/state.js' */
/** @import { Results } from '../store/lesson-state.js' */
/** @import { Picture } from '../ui/picture.js' */
/** @import { Size } from '../draw/pen.js' */
/** @import { Answer } from './port.js' */

/**
 * @typedef {object} CommandServices
 * @property {Store} store
 * @property {Document} document
 * @property {(store: Store, size: Size) => Picture | null} picture of the stage
 * @property {(text: string, options: { at?: number }) => Promise<boolean>} load opens a scenario
 * @property {() => Promise<boolean>} reset opens the scenario again that was loaded last
 * @property {(results: Results) => Promise<void>} restore gives them to the open lesson
 * @property {LanguageMenu} languageMenu the languages, and how to change to another
 */
/** @typedef {Command['type']} Type */

const SNAPSHOT_MAX = 2 ** 20;
const SNAPSHOT_SIZE = { width: 1200, height: 760 };

/** @param {unknown} [value] @returns {Answer} */
const done = (value = null) => ({ ok: true, value, problem: null });
/** @param {Problem} problem @returns {Answer} */
const failed = (problem) => ({ ok: false, value: null, problem });
/** @param {string} key @param {string} got @param {string} allowed @returns {Answer} */
const refused = (key, got, allowed) =>
  failed({
    code: 'E_VALUE',
    key,
    estimate: null,
    message: t('frame-bad-value', { key, got, allowed }),
  });

/** @param {State} state @param {Run | null} run @returns {Status} */
export function statusOf(state, run) {
  const { phase, scenario, t: tick, ticks, playing, speed } = state;
  const digest = phase === 'ready' && run ? run.report.digest : null;
  const selection = state.selection?.kind === 'node' ? state.selection.id : null;
  return {
    phase,
    scenario,
    title: titleOf(state),
    t: tick,
    ticks,
    playing,
    speed,
    selection,
    digest,
  };
}

/** @param {Run} run @returns {Outcome | null} null if its program failed */
export function outcomeOf({ report: { verdict, rounds, messages, digest } }) {
  return verdict && { verdict, rounds, messages, digest };
}

/** @param {Run} run whose program failed @returns {Problem} */
export const failureOf = (run) => problemOf('E_PROGRAM', failureText(run));

/** Why there is no run; null while it may still come.
 * @param {State} state @returns {Problem | null} */
export function problemIn({ phase, preview, notices }) {
  if (phase === 'asking' || phase === 'refused') {
    const count = preview?.valid?.cost.messages ?? null;
    if (count === null || preview?.errors.some(({ code }) => code !== 'E_COST')) {
      const { code = 'E_VALUE', key = null, message = t('frame-not-opened') } = notices[0] ?? {};
      return { code, key, message, estimate: count };
    }
    return {
      code: 'E_COST',
      key: null,
      message: t('frame-costs', { count: Number(count) || count }),
      estimate: count,
    };
  }
  if (phase === 'stopped') return problemOf('STOPPED', t('frame-stopped'));
  const { code = 'FAILED', key = null, message = t('frame-not-opened') } = notices.at(-1) ?? {};
  return phase === 'failed' ? { code, key, message, estimate: null } : null;
}

/** @param {Store} store @param {Promise<boolean>} opening whether no other scenario was opened
 * @returns {Promise<Answer>} */
async function opened(store, opening) {
  if (!(await opening)) return failed(problemOf('E_SUPERSEDED', t('frame-superseded')));
  const problem = problemIn(store.state());
  return problem ? failed(problem) : done(statusOf(store.state(), store.run()));
}

/** @param {CommandServices} services @param {Run} run @returns {Promise<string>} */
async function svgSnapshot({ store, document, picture }, run) {
  const made = picture(store, SNAPSHOT_SIZE);
  if (!made) throw new Error(t('frame-no-run'));
  const { t: tick, ticks } = store.state();
  const caption = t('export-caption', {
    title: titleOf(store.state()),
    digest: run.report.digest,
    tick,
    ticks,
  });
  return asSvg(made, caption, readPalette(getComputedStyle(document.documentElement))).text();
}

/** @param {Run} run @returns {string} the events, or enough to see that they are too many */
function rows({ trace }) {
  let text = '';
  for (const piece of csvOf(trace)) {
    text += piece;
    if (text.length > SNAPSHOT_MAX) break;
  }
  return text;
}

/** @param {CommandServices} services @param {'svg' | 'csv' | 'json'} form
 * @returns {Promise<Answer>} */
async function snapshot(services, form) {
  await untilReady(services.store);
  const run = services.store.run();
  if (!run) return failed(problemOf('E_PHASE', t('frame-no-run')));
  const text =
    form === 'svg'
      ? await svgSnapshot(services, run)
      : form === 'csv'
        ? rows(run)
        : JSON.stringify(run.report);
  if (new Blob([text]).size <= SNAPSHOT_MAX) return done(text);
  return failed(problemOf('E_LONG', t('frame-too-large', { max: SNAPSHOT_MAX })));
}

/** @param {CommandServices} services @param {string} lang @returns {Answer} */
function setLanguage({ languageMenu: { all, now, change } }, lang) {
  if (!Object.hasOwn(all, lang)) return refused('lang', lang, Object.keys(all).join(', '));
  if (lang !== now) change(lang);
  return done();
}

/**
 * Makes a change and waits until the listeners of the store were called. Otherwise the next command
 * could change the state before the frame reports the end of a run.
 * @param {Store} store
 * @param {() => void} change
 * @returns {Promise<void>}
 */
function untilNotified(store, change) {
  return new Promise((resolve) => {
    const before = store.state();
    const stop = store.subscribe(() => {
      stop();
      resolve();
    });
    change();
    if (store.state() !== before) return;
    stop();
    resolve();
  });
}

/** Waits until the run is computed: a command can come before the first run is ready.
 * @param {Store} store @returns {Promise<void>} */
function untilReady(store) {
  const isBusy = () => ['starting', 'running'].includes(store.state().phase);
  return new Promise((resolve) => {
    if (!isBusy()) return resolve();
    const stop = store.subscribe(() => {
      if (isBusy()) return;
      stop();
      resolve();
    });
  });
}

/**
 * One function for each command. Commands that need a run fail if there is none.
 * @param {CommandServices} services
 * @returns {{ [K in Type]: (command: Extract<Command, { type: K }>) => Answer | Promise<Answer> }}
 */
export function commandsFor(services) {
  const { store, load, reset } = services;
  const status = () => done(statusOf(store.state(), store.run()));
  /** @param {() => void} work */
  const running = async (work) => {
    await untilReady(store);
    if (store.state().phase !== 'ready') {
      return failed(problemOf('E_PHASE', t('frame-no-run')));
    }
    await untilNotified(store, work);
    return status();
  };
  return {
    load: ({ scenario, at }) => opened(store, load(scenario, { at })),
    reset: () => opened(store, reset()),
    restore: async ({ results }) => {
      await services.restore(
        Object.fromEntries(results.map(({ task, given, right }) => [task, { given, right }])),
      );
      return store.state().lesson ? done() : failed(problemOf('E_PHASE', t('lesson-no-lesson')));
    },
    play: () => running(() => store.dispatch({ type: 'play', on: true })),
    pause: () => running(() => store.dispatch({ type: 'play', on: false })),
    step: ({ by = 1 }) => running(() => store.dispatch({ type: 'seek', t: stepFrom(store, by) })),
    seek: ({ t: tick }) => running(() => store.dispatch({ type: 'seek', t: tick })),
    select: async ({ node }) => {
      await untilReady(store);
      const n = store.run()?.trace.header.n;
      if (n && node !== null && (node < 0 || node >= n)) {
        return refused('node', String(node), `0–${n - 1}`);
      }
      return running(() =>
        store.dispatch({
          type: 'select',
          target: node === null ? null : { kind: 'node', id: node },
        }),
      );
    },
    speed: ({ speed }) => {
      store.dispatch({ type: 'speed', speed });
      return status();
    },
    getState: status,
    getResult: async () => {
      await untilReady(store);
      const run = store.state().phase === 'ready' ? store.run() : null;
      if (run) return run.report.verdict ? done(outcomeOf(run)) : failed(failureOf(run));
      return failed(problemIn(store.state()) ?? problemOf('E_PHASE', t('frame-no-run')));
    },
    getSnapshot: ({ form }) => snapshot(services, form),
    setTheme: ({ theme }) => {
      store.dispatch({ type: 'theme', theme });
      return done();
    },
    setLang: ({ lang }) => setLanguage(services, lang),
  };
}
