// The runs behind a question about many runs: a square for each, which opens it, and their result
// beside that of a formula.

import { html, nothing } from 'lit';
import { live } from 'lit/directives/live.js';
import { titleOfProperty } from '../i18n/core.js';
import { formatNumber, formatPercent, has, t } from '../i18n/index.js';
import { changedKeys, paramsOf, sameRun, withParams } from '../trace/scenario.js';

/** @import { RunSet } from '../pkg/types.js' */

/** @param {number} value */
const decimal = (value) => formatNumber(value, { maximumFractionDigits: 1 });

/** @param {RunSet} runs */
const factName = ({ fact }) =>
  has(`map-measure.${fact}`) ? t(`map-measure.${fact}`) : titleOfProperty(fact);

/** @param {RunSet} runs @param {string} value @returns {string} what happened in a run */
function resultText(runs, value) {
  const own = `runs-result.${runs.fact}-${value}`;
  if (has(own)) return t(own);
  const status = `runs-status.${value}`;
  return t('runs-result', { fact: factName(runs), value: has(status) ? t(status) : value });
}

/** @param {RunSet} runs @returns {[string, string]} the figure, and what it is */
function summaryOf(runs) {
  const { statistic, values, marked } = runs;
  if (statistic === 'percent') {
    const count = values.filter((value) => value === marked).length;
    return [t('runs-count', { count, all: values.length }), resultText(runs, marked ?? '')];
  }
  const mean = values.reduce((sum, value) => sum + Number(value), 0) / values.length;
  const figure = decimal(statistic === 'mean' ? mean : Number(marked));
  return [figure, t(`runs-statistic.${statistic}`, { fact: factName(runs) })];
}

/** @param {RunSet} runs */
function figures(runs) {
  const { formula, statistic } = runs;
  const [figure, meaning] = summaryOf(runs);
  const expected = (statistic === 'percent' ? formatPercent : decimal)(
    (formula?.mean_pm ?? 0) / 1e3,
  );
  return html`<div class="run-figures">
      <p data-figure="runs"><b>${figure}</b> ${meaning}</p>
      ${formula && html`<p data-figure="formula"><b>${expected}</b> ${t('runs-formula')}</p>`}</div>
    ${formula && html`<p class="quiet small">${t(`runs-formula.${formula.name}`)}</p>`}`;
}

/** Radio buttons: they are one stop for the tab key, and the arrow keys move among them.
 * @param {RunSet} runs @param {number} set @param {string} shown the scenario on the stage
 * @param {(scenario: string) => void} open */
function squares(runs, set, shown, open) {
  const { scenario, seeds, values, marked, statistic } = runs;
  const { seed } = paramsOf(shown);
  const isShown = sameRun(shown, withParams(scenario, { seed }));
  const isGood = marked === 'held';
  const all = values.map((value, i) => {
    const label = t('runs-square', { run: i + 1, result: resultText(runs, value) });
    const sign = statistic !== 'percent' ? value : value !== marked ? '' : isGood ? '✓' : '×';
    return html`<label class="run-square" title=${label}
      data-marked=${value === marked ? (isGood ? 'good' : 'bad') : nothing}>
      <input type="radio" name="runs-${set}" aria-label=${label}
        .checked=${live(isShown && seeds[i] === seed)}
        @click=${() => open(withParams(scenario, { seed: seeds[i] }))}>
      <span aria-hidden="true">${sign}</span></label>`;
  });
  const label = t('runs-heading', { count: values.length });
  return html`<div class="run-squares" role="radiogroup" aria-label=${label}>${all}</div>`;
}

/** @param {readonly RunSet[]} sets @param {string} shown the scenario on the stage
 * @param {(scenario: string) => void} open */
export function runsPart([runs, other], shown, open) {
  if (!runs) return nothing;
  const changes = () =>
    changedKeys(runs.scenario, other.scenario)
      .map((key) => `${key}=${paramsOf(other.scenario)[key] ?? ''}`)
      .filter((pair) => !pair.endsWith('='))
      .join(', ');
  const comparison = () =>
    html`<details><summary>${t('runs-compared', {
      changes: changes(),
      figure: summaryOf(other)[0],
    })}</summary>${squares(other, 1, shown, open)}${figures(other)}</details>`;
  return html`<section class="lesson-runs">
    <p class="lesson-row"><span class="kicker">${t('runs-heading', { count: runs.values.length })}</span>
      <span class="quiet small">${t('runs-heading.hint')}</span></p>
    ${squares(runs, 0, shown, open)}${figures(runs)}${other && comparison()}</section>`;
}
