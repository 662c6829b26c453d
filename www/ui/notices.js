// The sentence about the error with which a program has ended.

import { t, capitalize } from '../i18n/index.js';
import { errorText } from '../i18n/core.js';
import { nodeNamesOf, timeText } from './names.js';
import { tickOf } from '../trace/time.js';

/** @import { Run } from '../trace/run.js' */

/** @param {Run} run @returns {string} the node, the time and the error; empty without an error */
export function failureText({ report, trace }) {
  const fault = report.output?.error;
  if (!fault) return '';
  const node = capitalize(nodeNamesOf(trace.header).name(fault.node));
  const time = timeText(tickOf(fault));
  return `${t('notice-program-failed', { node, time })} ${errorText(fault.error)}`;
}
