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
import { settingLabel, optionLabel } from '../../store/setting-labels.js';
import { joinSentences } from '../../ui/events.js';

/** @import { RunSet } from '../../pkg/types.js' */
/** @import { Axis } from '../../store/algorithm-ui.js' */

/** The factor that converts the core's per-mille values (suffix `_pm`) to fractions. */
export const PER_MILLE = 1e-3;

/** @param {number} value */
const formatDecimal = (value) =>
  formatNumber(roundKeepingExtremes(value, 1), { maximumFractionDigits: 20 });

/**
 * The translated name of a property or measure.
 * @param {string} fact
 */
export const factName = (fact) => tIfDefined(`runs-fact-${fact}`) ?? propertyTitle(fact);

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
 * Formats one of the values on an axis, including its unit.
 * @param {Axis} axis
 * @param {number} position
 */
export function axisValue({ values, unit }, position) {
  const value = values[position];
  if (unit === 'share') return formatPercent(value);
  return unit === 'ms' ? t('name-milliseconds', { ms: value }) : formatNumber(value);
}

/**
 * Names one combination of settings in a sweep, such as "Generals: 7, traitors: 2".
 * @param {Axis[]} axes
 * @param {number[]} position
 * @returns {string}
 */
export function cellName(axes, position) {
  const part = (/** @type {Axis} */ axis, /** @type {number} */ i) =>
    t('runs-result', { fact: axis.label, value: axisValue(axis, position[i]) });
  return capitalize(axes.map(part).join(', '));
}

/**
 * Returns the caption below a chart. It lists the settings in which the chart's runs differ from
 * the displayed run, and the limits that can end them early.
 * @param {import('./plan.js').Plan} plan
 */
export function settingsText(plan) {
  const { family, adjusted, settings, faultFreeSettings, leftOut, strategy, placement } = plan;
  /** @param {string[]} setting */
  const settingText = ([key, value]) =>
    t('runs-result', { fact: settingLabel(plan, key), value: optionLabel(plan, key, value) });
  const strategyLabel = optionLabel(plan, 'strategy', strategy);
  const labels = leftOut.map((key) => settingLabel(plan, key));
  /** @type {(id: string, items: string[]) => string | false} */
  const listText = (id, items) => items.length > 0 && t(id, { settings: items.join('; ') });
  return joinSentences(
    ...adjusted.map((key) => t('runs-adjusted', { setting: settingLabel(plan, key), family })),
    strategy && t('runs-strategy', { who: settingLabel(plan, 'strategy'), does: strategyLabel }),
    placement && t(`runs-placement.${placement}`),
    listText('runs-settings', settings.map(settingText)),
    listText('runs-settings.fault-free', faultFreeSettings.map(settingText)),
    plan.hasSchedule && t('runs-schedule'),
    listText('runs-left-out', labels),
  );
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
 * Counts the runs whose result is not a number. These runs are left out of the mean.
 * @param {RunSet} runs
 * @returns {number}
 */
export const nonNumericCount = ({ values }) =>
  values.filter((value) => isNaN(Number(value))).length;

/**
 * Counts the runs that were cut off before their result was known (their result is `open`).
 * @param {RunSet} runs
 * @returns {number} always 0 unless the chart shows a fraction of runs
 */
export const inconclusiveRunCount = ({ share, values, marked }) =>
  share && marked !== 'open' ? values.filter((value) => value === 'open').length : 0;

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
  const { fact, statistic, share, marked, values } = runs;
  const figure = statisticValue(runs);
  if (values.length === 0) return ['', t('runs-none.impossible')];
  if (values.includes('error')) {
    const count = values.filter((value) => value === 'error').length;
    return [t('runs-count', { count, all: values.length }), t('runs-none.error')];
  }
  if (figure === null) return ['', resultText(fact, values[0])];
  if (share) {
    const result = resultText(fact, marked ?? '');
    const count = inconclusiveRunCount(runs);
    // A lesson's query counts all of its runs.
    const isOmitted = omitsInconclusiveRuns(runs) && share.of < values.length;
    const meaning = count > 0 ? t('runs-count.open', { result, count, isOmitted }) : result;
    return [t('runs-count', { count: share.count, all: share.of }), meaning];
  }
  const count = values.length - nonNumericCount(runs);
  const kind = count < values.length ? 'some' : statistic;
  return [formatDecimal(figure), t(`runs-statistic.${kind}`, { fact: factName(fact), count })];
}

/**
 * Formats the result that the theory predicts. Returns an empty string if there is no formula.
 * @param {RunSet} runs
 * @returns {string}
 */
export function expectedText({ formula, statistic }) {
  if (!formula) return '';
  const format = statistic === 'percent' ? formatPercent : formatDecimal;
  // The core rounds to thousandths, and no formula is exactly 0, so 0 means "less than 0.001".
  return formula.mean_pm === 0 ? `< ${format(PER_MILLE)}` : format(formula.mean_pm * PER_MILLE);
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
