// The name of a branch: a short text about the intervention that made it.

import { nodeNamesOf } from '../node-names.js';
import { strings } from '../../i18n/strings.js';

/** @import { Intervention } from '../../store/address/interventions.js' */
/** @import { Run } from '../../store/store.js' */

const words = strings.interventions;

/** @param {Run} run @param {string} value its name, x for silence @returns {string} */
export function saidWord({ trace: { header } }, value) {
  if (value === 'x') return words.silence;
  if (value === 'u') return words.noProposal;
  return header.commander === null
    ? value.toUpperCase()
    : words.order(header.values.indexOf(value));
}

/** Interventions that show who is faulty. @type {Intervention['op'][]} */
const TELLING = ['turn', 'say'];

/** @param {Intervention} intervention @param {Run} run @param {boolean} hideTraitors
 * @returns {string} */
export function interventionName(intervention, run, hideTraitors) {
  if (hideTraitors && TELLING.includes(intervention.op)) return words.hidden;
  return words.branch(intervention, nodeNamesOf(run.trace.header), (value) => saidWord(run, value));
}
