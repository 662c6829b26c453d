// The sentence for each code that the core gives: an error, a notice, what a parameter means. A
// sentence can have places such as {allowed}, which are filled from the message of the core.

import { strings } from './strings.js';

/** @import { Allowed, InputError, InterventionReport, Missed, Notice } from '../pkg/types.js' */
/** @import { SearchReport } from '../pkg/types.js' */

/**
 * @typedef {object} CoreSentences a sentence for every code
 * @property {Record<InputError['reason'], string>} errors
 * @property {Record<Notice['code'], string>} notices
 * @property {Record<Missed, string>} missed
 * @property {Record<Allowed['type'], string>} allowed
 * @property {Record<string, string>} algorithms by name
 * @property {Record<string, string>} help of each key, or of an algorithm's, such as om.n
 * @property {Record<string, string>} units
 * @property {Record<string, string>} measures
 * @property {Record<string, string>} search what is known of the lies that were searched for
 */
/** @type {CoreSentences} */
export const core = strings.core;

/** @param {string} sentence @param {object} message its parameters by name @returns {string} */
const filled = (sentence, message) =>
  sentence.replace(/\{(\w+)\}/g, (_, name) =>
    words(/** @type {Record<string, unknown>} */ (message)[name]),
  );

/** @param {unknown} value @returns {string} */
function words(value) {
  if (Array.isArray(value)) return value.join(', ');
  if (typeof value !== 'object' || value === null) return String(value);
  return filled(core.allowed[/** @type {Allowed} */ (value).type], value);
}

/** @type {(allowed: Allowed) => string} what a value may be, such as "a whole number from 1 to
 * 9" */
export const allowedText = words;

/** @param {InputError} error @returns {string} what is wrong, and what would be allowed */
export const errorText = (error) => filled(core.errors[error.reason], error);

/** @param {Notice} notice @returns {string} */
export const noticeText = (notice) => filled(core.notices[notice.code], notice);

/** @param {InterventionReport} intervention @returns {string} why it changed nothing */
export const missedText = (intervention) =>
  filled(core.missed[intervention.missed ?? 'unreached'], intervention);

/** @param {SearchReport} report @returns {string} what is known of the lies */
export const searchText = (report) =>
  report.says.map((code) => filled(core.search[code], report)).join(' ');

/** The library shares the help texts of a reader's program. @param {string} algorithm */
export const builtInName = (algorithm) => (algorithm in strings.library ? 'program' : algorithm);

/** @param {string} algorithm @param {string} key @returns {string} what the parameter means */
export const helpOf = (algorithm, key) =>
  core.help[`${builtInName(algorithm)}.${key}`] ?? core.help[key];

/** @param {string} name of an algorithm in links @returns {string} its name for readers */
export const algorithmTitle = (name) => strings.library[name]?.title ?? core.algorithms[name];
