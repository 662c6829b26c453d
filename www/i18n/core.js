// Translates the codes that the core returns (errors, notices, violations, parameter help) into
// text for the user. The translations are in crate/cli/translations. Their variables are the other
// fields of the record that holds the code.

import { has, inEnglish, suffixesOf, t } from './index.js';

/** @import { Allowed, InputError, FaultReport, Limit, Notice } from '../pkg/types.js' */
/** @import { StoryStep, Violation } from '../pkg/types.js' */

/**
 * Formats a field of a core record as a translation argument. Numbers are not localized, because
 * the user may have to type them into a scenario.
 * @param {any} value
 * @returns {string | null} null for a value that has no text form
 */
function fieldText(value) {
  if (Array.isArray(value)) return value.map(fieldText).join(', ');
  if (typeof value !== 'object') return String(value);
  return has(`core-allowed.${value?.type}`) ? allowedText(value) : null;
}

/**
 * Converts the fields of a record from the core into translation arguments.
 * @param {object} record
 */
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

/**
 * Translates a notice from the core.
 * @param {Notice} notice
 */
export const noticeText = (notice) => t(`core-notices.${notice.code}`, fieldsOf(notice));

/**
 * @param {FaultReport} fault
 * @returns {string} why a scheduled fault had no effect
 */
export const missedText = (fault) =>
  t(`core-missed.${fault.missed ?? 'unreached'}`, fieldsOf(fault));

/** At most this many nodes are listed in the text of a violation. */
const LISTED_MAX = 8;

/**
 * The title of a property. A property written in Python has no translation, so its function name is
 * used, without the prefix and underscores.
 * @param {string} name
 */
export const titleOfProperty = (name) =>
  has(`core-property.${name}`)
    ? t(`core-property.${name}`)
    : name.replace(/^(invariant|eventually)_(?=.)/, '').replaceAll('_', ' ');

/**
 * Translates a step of a counterexample.
 * @param {StoryStep} step
 */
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
 * @returns {string} the message that a run was cut off by this limit
 */
export const limitText = (limit) => t(`core-limit.${limit.code}`, limit);

/**
 * The name under which an algorithm's help texts and steps are stored. All algorithms of the Python
 * library share those of `program`.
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
 * The translated title of an algorithm.
 * @param {string} name the algorithm's name in scenarios, such as `om`
 * @returns {string}
 */
export const algorithmTitle = (name) => t(`about-${name}`);

const EXAMPLE_BY_TITLE = new Map(
  suffixesOf('example-').map((name) => [inEnglish(`example-${name}`), name]),
);

/**
 * Translates a scenario's title if it is the title of an example, and otherwise returns it
 * unchanged.
 * @param {string} title
 * @returns {string}
 */
export const scenarioTitle = (title) =>
  EXAMPLE_BY_TITLE.has(title) ? t(`example-${EXAMPLE_BY_TITLE.get(title)}`) : title;
