// Identifies the programming assignment of the displayed run. The scenario key `assignment` holds
// the assignment's address: the name of a built-in assignment, or the compressed text of an
// assignment file followed by `.toml`. Because the address is part of the scenario, it survives a
// reload and the Back button, and is saved with the user's code.

import { language } from '../../i18n/index.js';
import { pack, unpack } from '../../platform/packed-text.js';
import { decodeValue, withParams } from '../../scenario/text.js';

/** @import { Assignment } from '../../pkg/types.js' */
/** @import { OpenAssignment, State } from '../../store/state.js' */

/**
 * The maximum size of a decompressed assignment, as a guard against damaged or hostile links. The
 * core has its own, lower limit.
 */
const SOURCE_BYTES_MAX = 1024 * 1024;

/**
 * Turns an assignment file into an address by compressing its text and appending `.toml`.
 * @param {string} source
 * @returns {string}
 */
export const encodeAssignmentAddress = (source) => `${pack(source)}.toml`;

/**
 * Decodes an assignment's address, so that the core can load the assignment.
 * @param {string} address
 * @param {string[]} names the names of the built-in assignments
 * @returns {Promise<string | null>} the name of a built-in assignment, or the text of an assignment
 *   file; null if the address is corrupt
 */
export const decodeAssignmentAddress = async (address, names) =>
  names.includes(address) ? address : unpack(address.replace(/\.toml$/, ''), SOURCE_BYTES_MAX);

/**
 * Returns the displayed scenario's `assignment` setting. This is either the name of a built-in
 * assignment or a compressed assignment file.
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
 * Picks the best translation of a text from an assignment file.
 * @param {Assignment['title']} texts the translations, keyed by language
 * @returns {string} the text in the user's language, falling back to English and then to any other
 *   language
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
