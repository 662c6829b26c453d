// Lists the settings that can be an axis of a chart, suggests values for them, and names both.

import { range } from 'd3-array';
import { formatNumber, formatPercent, t, tIfDefined } from '../../i18n/index.js';
import { amountOf, currentValue, suggestedAxis } from '../../store/chart.js';
import { durationText } from '../../store/controls.js';
import { relevantParams } from '../../store/relevant-settings.js';
import { optionLabel, settingLabel } from '../../store/setting-labels.js';
import { clamp } from '../../trace/clamp.js';
import { baseAlgorithm, paramType, parseAmount } from '../../scenario/text.js';
import { formatScenarioTime, parseTime, SECOND } from '../../trace/time.js';

/** @import { Description, Param, ParsedScenario } from '../../pkg/types.js' */
/** @import { ManyRuns } from '../../store/algorithm-ui.js' */

/** The suggested values of an amount that is not small are these multiples of its current value. */
const FACTORS = [0.25, 0.5, 1, 2, 4];
const SMALL_COUNT = 6;

/**
 * Suggests values for a setting from its declaration.
 * @param {Param['kind']} kind
 * @param {number} current NaN if the scenario has no amount for it
 * @returns {(number | string)[] | null} null if the setting is no number, time or choice
 */
function valuesOfKind(kind, current) {
  /** @type {(min: number, max: number, amount: number) => number[]} */
  const around = (min, max, amount) => [
    ...new Set(FACTORS.map((factor) => clamp(Math.round(factor * amount), min, max))),
  ];
  switch (kind.type) {
    case 'choice':
    case 'choice_or_value':
      return kind.values;
    case 'share':
      return [0, 0.1, 0.2, 0.3, 0.4, 0.5];
    case 'time':
      return around(parseAmount(kind.min), parseAmount(kind.max), current || SECOND).map(
        formatScenarioTime,
      );
    case 'count':
      return [0, 1, 2, 3];
    case 'int': {
      const { min } = kind;
      const max = Number(kind.max);
      if (current > min + SMALL_COUNT) return around(min, max, current);
      return range(min, Math.min(max + 1, min + SMALL_COUNT));
    }
    default:
      return null;
  }
}

/**
 * Lists the axes that the user can choose: first those that the algorithm suggests, then every other
 * number, time or choice that has an effect on the scenario.
 * @param {ParsedScenario} parsed
 * @param {ManyRuns} offer
 * @param {Description | null} description
 * @returns {Map<string, string>} for each key, its axis with suggested values
 */
export function offeredAxes(parsed, offer, description) {
  const axes = new Map(
    Object.keys(offer.axes).map((key) => [key, suggestedAxis(key, parsed, offer)]),
  );
  for (const { key, kind, role } of description ? relevantParams(description, parsed, {}) : []) {
    const values = valuesOfKind(kind, amountOf(key, currentValue(key, parsed, offer)));
    if (values && role !== 'seed' && !axes.has(key))
      axes.set(key, suggestedAxis(key, parsed, offer, values));
  }
  return axes;
}

/**
 * Returns the title of an axis.
 * @param {ParsedScenario} parsed
 * @param {string} key one key, or several that are joined by hyphens
 */
export const axisLabel = (parsed, key) =>
  tIfDefined(`runs-setting-${baseAlgorithm(parsed.algorithm)}-${key}`) ??
  tIfDefined(`runs-setting-${key}`) ??
  settingLabel(parsed, key.split('-')[0]);

/**
 * Formats a value of a setting, with its unit.
 * @param {ParsedScenario} parsed
 * @param {string} key
 * @param {string} value
 */
export function valueLabel(parsed, key, value) {
  const amount = amountOf(key, value);
  if (Number.isNaN(amount)) return optionLabel(parsed, key, value);
  if (parseTime(value) !== null) return durationText(value);
  // A share of the weights, such as a third, has no exact digits.
  if (paramType(key) === 'weights') return formatPercent(amount);
  const isShare = value.endsWith('%') || paramType(key) === 'share';
  const digits = formatNumber(isShare ? 100 * amount : amount, { maximumFractionDigits: 6 });
  return isShare ? t('language-percent', { value: digits }) : digits;
}
