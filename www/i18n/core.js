// The text for each code that the core gives: an error, a notice, what a parameter means. The
// translations are in crate/cli/translations, and their variables are the fields that come with the code.

import { has, inEnglish, suffixesOf, t } from './index.js';

/** @import { Allowed, InputError, FaultReport, Limit, Notice } from '../pkg/types.js' */
/** @import { StoryStep, Violation } from '../pkg/types.js' */

/**
 * Numbers stay as a scenario writes them, because the user may have to type them.
 * @param {any} value
 * @returns {string | null} null if no sentence can show it
 */
function fieldText(value) {
  if (Array.isArray(value)) return value.map(fieldText).join(', ');
  if (typeof value !== 'object') return String(value);
  return has(`core-allowed.${value?.type}`) ? allowedText(value) : null;
}

/** @param {object} record of the core */
export const fieldsOf = (record) =>
  Object.fromEntries(Object.entries(record).map(([name, value]) => [name, fieldText(value)]));

/**
 * @param {Allowed} allowed
 * @returns {string} such as "a whole number from 1 to 9"
 */
export const allowedText = (allowed) => t(`core-allowed.${allowed.type}`, fieldsOf(allowed));

/**
 * @param {InputError} error
 * @returns {string} what is wrong, and what would be allowed
 */
export function errorText(error) {
  const text = t(`core-errors.${error.reason}`, fieldsOf(error));
  const traceback = 'traceback' in error.allowed ? error.allowed.traceback : [];
  if (traceback.length < 2) return text;
  const calls = traceback.map((call) => t('core-traceback.call', fieldsOf(call))).join(', ');
  return `${text} ${t('core-traceback.calls', { calls })}`;
}

/** @param {Notice} notice */
export const noticeText = (notice) => t(`core-notices.${notice.code}`, fieldsOf(notice));

/**
 * @param {FaultReport} fault
 * @returns {string} why it changed nothing
 */
export const missedText = (fault) =>
  t(`core-missed.${fault.missed ?? 'unreached'}`, fieldsOf(fault));

/** How many of the nodes that show a violation are listed. */
const LISTED_MAX = 8;

/**
 * A function in Python is titled by its name.
 * @param {string} name
 */
export const titleOfProperty = (name) =>
  has(`core-property.${name}`)
    ? t(`core-property.${name}`)
    : name.replace(/^(invariant|eventually)_(?=.)/, '').replaceAll('_', ' ');

/** @param {StoryStep} step of a counterexample */
export const storyText = (step) =>
  t(`core-story.${step.code}`, { ...fieldsOf(step), round: step.round });

/**
 * @param {Violation} violation
 * @returns {string} how the property is violated, and by when
 */
export function violationText({ property, ms, reason, nodes, values, end, error }) {
  const text = t(`core-violation.${reason}`, {
    ms,
    name: titleOfProperty(property),
    nodes: (nodes.length > LISTED_MAX ? [...nodes.slice(0, LISTED_MAX), '…'] : nodes).join(', '),
    first: nodes[0]?.toString(),
    last: nodes.at(-1)?.toString(),
    one: values[0],
    other: values.at(-1),
    error: error ? errorText(error) : '',
  }).trimEnd();
  return withEnd(text, { end, ms });
}

/**
 * @param {string} text the reason of a violation
 * @param {Pick<Violation, 'end' | 'ms'>} violation
 * @returns {string} followed by why the run has ended, if the violation says it
 */
export const withEnd = (text, { end, ms }) =>
  end ? `${text} ${t(`core-end.${end.code}`, { ...end, ms })}` : text;

/**
 * @param {Limit} limit
 * @returns {string} that the run has ended at it
 */
export const limitText = (limit) => t(`core-limit.${limit.code}`, limit);

/**
 * The library shares the help texts and steps of a user's program.
 * @param {string} algorithm
 */
export const builtInName = (algorithm) =>
  has(`about-${algorithm}`) && !has(`core-algorithms.${algorithm}`) ? 'program' : algorithm;

/**
 * @param {string} algorithm
 * @param {string} key
 * @returns {string} what the parameter means
 */
export function helpOf(algorithm, key) {
  const own = `${builtInName(algorithm)}-help.${key}`;
  return t(has(own) ? own : `core-help.${key}`);
}

/**
 * @param {string} name of an algorithm in links
 * @returns {string} its name for users
 */
export const algorithmTitle = (name) => t(`about-${name}`);

const EXAMPLE_BY_TITLE = new Map(
  suffixesOf('example-').map((name) => [inEnglish(`example-${name}`), name]),
);

/**
 * @param {string} title in a scenario
 * @returns {string} translated, if it is that of an example
 */
export const scenarioTitle = (title) =>
  EXAMPLE_BY_TITLE.has(title) ? t(`example-${EXAMPLE_BY_TITLE.get(title)}`) : title;
