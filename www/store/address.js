// Turns the state into a link, and a link into a state. The fragment of a link holds one of:
// - a scenario: `#v=2&alg=om`
// - a comparison of two scenarios: `#v=2&alg=om&compare=v%3D2%26alg%3Dom…`
// - a step of a built-in lesson: `#lesson=three-generals.2`, or `#lesson=practice.2&seed=7`
// - the compressed text of a custom lesson, and its step: `#lesson-text=7Vdt….2`
// The page's parameters follow, such as `&view=diagram&node=2`.

import { readLink, writeLink } from '../platform/link.js';
import { parseParams, withoutParams, withParams } from '../scenario/text.js';
import { formatScenarioTime } from '../trace/time.js';
import { CHART_KEYS, chartOptions } from './chart.js';
import { shownCounterexample } from './counterexample.js';
import { INITIAL_STATE } from './state.js';

/** @import { State } from './state.js' */

/** The maximum length of a link's fragment, in characters. The core rejects anything longer. */
export const LINK_LENGTH_MAX = 1024 * 1024;

/** The views of the "Diagram" tab. */
export const DIAGRAM_VIEWS = ['blocks', 'diagram', 'spacetime'];

/**
 * Returns the tick at which a link opens if it specifies no time. This is normally the start, but a
 * link to a diagram opens at the end, because diagrams are empty at the start of a run.
 * @param {string} [view] the view that the link names
 */
export const defaultStartTick = (view = '') => (DIAGRAM_VIEWS.includes(view) ? Infinity : 0);

/**
 * How the user looks at a run, apart from the playhead.
 * @typedef {Pick<State, 'view' | 'stage' | 'selection' | 'entry' | 'headline'> & { isCounterexample: boolean,
 *   chart: Record<string, string> }} Look `chart` has the link's parameters for "Many runs", which
 *   can be read only once the scenario is parsed
 */

/**
 * Returns the parameters that say how the user looks at the run. Defaults are omitted.
 * @param {State} state
 * @returns {import('../scenario/text.js').Changes}
 */
function lookOptions(state) {
  const { view, selection, entry, headline, stage, preview } = state;
  const { layout, follow, around, branch, form } = stage;
  return {
    view: [INITIAL_STATE.view, 'stage'].includes(view) ? null : view,
    layout,
    follow,
    around,
    branch,
    form,
    ...(selection && { [selection.kind]: selection.id }),
    entry: headline === 'event' ? headline : entry,
    // The counterexample of a built-in algorithm looks like any other run.
    counterexample: preview?.parsed?.has_program && shownCounterexample(state) ? 'on' : null,
    ...(view === 'many-runs' && { ...chartOptions(state), point: stage.point }),
  };
}

/**
 * The inverse of `lookOptions`. A malformed value counts as the default.
 * @param {URLSearchParams} options
 * @returns {Look}
 */
export function readLook(options) {
  const word = (/** @type {string} */ key) => /^[a-z\d-]{1,40}$/.exec(options.get(key) ?? '')?.[0];
  const number = (/** @type {string} */ key) =>
    /^\d+$/.test(word(key) ?? '') ? Number(word(key)) : null;
  const kind = number('node') === null ? 'message' : 'node';
  const id = number(kind);
  const stageKeys = ['layout', 'follow', 'around', 'branch', 'form', 'point'];
  return {
    view: word('view') ?? INITIAL_STATE.view,
    stage: Object.fromEntries(stageKeys.map((key) => [key, word(key)])),
    selection: id === null ? null : { kind, id },
    entry: number('entry'),
    headline: word('entry') === 'event' ? 'event' : null,
    isCounterexample: word('counterexample') === 'on',
    chart: Object.fromEntries([...options].filter(([key]) => CHART_KEYS.includes(key)).reverse()),
  };
}

/**
 * Returns the fragment (without #) that reproduces what the user sees. In a lesson, it names the
 * current step.
 * @param {State} state
 * @param {(scenario: string) => string} [seal] prepares each scenario for its journey, for example
 *   by adding a checksum
 * @returns {string}
 */
export function linkFragment(state, seal = (scenario) => scenario) {
  const { phase, scenario, preview, lesson, comparison } = state;
  if (lesson) return lessonAddress(lesson);
  if (!scenario) return '';
  const defaultTick = defaultStartTick(state.view);
  const tick = phase === 'ready' ? state.now : (preview?.parsed?.at ?? defaultTick);
  // Omit `at` if the scenario would open at this tick anyway.
  const at = tick === defaultTick ? null : formatScenarioTime(tick);
  return withParams(seal(withParams(scenario, { at })), {
    compare: comparison && seal(comparison.scenario),
    ...lookOptions(state),
  });
}

/**
 * Returns the link that opens `fragment` on the full page. It has a language or a theme only if the
 * page's own URL has one.
 * @param {string} href the page's own URL
 * @param {State} state
 * @returns {string | null} null if the fragment is too long for a link
 */
export function linkTo(href, state, fragment = linkFragment(state)) {
  if (fragment.length > LINK_LENGTH_MAX) return null;
  const { page, options } = readLink(href);
  const theme = options.has('theme') ? state.theme : null;
  return writeLink(page, withParams(fragment, { lang: options.get('lang'), theme }));
}

/**
 * Returns the parameters that make the page an embedded one. Without its tabs, the page keeps the
 * view that it was opened with.
 * @param {string} href
 * @returns {Record<string, string | null>}
 */
export function frameOptions(href) {
  const { options } = readLink(href);
  const keys = ['controls', 'autoplay', 'slide', 'exits', 'counted', 'resume'];
  if (['basic', 'none'].includes(options.get('controls') ?? '')) keys.push('view');
  return Object.fromEntries(keys.map((key) => [key, options.get(key)]));
}

/**
 * Returns the URL that shows the state again after a reload: its link, with the page's frame options.
 * It keeps the user's chart while another tab is open.
 * @param {string} href the page's own URL
 * @param {State} state
 * @returns {{ href: string, text: string | null }} `text` is the fragment, if the URL cannot hold it
 */
export function ownAddress(href, state) {
  const frame = frameOptions(href);
  const shown = 'view' in frame ? { ...state, view: frame.view ?? 'stage' } : state;
  const text = withParams(linkFragment(shown), {
    ...(state.chart && chartOptions(state)),
    ...frame,
  });
  const link = linkTo(href, state, text);
  if (link) return { href: link, text: null };
  return { href: String(linkTo(href, state, withParams('', frame))), text };
}

/**
 * Splits the `compare` parameter off a scenario. A text without it is returned unchanged.
 * @param {string} text
 * @returns {{ text: string, compare?: string }}
 */
export function splitComparison(text) {
  const { compare } = parseParams(text);
  return compare ? { text: withoutParams(text, ['compare']), compare } : { text };
}

/**
 * Whether a link works only on this machine, because it is a `file:` URL or has a loopback address.
 * @param {string} link
 */
export function isLocalLink(link) {
  const { protocol, hostname } = new URL(link);
  return (
    protocol === 'file:' ||
    /(^|\.)localhost$|^127(\.\d+){3}$|^0\.0\.0\.0$|^\[::1?\]$/.test(hostname)
  );
}

/**
 * @typedef {{ name: string, packed: string, step: number, seed?: string | null }} LessonAddress a
 *   built-in lesson (`name`) or the compressed text of a custom one (`packed`); the other field is empty. `step`
 *   counts from 0
 */

/**
 * Returns the URL fragment for a step of a lesson. A custom lesson always gets a step number.
 * Without one, its compressed text could leave punctuation at the end of the link, and chat tools
 * would strip that off.
 * @param {LessonAddress} lesson
 * @returns {string} the fragment, without #
 */
export function lessonAddress({ name, packed, step, seed }) {
  const ending = seed ? `&seed=${seed}` : '';
  if (packed) return `lesson-text=${packed}.${step + 1}${ending}`;
  return `lesson=${name}${step > 0 ? `.${step + 1}` : ''}${ending}`;
}

/**
 * Parses a fragment such as `lesson=three-generals.2`. Returns null if it names no lesson.
 * @param {string} text a fragment
 * @returns {LessonAddress | null}
 */
export function parseLessonAddress(text) {
  const match = /^lesson(-text)?=([\w-]+)(?:\.(\d{1,2}))?(?:&seed=(\d+))?$/.exec(text);
  if (!match) return null;
  const [, isText, value, step, seed] = match;
  return {
    name: isText ? '' : value,
    packed: isText ? value : '',
    step: Math.max(Number(step ?? 1), 1) - 1,
    ...(seed && { seed }),
  };
}

/**
 * Extracts the assignment from a fragment such as `assignment=floodset`.
 * @param {string} text a fragment
 * @returns {string | undefined} the name of a built-in assignment, or a compressed assignment file
 */
export const parseAssignmentAddress = (text) => /^assignment=([^&]+)$/.exec(text)?.[1];
