// The parameters of a frame, and what they hide and lock. Unknown parameters are ignored. For a
// wrong value there is a notice, and the default is used.

import { t } from '../i18n/index.js';
import { parameters } from '../pkg/messages.js';
import { paramsOf, withParams } from '../trace/scenario.js';

/** @import { Parameter, Presentation, Problem } from '../pkg/messages.js' */
/** @import { Action, State } from '../store/state.js' */

/** @typedef {Record<string, string[]>} Known the allowed values of some parameters */

const GOT_MAX = 40;

/** @param {string} key @param {string} text @param {string} allowed @returns {Problem} */
function badValue(key, text, allowed) {
  const got = text.length > GOT_MAX ? `${text.slice(0, GOT_MAX)}…` : text;
  const used = parameters[/** @type {keyof Presentation} */ (key)]?.default;
  const id = used === undefined ? 'frame-bad-value' : 'frame-bad-value-replaced';
  const message = t(id, { key, got, allowed, used: String(used) });
  return { code: 'E_VALUE', key, message, estimate: null };
}

/** @param {string} text @returns {boolean} whether it is an origin as browsers write it */
function isOrigin(text) {
  try {
    return new URL(text).origin === text;
  } catch {
    return false;
  }
}

/** The allowed values as text. @param {string} key @param {Parameter} parameter
 * @param {Known} known
 * @returns {string} */
function allowedFor(key, parameter, known) {
  if (key === 'origin') return t('frame-an-origin');
  const values = parameter.enum ?? known[key];
  if (values) return values.join(', ');
  const { minimum: min = 0, maximum: max } = parameter;
  return t(max === undefined ? 'frame-number-from' : 'frame-number-between', { min, max });
}

/** @param {string} key @param {Parameter} parameter @param {string} text @param {Known} known
 * @returns {string | number | null} null if it cannot be used */
function valueOf(key, parameter, text, known) {
  if (parameter.enum?.includes('on') && text === '') return 'on';
  if (parameter.enum) return parameter.enum.find((one) => String(one) === text) ?? null;
  if (parameter.type === 'integer') {
    const number = /^\d{1,15}$/.test(text) ? Number(text) : -1;
    const { minimum = 0, maximum = Infinity } = parameter;
    return number >= minimum && number <= maximum ? number : null;
  }
  if (key === 'origin') return isOrigin(text) ? text : null;
  return known[key]?.includes(text) ? text : null;
}

/** Checks values that depend on each other.
 * @param {Record<string, any>} options @param {Problem[]} problems */
function checkRanges(options, problems) {
  if (options.to !== undefined && options.to <= (options.from ?? 0)) {
    problems.push(
      badValue('to', String(options.to), t('frame-number-from', { min: (options.from ?? 0) + 1 })),
    );
    delete options.to;
  }
  if (options['min-height'] > options['max-height']) {
    const allowed = t('frame-number-from', { min: options['min-height'] });
    problems.push(badValue('max-height', String(options['max-height']), allowed));
    options['max-height'] = Math.max(
      options['min-height'],
      Number(parameters['max-height'].default),
    );
  }
}

/**
 * @param {URLSearchParams} query
 * @param {Known} known
 * @returns {{ options: Presentation, problems: Problem[] }}
 */
export function readPresentation(query, known) {
  /** @type {Problem[]} */
  const problems = [];
  /** @type {Record<string, any>} */
  const options = {};
  for (const [key, text] of query) {
    if (!Object.hasOwn(parameters, key)) continue;
    const parameter = parameters[/** @type {keyof Presentation} */ (key)];
    const value = valueOf(key, parameter, text, known);
    if (value === null) problems.push(badValue(key, text, allowedFor(key, parameter, known)));
    else options[key] = value;
  }
  for (const [key, { default: fallback }] of Object.entries(parameters)) {
    if (fallback !== undefined) options[key] ??= fallback;
  }
  checkRanges(options, problems);
  return { options, problems };
}

// Which parts of the page a frame does not show. The names are those that `hasPart` of the store
// is asked for.

/** Parts that only the whole page has, to which the frame links. */
const ONLY_WHOLE_PAGE = [
  'lessons',
  'lessonEditor',
  'selectionLink',
  'drop',
  'undo',
  'map',
  'algorithm',
  'sweep',
  'glossary',
  'guides',
  'search',
  'check',
  'embed',
  'findInLog',
  'ownProgram',
  'drafts',
];
/** What embed.html does not show when it is opened as a whole page: a link to itself, the dialog
 * that embeds a run, because its policy forbids frames, the editors and drafts, and the guides,
 * which are other files. */
export const WHOLE_PAGE = ['openPage', 'embed', 'ownProgram', 'lessonEditor', 'drafts', 'guides'];
const DIALOGS = ['gallery', 'help', 'share', 'export'];

/** By the parameter `controls`. @type {Record<string, string[]>} */
const HIDDEN = {
  full: [],
  basic: [...DIALOGS, 'header', 'panel', 'settings', 'unsaved'],
  none: [
    ...DIALOGS,
    'header',
    'panel',
    'settings',
    'toolbar',
    'verdicts',
    'timeline',
    'keyboard',
    'unsaved',
  ],
};

/**
 * @param {string} controls
 * @param {string} view with few controls, another view replaces the animation
 * @param {boolean} linked whether the frame links to the whole page
 * @returns {string[]}
 */
export function hiddenParts(controls, view, linked) {
  const hidden = [
    ...ONLY_WHOLE_PAGE,
    ...HIDDEN[controls],
    ...(linked ? [] : ['openPage', 'share', 'export']),
  ];
  if (controls === 'full' || view === 'stage') return hidden;
  return [...hidden.filter((part) => part !== 'panel'), 'stage', 'toolbar'];
}

/** @typedef {(state: State, action: Action) => State} Reduce */

/** @param {Reduce} reduce
 * @returns {Reduce} gives a scenario that the reader edits the seed of the run shown */
export const withSeedLocked = (reduce) => (state, action) => {
  if (action.type !== 'draft' || !state.scenario) return reduce(state, action);
  const text = withParams(action.text, { seed: paramsOf(state.scenario).seed });
  return reduce(state, { ...action, text });
};
