// The card of a run of generals that is too large to simulate: the result that the core can compute
// without messages.

import { html } from 'lit';
import { formatNumber, t } from '../../i18n/index.js';
import { titleOf } from '../../ui/names.js';
import { orderLabel, orderNumber } from '../../ui/values.js';
import { ruleColumns } from './details.js';
import { nodeTable } from '../../views/details/parts.js';

/** @import { Valid } from '../../pkg/types.js' */
/** @typedef {Omit<import('../../views/details/parts.js').Context, 'run'> & { run: null }} Context */

/** @param {string} count digits, or a bound such as "> 3.4e38" */
const countText = (count) => (/^\d+$/.test(count) ? formatNumber(BigInt(count)) : count);

/** @param {Context} context @param {Valid} valid */
function result(context, { forecast, loyal_decisions: lemma, cost }) {
  if (forecast) {
    return html`<p class="role">${t('inspector-predicted')}</p>
      ${nodeTable(context, [...forecast.heard.keys()], ruleColumns(forecast.heard, forecast))}`;
  }
  if (!lemma) return html`<p class="quiet">${t('inspector-no-run')}</p>`;
  const { decisions, paths } = lemma;
  const loyal = [...decisions.keys()].filter((node) => decisions[node] !== null);
  const cell = (/** @type {number} */ node) => orderLabel(orderNumber(decisions[node]));
  const text = t('inspector-predicted.lemma', { paths, all: countText(cost.messages) });
  return html`<p class="role">${text}</p>
    ${nodeTable(context, loyal, [{ head: t('inspector-generals.decides'), cell }])}`;
}

/** @param {Context} context @param {Valid} valid */
export const predictionCard = (context, valid) => html`<article class="card">
  <h2>${titleOf(context.state)}</h2>
  ${result(context, valid)}
</article>`;
