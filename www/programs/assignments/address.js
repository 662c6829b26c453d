// Identifies the programming assignment of the displayed run. The scenario key `assignment` holds
// its address: the name of a built-in assignment, or a compressed file with the suffix `.toml`.
// Because the address is part of the scenario, it survives reloading, Back and drafts.

import { language } from '../../i18n/index.js';
import { pack, unpack } from '../../platform/packed-text.js';
import { decodeValue, withParams } from '../../trace/scenario.js';

/** @import { Assignment } from '../../pkg/types.js' */
/** @import { OpenAssignment, State } from '../../store/state.js' */

/**
 * The maximum size of a decompressed assignment, as a guard against damaged or hostile links. The
 * core has its own, lower limit.
 */
const SOURCE_BYTES_MAX = 1024 * 1024;

/**
 * The address of an assignment file: its compressed text with the suffix `.toml`.
 * @param {string} source
 * @returns {string}
 */
export const addressOfSource = (source) => `${pack(source)}.toml`;

/**
 * Resolves an assignment's address.
 * @param {string} address
 * @param {string[]} names the names of the built-in assignments
 * @returns {Promise<string | null>} a built-in name or the file's text, for the core; null if the
 *   address is damaged
 */
export const sourceAt = async (address, names) =>
  names.includes(address) ? address : unpack(address.replace(/\.toml$/, ''), SOURCE_BYTES_MAX);

/**
 * The address of the displayed run's assignment.
 * @param {State} state
 * @returns {string} empty if the run has no assignment
 */
export const addressInRun = ({ preview }) => decodeValue(preview?.valid?.values.assignment ?? '');

/**
 * @param {State} state
 * @returns {OpenAssignment | null} the loaded assignment, if it belongs to the displayed run
 */
export const assignmentOf = (state) =>
  addressInRun(state) === state.program.assignment?.address ? state.program.assignment : null;

/**
 * @param {Assignment['title']} texts by language
 * @returns {string} the text in the user's language, or else in English or any other
 */
export const translated = (texts) => texts[language] ?? texts.en ?? Object.values(texts)[0] ?? '';

/**
 * Marks a scenario as belonging to an assignment, by setting its keys `assignment` and `title`.
 * @param {string} scenario
 * @param {OpenAssignment} assignment
 * @returns {string}
 */
export const within = (scenario, { address, content }) =>
  withParams(scenario, { assignment: address, title: translated(content.title) });
