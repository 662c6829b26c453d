// What the map and the sweep share: notes on their results, and the formats of shares and means.

import { html } from 'lit';
import { errorText } from '../i18n/core.js';
import { formatNumber, formatPercent, rounded, t } from '../i18n/index.js';
import { labelOf, optionName } from './fields.js';

/** @import { InputError, Valid } from '../pkg/types.js' */

/** @param {Valid} valid @param {string} strategy what the faulty did */
export function behaviourLine(valid, strategy) {
  const text = `${labelOf(valid, 'strategy')}: ${optionName(valid, 'strategy', strategy)}.`;
  return html`<p class="small" data-behaviour=${strategy}><b>${text}</b> ${t('sweep-others')}</p>`;
}

/** @param {Record<string, string>} settings of the runs */
export function fewHonestNote(settings) {
  const count = Number(settings.n) - Number(settings.t);
  if (count !== 0 && count !== 1) return null;
  return html`<div class="small quiet">${t('sweep-honest', { count })}</div>`;
}

/** @param {Record<string, string>} settings @returns {string} such as "n = 4, t = 1" */
export const settingsText = (settings) =>
  Object.entries(settings)
    .map(([key, value]) => `${key} = ${value}`)
    .join(', ');

/** A share and its confidence interval, as arguments of a sentence.
 * @param {{ share: number, low: number, high: number }} estimate */
export const formatShare = ({ share, low, high }) => ({
  share: formatPercent(share),
  low: formatPercent(low),
  high: formatPercent(high),
});

/** @param {number} value */
export const formatDecimal = (value) =>
  formatNumber(rounded(value, 2), { maximumFractionDigits: 20 });

/** @param {{ [key: string]: string }} settings of the runs @param {InputError} fault */
export const programFault = (settings, fault) =>
  html`<p class="program-error" role="alert">${t('map-fault', { cell: settingsText(settings) })} ${errorText(fault)}</p>`;
