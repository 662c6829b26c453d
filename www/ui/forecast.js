// The result of a run that is too large to compute: a formula gives it.

import { COMMANDER } from './node-names.js';
import { valueNumber } from './value.js';
import { strings } from '../i18n/strings.js';

/** @import { Valid } from '../pkg/types.js' */

/** @param {Valid | null | undefined} valid @returns {string} empty if there is no formula for this
 * run */
export function forecastOf(valid) {
  if (!valid?.forecast) return '';
  const { heard, recursive } = valid.forecast;
  const node = heard.findIndex((_, id) => id !== COMMANDER && !valid.bad.includes(id));
  if (node < 0) return '';
  const fold = valueNumber(recursive.decisions[node]);
  return (
    strings.forecastText(heard[node].a, heard[node].r, valueNumber(heard[node].decision)) +
    (fold === null ? '' : ` ${strings.forecastFold(fold)}`)
  );
}
