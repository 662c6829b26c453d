// Turns the codes that the core returns (errors, notices, violations, help for settings) into text
// in the user's language. The UI texts are in crate/core/translations. A text's variables are
// filled from the other fields of the object that holds the code.

import {
  formatNumber,
  hasTranslation,
  inEnglish,
  tIfDefined,
  translationKeySuffixes,
  t,
} from './index.js';

/** @import { Allowed, InputError, FaultReport, Limit, Notice } from '../pkg/types.js' */
/** @import { StoryStep, Violation } from '../pkg/types.js' */

/**
 * Formats one field of an object from the core as an argument for a UI text. Numbers are not
 * localized, because the user may have to type them into a scenario.
 * @param {any} value
 * @returns {string | null} null for a value that has no text form
 */
function fieldText(value) {
  if (Array.isArray(value)) return value.map(fieldText).join(', ');
  if (typeof value !== 'object') return String(value);
  return hasTranslation(`core-allowed.${value?.type}`) ? allowedText(value) : null;
}

/**
 * Converts the fields of an object from the core, such as an error, into arguments for a UI text.
 * @param {object} record
 */
export const toTranslationArguments = (record) =>
  Object.fromEntries(Object.entries(record).map(([name, value]) => [name, fieldText(value)]));

/**
 * Formats a message count. The core sends counts as strings, because they can exceed the range of a
 * number.
 * @param {string} count
 */
export const formatCount = (count) => (/^\d+$/.test(count) ? formatNumber(BigInt(count)) : count);

/**
 * Describes the allowed values of a setting, such as "a whole number from 1 to 9".
 * @param {Allowed} allowed
 * @returns {string}
 */
export function allowedText(allowed) {
  const args = toTranslationArguments(allowed);
  if (allowed.type.startsWith('messages')) args.max = formatCount(String(args.max));
  return t(`core-allowed.${allowed.type}`, args);
}

/**
 * Translates an input error from the core: what is wrong, and what would be allowed.
 * @param {InputError} error
 * @returns {string}
 */
export function errorText(error) {
  const args = toTranslationArguments(error);
  if (error.code === 'E_COST') args.got = formatCount(error.got);
  const text = t(`core-errors.${error.reason}`, args);
  const traceback = 'traceback' in error.allowed ? error.allowed.traceback : [];
  if (traceback.length < 2) return text;
  const calls = traceback
    .map((call) => t('core-traceback.call', toTranslationArguments(call)))
    .join(', ');
  return `${text} ${t('core-traceback.calls', { calls })}`;
}

/**
 * Returns the message to show when a request to the core has failed or was refused.
 * @param {{ errors?: InputError[], message: string }} failure
 * @returns {string}
 */
export const requestErrorText = ({ errors = [], message }) =>
  errors.map(errorText).join(' ') || message;

/**
 * Translates a notice from the core.
 * @param {Notice} notice
 */
export const noticeText = (notice) =>
  t(`core-notices.${notice.code}`, toTranslationArguments(notice));

/**
 * Explains why an entry of the scenario's schedule was not applied.
 * @param {FaultReport} fault
 * @returns {string}
 */
export const unappliedFaultText = (fault) =>
  t(`core-missed.${fault.missed ?? 'unreached'}`, toTranslationArguments(fault));

/** At most this many nodes are listed in the text of a violation. */
const LISTED_NODES_MAX = 8;

/**
 * Returns the displayed name of a property, such as "Agreement". A property defined in Python has
 * no translation, so it is named after its function: `invariant_one_leader` becomes "one leader".
 * @param {string} name
 */
export const propertyTitle = (name) =>
  tIfDefined(`core-property.${name}`) ??
  name.replace(/^(invariant|eventually)_(?=.)/, '').replaceAll('_', ' ');

/**
 * Describes one step of the checker's counterexample in the user's language.
 * @param {StoryStep} step
 */
export const counterexampleStepText = (step) =>
  t(`core-story.${step.code}`, { ...toTranslationArguments(step), round: step.round });

/**
 * Describes how a property is violated, and by when.
 * @param {Violation} violation
 * @param {string[]} [names] the custom names of the nodes
 * @returns {string}
 */
export function violationText(
  { property, ms, reason, nodes: ids, values, end, error, item },
  names = [],
) {
  const nodes = ids.map((id) => names[id] || String(id));
  const text = t(`core-violation.${reason}`, {
    ms,
    name: propertyTitle(property),
    nodes: (nodes.length > LISTED_NODES_MAX
      ? [...nodes.slice(0, LISTED_NODES_MAX), '…']
      : nodes
    ).join(', '),
    first: nodes[0],
    about: nodes[1],
    last: nodes.at(-1),
    one: values[0],
    other: values.at(-1),
    item,
    error: error ? errorText(error) : '',
  }).trimEnd();
  return withEndReason(text, { end, ms });
}

/**
 * Extends a violation's text with a sentence about why the run ended, if the violation records
 * that.
 * @param {string} text
 * @param {Pick<Violation, 'end' | 'ms'>} violation
 * @returns {string}
 */
export const withEndReason = (text, { end, ms }) =>
  end ? `${text} ${t(`core-end.${end.code}`, { ...end, ms })}` : text;

/**
 * Returns the message that says which limit ended a run, such as the maximum simulated time.
 * @param {Limit} limit
 * @returns {string}
 */
export const limitText = (limit) => t(`core-limit.${limit.code}`, limit);

/**
 * Returns the name under which an algorithm's help texts and step descriptions are translated. All
 * Python programs in the library share the name `program`.
 * @param {string} algorithm
 */
export const helpKeyPrefix = (algorithm) =>
  hasTranslation(`about-${algorithm}`) && !hasTranslation(`core-algorithms.${algorithm}`)
    ? 'program'
    : algorithm;

/**
 * The help text of a parameter, in the algorithm's own wording if it has one.
 * @param {string} algorithm
 * @param {string} key
 * @returns {string}
 */
export const settingHelp = (algorithm, key) =>
  tIfDefined(`${helpKeyPrefix(algorithm)}-help.${key}`) ?? t(`core-help.${key}`);

/**
 * The translated title of an algorithm.
 * @param {string} name the algorithm's name in scenarios, such as `om`
 * @returns {string}
 */
export const algorithmTitle = (name) => t(`about-${name}`);

const EXAMPLE_BY_TITLE = new Map(
  translationKeySuffixes('example-').map((name) => [inEnglish(`example-${name}`), name]),
);

/**
 * Translates the title of an example. Any other title is returned unchanged.
 * @param {string} title
 * @returns {string}
 */
export const scenarioTitle = (title) =>
  EXAMPLE_BY_TITLE.has(title) ? t(`example-${EXAMPLE_BY_TITLE.get(title)}`) : title;
