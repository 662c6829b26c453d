// What the page says in place of verdicts if the program of a run fails.

import { errorText } from '../i18n/core.js';
import { nodeNamesOf } from './node-names.js';
import { capitalize, t } from '../i18n/index.js';

/** @import { Run } from '../trace/run.js' */

/** @param {Run} run @returns {string} the node, the tick and the error; empty without an error */
export function failureText({ report, trace }) {
  const fault = report.output?.fault;
  if (!fault) return '';
  const node = capitalize(nodeNamesOf(trace.header).name(fault.node));
  return `${t('notice-program-failed', { node, tick: fault.t })} ${errorText(fault.error)}`;
}
