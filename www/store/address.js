// Parses and builds the page's URLs. The fragment of a URL holds one of:
// - a scenario: `#v=2&alg=om`
// - a comparison of two scenarios: `#v=2&alg=om&compare=v%3D2%26alg%3Dom…`
// - a step of a built-in lesson: `#lesson=three-generals.2`, or `#lesson=practice.2&seed=7`
// - the compressed text of a custom lesson, and its step: `#lesson-text=7Vdt….2`

import { PAGE_PARAMETERS } from '../platform/browser.js';
import {
  withStartTick,
  decodeValue,
  parseParams,
  withoutParams,
  withParams,
} from '../trace/scenario.js';
import { INITIAL_STATE } from './state.js';

/** @import { State } from './state.js' */

/** The maximum length of a link's fragment, in characters. The core rejects anything longer. */
export const LINK_LENGTH_MAX = 1024 * 1024;

/** @typedef {{ text: string, tooLong: boolean }} LinkText */

/**
 * Extracts the scenario text from a URL's fragment, or from its query parameter `s`.
 * @param {string} href
 * @returns {LinkText} `text` is empty if the URL has none, or if it is too long
 */
export function readLink(href) {
  const [address] = href.split('#', 1);
  const text = href.slice(address.length + 1) || scenarioInQuery(address);
  return text.length <= LINK_LENGTH_MAX ? { text, tooLong: false } : { text: '', tooLong: true };
}

/**
 * Query parameters that say how the page displays a run: the open tab, the stage's layout, the
 * payment or lieutenant that it follows, and the selected block, branch and node. They do not affect the run
 * itself.
 */
const VIEW_OPTIONS = /** @type {const} */ ([
  'view',
  'layout',
  'follow',
  'around',
  'branch',
  'node',
]);

/**
 * Some tools remove the fragment of a link, so `?s=` can contain a scenario too: escaped as one
 * value, or unescaped with its other pairs after it.
 * @param {string} address
 */
function scenarioInQuery(address) {
  const rest = /[?&]s=(.*)/s.exec(address)?.[1] ?? '';
  const [value] = rest.split('&', 1);
  const text = withoutParams(rest, PAGE_PARAMETERS);
  return /%26/i.test(value) || text === value ? decodeValue(value) : text;
}

/** The views of the "Diagram" tab. */
export const DIAGRAM_VIEWS = ['blocks', 'diagram', 'spacetime'];

/**
 * Returns the tick at which a link opens if it specifies no time. This is normally the start, but a
 * link to a diagram opens at the end, because diagrams are empty at the start of a run.
 * @param {string} [view] the view that the link names
 */
export const defaultStartTick = (view = '') => (DIAGRAM_VIEWS.includes(view) ? Infinity : 0);

/**
 * Returns the URL fragment (without #) that reproduces the current run and playhead. In a lesson,
 * the fragment names the current step instead.
 * @param {State} state
 * @param {string} [view] the view that the link will name
 * @returns {string}
 */
export function linkFragment(state, view) {
  const { phase, scenario, preview, lesson } = state;
  if (lesson) return lessonAddress(lesson);
  if (!scenario) return '';
  const defaultTick = defaultStartTick(view);
  const tick = phase === 'ready' ? state.now : (preview?.parsed?.at ?? defaultTick);
  return withComparison(withStartTick(scenario, tick, defaultTick), state.comparison?.scenario);
}

/**
 * Adds the `compare` parameter to a scenario, so that the page shows two runs side by side.
 * @param {string} text a scenario
 * @param {string} [compare] the scenario of the earlier run; undefined removes the parameter
 */
export const withComparison = (text, compare) => withParams(text, { compare });

/**
 * Splits the `compare` parameter off a scenario. This is the inverse of `withComparison`. A text
 * without that parameter is returned unchanged.
 * @param {string} text
 * @returns {{ text: string, compare?: string }}
 */
export function splitComparison(text) {
  const { compare } = parseParams(text);
  return compare ? { text: withoutParams(text, ['compare']), compare } : { text };
}

/**
 * The URL that reproduces the current run and playhead, or the current step of a lesson.
 * @param {string} href
 * @param {State} state
 * @returns {string | null} null if the scenario is too long for a link
 */
export function linkTo(href, state) {
  return buildLink(href, linkFragment(state));
}

/**
 * Builds a link to the page with `text` as its fragment.
 * @param {string} href the page's own URL
 * @param {string} text
 * @param {ViewOptions} [options] view options, if the link should contain them
 * @returns {string | null} null if `text` is longer than `LINK_LENGTH_MAX`
 */
export function buildLink(href, text, options = {}) {
  const address = new URL(href);
  for (const key of ['s', ...VIEW_OPTIONS]) address.searchParams.delete(key);
  for (const [key, value] of Object.entries(options)) address.searchParams.set(key, value);
  address.hash = '';
  return text.length <= LINK_LENGTH_MAX ? `${address.href.replace(/#$/, '')}#${text}` : null;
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

/** @typedef {Partial<Record<(typeof VIEW_OPTIONS)[number], string>>} ViewOptions */

/**
 * Returns the URL query parameters that describe how the run is displayed: the open tab, the
 * stage's options and the selected node. Defaults are omitted.
 * @param {State} state
 * @returns {ViewOptions}
 */
export function toViewOptions({ view, selection, stage: { layout, follow, around, branch } }) {
  return {
    ...(view !== INITIAL_STATE.view && { view }),
    ...(layout && { layout }),
    ...(follow && { follow }),
    ...(around && { around }),
    ...(branch && { branch }),
    ...(selection?.kind === 'node' && { node: String(selection.id) }),
  };
}

/**
 * Reads the open tab, the stage's options and the selected node from a URL.
 * @param {string} href
 * @returns {Pick<State, 'view' | 'stage' | 'selection'>}
 */
export function readViewOptions(href) {
  const query = new URL(href).searchParams;
  const [view = INITIAL_STATE.view, layout, follow, around, branch, node = ''] = VIEW_OPTIONS.map(
    (key) => /^[a-z\d-]{1,40}$/.exec(query.get(key) ?? '')?.[0],
  );
  return {
    view,
    stage: { layout, follow, around, branch },
    selection: /^\d+$/.test(node) ? { kind: 'node', id: Number(node) } : null,
  };
}
