// The card that says, before a run starts, how many messages it needs and which conditions hold.

import { html } from 'lit';
import * as icons from './icons.js';
import { forecastOf } from './forecast.js';
import { coloredText } from './colored-text.js';
import { errorText } from '../i18n/core.js';
import { strings } from '../i18n/strings.js';

/** @import { Valid, Condition, Nearest, Preview } from '../pkg/types.js' */

/** @param {Condition} condition */
export function condition({ name, left, right, holds }) {
  const known = /** @type {Record<string, typeof strings.condition.bound>} */ ({
    ...strings.votesSettings.condition,
    ...strings.networkSettings.condition,
  });
  const texts = known[name] ?? strings.condition[name === 'n>=3m+1' ? 'bound' : 'traitors'];
  const say = holds ? texts.holds : texts.broken;
  const [one, other] = name === 'm>=traitors' ? [right, left] : [left, right];
  return html`<li class="condition ${holds ? 'condition-holds' : 'condition-broken'}"
    data-condition=${name}>${holds ? icons.verdict.held : icons.verdict.violated}
    <span>${say(String(one), String(other))}</span></li>`;
}

/** For how many faulty peers a program is written. Nobody knows whether it copes with them.
 * @param {Condition} condition */
const aim = ({ left, right }) =>
  html`<li class="condition">${strings.program.aim(left, right)}</li>`;

/** @param {Valid} valid */
export const conditionList = ({ conditions, traits }) =>
  html`<ul class="conditions">${conditions.map(traits.editable ? aim : condition)}</ul>`;

/** How many messages a run sends. @param {Valid['cost']} cost */
export const messageCount = ({ exact, messages }) =>
  (exact ? strings.exactly : strings.about)(messages);

/** Why a scenario cannot run. @param {Preview | null} preview @returns {string} */
export function refusalOf(preview) {
  const wrong = preview?.errors.find(({ code }) => code !== 'E_COST');
  if (wrong) return errorText(wrong);
  const cost = preview?.valid?.cost;
  if (!cost) return '';
  const refused = cost.exact ? strings.refusedCount : strings.refusedEstimate;
  return refused(cost.messages, cost.limit);
}

/** @param {Nearest[]} nearest @param {(changes: Record<string, string | null>) => void} change */
function offers(nearest, change) {
  if (nearest.length === 0) return null;
  return html`<p>${strings.nearest}</p><p class="offers">${nearest.map(
    (one) => html`
    <button type="button" class="ghost" data-nearest=${one.key}
      @click=${() => change({ [one.key]: String(one.value) })}>${strings.nearestValue(
        one.key,
        String(one.value),
        one.messages,
      )}</button>`,
  )}</p>`;
}

/** @param {Valid} valid */
function outlook(valid) {
  const text = forecastOf(valid);
  return text ? html`<p class="forecast" data-forecast>${coloredText(text)}</p>` : null;
}

/**
 * @param {Valid} valid
 * @param {(changes: Record<string, string | null>) => void} change
 */
export function costCard(valid, change) {
  const { cost, traits } = valid;
  const refused = cost.band === 'refuse';
  // Nobody knows how many messages a reader's program sends, so a small estimate is not shown.
  const unknown = traits.editable && !traits.payments && ['draw', 'run'].includes(cost.band);
  return html`<section class="cost cost-${cost.band}" aria-live="polite">
    ${unknown ? null : html`<p class="cost-count">${messageCount(cost)}</p>`}
    ${
      refused
        ? html`<p>${strings.beyond}</p>
      ${offers(cost.nearest, change)}${outlook(valid)}`
        : null
    }
    ${cost.band === 'ask' ? html`<p>${strings.askFirst}</p>` : null}
    ${
      valid.values.rule === 'flat'
        ? html`<p class="small">${strings.noTheorem}</p>`
        : conditionList(valid)
    }</section>`;
}
