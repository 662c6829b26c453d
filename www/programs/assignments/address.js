// Identifies the programming assignment of the displayed run. The scenario key `assignment` holds
// the assignment's address: the name of a built-in assignment, or the compressed text of an
// assignment file followed by `.toml`. As part of the scenario, the address survives a reload and
// the Back button, and is saved with the user's code.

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
 * Encodes the text of an assignment file as an address, the value for the scenario key
 * `assignment`: the compressed text followed by `.toml`.
 * @param {string} source
 * @returns {string}
 */
export const encodeAssignmentAddress = (source) => `${pack(source)}.toml`;

/**
 * Converts the value of the scenario key `assignment` to what the core needs in order to load that
 * assignment.
 * @param {string} address
 * @param {string[]} names the names of the built-in assignments
 * @returns {Promise<string | null>} a built-in name or the file's text, for the core; null if the
 *   address is damaged
 */
export const decodeAssignmentAddress = async (address, names) =>
  names.includes(address) ? address : unpack(address.replace(/\.toml$/, ''), SOURCE_BYTES_MAX);

/**
 * Returns the displayed scenario's value for the key `assignment`: the name of a built-in
 * programming assignment, or a compressed assignment file.
 * @param {State} state
 * @returns {string} empty if the run has no assignment
 */
export const currentAssignmentAddress = ({ preview }) =>
  decodeValue(preview?.parsed?.values.assignment ?? '');

/**
 * Returns the programming assignment that the user is working on.
 * @param {State} state
 * @returns {OpenAssignment | null} the loaded assignment, if it belongs to the displayed run
 */
export const currentAssignment = (state) =>
  currentAssignmentAddress(state) === state.program.assignment?.address
    ? state.program.assignment
    : null;

/**
 * Picks one language from a text that an assignment file gives in several.
 * @param {Assignment['title']} texts by language
 * @returns {string} the text in the user's language, or else in English or any other
 */
export const inUserLanguage = (texts) =>
  texts[language] ?? texts.en ?? Object.values(texts)[0] ?? '';

/**
 * Marks a scenario as belonging to an assignment, by setting its keys `assignment` and `title`.
 * @param {string} scenario
 * @param {OpenAssignment} assignment
 * @returns {string}
 */
export const withAssignment = (scenario, { address, content }) =>
  withParams(scenario, { assignment: address, title: inUserLanguage(content.title) });
