// The assignment of the run on the page. The key `assignment` of a scenario has its address: the
// name of one that comes with Bivouac, or a packed file with the ending `.toml`. So reloading, Back
// and drafts all keep the assignment.

import { language } from '../../i18n/index.js';
import { pack, unpack } from '../../platform/packed-text.js';
import { decodeValue, withParams } from '../../trace/scenario.js';

/** @import { Assignment } from '../../pkg/types.js' */
/** @import { OpenAssignment, State } from '../../store/state.js' */

/** Longer texts are damaged or hostile. The core has its own, lower limit. */
const SOURCE_BYTES_MAX = 1024 * 1024;

/**
 * @param {string} source the text of a file
 * @returns {string} its address
 */
export const addressOfSource = (source) => `${pack(source)}.toml`;

/**
 * @param {string} address
 * @param {string[]} names of the assignments that come with Bivouac
 * @returns {Promise<string | null>} what the core reads; null if the address is damaged
 */
export const sourceAt = async (address, names) =>
  names.includes(address) ? address : unpack(address.replace(/\.toml$/, ''), SOURCE_BYTES_MAX);

/**
 * @param {State} state
 * @returns {string} empty if the run has no assignment
 */
export const addressInRun = ({ preview }) => decodeValue(preview?.valid?.values.assignment ?? '');

/**
 * @param {State} state
 * @returns {OpenAssignment | null} that of the run
 */
export const assignmentOf = (state) =>
  addressInRun(state) === state.program.assignment?.address ? state.program.assignment : null;

/**
 * @param {Assignment['title']} texts by language
 * @returns {string} the best one for the user
 */
export const translated = (texts) => texts[language] ?? texts.en ?? Object.values(texts)[0] ?? '';

/**
 * @param {string} scenario
 * @param {OpenAssignment} assignment
 * @returns {string} as a run of it
 */
export const within = (scenario, { address, content }) =>
  withParams(scenario, { assignment: address, title: translated(content.title) });
