// Formats the texts and numbers of the "Many runs" tab. In this module, a "fact" is what a sweep
// records about each run: either a property or a measure.

import { propertyTitle } from '../../i18n/core-texts.js';
import {
  capitalize,
  formatNumber,
  formatPercent,
  roundKeepingExtremes,
  t,
  tIfDefined,
} from '../../i18n/index.js';
import { runCount } from '../../trace/run-count.js';

/** @import { RunSet } from '../../pkg/types.js' */
/** @import { ShownAxis } from './plan.js' */

/** The factor that converts the core's per-mille values (suffix `_pm`) to fractions. */
export const PER_MILLE = 1e-3;

/** @param {number} value */
export const formatDecimal = (value) =>
  formatNumber(roundKeepingExtremes(value, 1), { maximumFractionDigits: 20 });

/**
 * The translated name of a property or measure. A program's `measure_lost_votes` becomes "lost votes".
 * @param {string} fact
 */
export const factName = (fact) =>
  tIfDefined(`runs-fact-${fact}`) ?? propertyTitle(fact.replace(/^measure_(?=.)/, ''));

/**
 * Returns the capital letter for a result that is a node's value, such as A for `a`.
 * @param {string} value the result of a run
 * @returns {string} empty for any other result
 */
export const resultLetter = (value) => (/^[a-z]$/.test(value) ? value.toUpperCase() : '');

/**
 * Describes the result of one run in words.
 * @param {string} fact
 * @param {string} value
 * @returns {string}
 */
export function resultText(fact, value) {
  const specificText = tIfDefined(`runs-fact-${fact}.is-${value}`);
  if (specificText) return specificText;
  if (resultLetter(value)) return t(`runs-fact-${fact}.is`, { value: resultLetter(value) });
  const args = { fact: factName(fact), value };
  return tIfDefined(`runs-value.${value}`, args) ?? t('runs-result', args);
}

/**
 * Returns the name of the quantity that a sweep's chart shows, such as a property or the number of
 * messages.
 * @param {string} fact
 * @param {string | null} [marked] the result to count, such as `held`. It applies only to charts
 *   that show a percentage of runs
 */
export const quantityName = (fact, marked) =>
  !marked || marked === 'held' ? factName(fact) : resultText(fact, marked);

/**
 * Names one point of a chart, such as "Generals: 7, traitors: 2".
 * @param {ShownAxis[]} axes
 * @param {number[]} position its index on each axis
 * @returns {string}
 */
export function cellName(axes, position) {
  const part = (/** @type {ShownAxis} */ axis, /** @type {number} */ i) =>
    t('runs-result', { fact: axis.label, value: axis.labels[position[i]] });
  return capitalize(axes.map(part).join(', '));
}

/**
 * Returns the number that a sweep's chart shows for one combination of settings.
 * @param {RunSet} runs
 * @returns {number | null} a fraction of the runs, or the mean or maximum of their results
 */
export function statisticValue({ statistic, share, mean, marked }) {
  if (statistic === 'percent') return share?.share ?? null;
  return statistic === 'mean' ? mean : Number(marked);
}

/**
 * Counts the runs that have a result.
 * @param {RunSet} runs
 * @param {string} result
 */
export const resultCount = (runs, result) => runCount(runs, (value) => value === result);

/**
 * Counts the runs whose result is not a number. These runs are left out of the mean.
 * @param {RunSet} runs
 * @returns {number}
 */
export const nonNumericCount = (runs) => runCount(runs, (value) => isNaN(Number(value)));

/**
 * Counts the runs that were cut off before their result was known (their result is `open`).
 * @param {RunSet} runs
 * @returns {number} always 0 unless the chart shows a fraction of runs
 */
export const inconclusiveRunCount = (runs) =>
  runs.share && runs.marked !== 'open' ? resultCount(runs, 'open') : 0;

/**
 * Returns true if a percentage ignores the runs that were cut off before they had a result. This is
 * done only for the winner of a vote, because an unfinished vote might never produce one. Every
 * other percentage includes these runs in its total, and is therefore a lower bound.
 * @param {{ fact: string }} runs
 */
export const omitsInconclusiveRuns = ({ fact }) => fact === 'winner';

/**
 * Summarizes the results for one combination of settings.
 * @param {RunSet} runs
 * @returns {[string, string]} the formatted number, and a text that says what it measures
 */
export function summaryTexts(runs) {
  const { fact, statistic, share, marked, outcomes } = runs;
  const figure = statisticValue(runs);
  const all = runCount(runs);
  const errors = resultCount(runs, 'error');
  if (all === 0) return ['', t('runs-none.impossible')];
  if (errors > 0) return [t('runs-count', { count: errors, all }), t('runs-none.error')];
  if (figure === null) return ['', resultText(fact, outcomes[0].value)];
  if (share) {
    const result = resultText(fact, marked ?? '');
    const count = inconclusiveRunCount(runs);
    // A lesson's query counts all of its runs.
    const isOmitted = omitsInconclusiveRuns(runs) && share.of < all;
    const meaning = count > 0 ? t('runs-count.open', { result, count, isOmitted }) : result;
    return [t('runs-count', { count: share.count, all: share.of }), meaning];
  }
  const count = all - nonNumericCount(runs);
  const kind = count < all ? 'some' : statistic;
  return [formatDecimal(figure), t(`runs-statistic.${kind}`, { fact: factName(fact), count })];
}

/**
 * Formats the result that the theory predicts. Returns an empty string if there is no formula.
 * @param {RunSet} runs
 * @param {number | null} [thousandths] the prediction, if it is not that of the main formula
 * @returns {string}
 */
export function expectedText({ formula, statistic }, thousandths = formula?.mean_pm ?? null) {
  if (thousandths === null) return '';
  const format = statistic === 'percent' ? formatPercent : formatDecimal;
  // The core rounds to thousandths, and no formula is exactly 0, so 0 means "less than 0.001".
  return thousandths === 0 ? `< ${format(PER_MILLE)}` : format(thousandths * PER_MILLE);
}

/**
 * Describes the fault-tolerance bound that a combination of settings exceeds.
 * @param {RunSet} runs
 * @returns {string} empty if no bound is exceeded, or if the bound has no translation
 */
export const boundText = ({ beyond }) =>
  tIfDefined(`runs-bound-${beyond?.replace(/\W+/g, '-')}`) ?? '';

/**
 * The text of a point or cell of the chart, for screen readers.
 * @param {string} name
 * @param {RunSet | undefined} runs
 */
export function cellText(name, runs) {
  if (!runs) return `${name}. ${t('runs-none.pending')}`;
  const parts = [
    name,
    summaryTexts(runs).filter(Boolean).join(': '),
    runs.formula && `${expectedText(runs)} ${t('runs-formula')}`,
    boundText(runs) && t('runs-beyond', { bound: boundText(runs) }),
  ];
  return `${parts.filter(Boolean).join('. ')}.`;
}
