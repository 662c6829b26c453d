// What a reader has to know about the results of many runs: what the faulty did, whether too few
// were honest to disagree, and whether the reader's program ended with an error.

import { html } from 'lit';
import { errorText } from '../i18n/core.js';
import { strings } from '../i18n/strings.js';
import { labelOf, optionName } from './fields.js';

/** @import { InputError, Valid } from '../pkg/types.js' */

const words = strings.sweepDialog;

/** @param {Valid} valid @param {string} adv what the faulty did */
export function behaviourLine(valid, adv) {
  const { then = 'none', then_adv: later = '' } = valid.values;
  const said = (/** @type {string} */ key, /** @type {string} */ value) =>
    `${labelOf(valid, key)}: ${optionName(valid, key, value)}.`;
  return html`<p class="small" data-behaviour=${adv}><b>${said('adv', adv)}${
    then === 'none' ? '' : ` ${said('then_adv', later)}`
  }</b> ${words.others}</p>`;
}

/** @param {{ [key: string]: string }} settings of the runs */
export const fewHonest = ({ n, t }) =>
  words.few[Number(n) - Number(t)]
    ? html`<div class="small quiet">${words.few[Number(n) - Number(t)]}</div>`
    : null;

/** @param {{ [key: string]: string }} settings of the runs @param {InputError} fault */
export const programFault = (settings, fault) =>
  html`<p class="program-error" role="alert">${strings.map.fault(
    strings.map.name(settings),
  )} ${errorText(fault)}</p>`;
