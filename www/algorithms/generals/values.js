// Names and styles the generals' values: attack and retreat, or those that the scenario has named.
// A value is given by its name from `valueName`, such as `a`, `r` or `c:y`.

import { max } from 'd3-array';
import { estimateTextWidth } from '../../draw/pen.js';
import { FONT_SIZE_MIN } from '../../draw/text-layout.js';
import { valueStyle } from '../../draw/values.js';
import { t } from '../../i18n/index.js';
import { hasNamedOrders, literalOf, valueName, valueNames } from '../../trace/votes.js';

/** @import { Header } from '../../pkg/types.js' */

/**
 * Returns the word for an order, or only its letter if `isSpelledOut` is false. For a named value,
 * both are its name.
 * @param {string} value
 */
export const orderName = (value, isSpelledOut = true) =>
  isSpelledOut && !literalOf(value) ? t(`value-${value}.inline`) : valueStyle(value).letter;

/**
 * Lists the values of a run in the order of display, with the default last.
 * @param {Header} header
 */
export function ordersOf(header) {
  const [fallback, ...named] = valueNames(header);
  return hasNamedOrders(header) ? [...named, fallback] : ['a', 'r'];
}

/**
 * The arguments for a UI text whose wording depends on the values. `default` is the word for the
 * value that replaces a missing message or majority, and `defaultLetter` is its letter.
 * @param {Header} header
 */
export function orderArguments(header) {
  const fallback = valueName(header, 0) === 'n' ? 'n' : 'r';
  return {
    hasNames: hasNamedOrders(header),
    default: orderName(fallback),
    defaultLetter: orderName(fallback, false),
  };
}

/**
 * Says what a general does after deciding on a value, such as "attacks" or "chooses x".
 * @param {string} value
 */
export const actionText = (value) =>
  t(`inbox-so.${['a', 'r'].includes(value) ? value : 'named'}`, { value: orderName(value) });

/**
 * The letter of an order, or a cross for `lost`.
 * @param {string} outcome
 */
export const outcomeLetter = (outcome) => (outcome === 'lost' ? '×' : valueStyle(outcome).letter);

/**
 * The width of the widest letter or name among a run's values, in px at the smallest font size.
 * @param {Header} header
 */
export const letterWidth = (header) =>
  Number(
    max(ordersOf(header), (value) => estimateTextWidth(outcomeLetter(value), FONT_SIZE_MIN, 700)),
  );

/**
 * The style of a tile or disc that shows an order (`order`), or of the text on it (`letter`).
 * @param {'order' | 'letter'} part
 * @param {string} outcome a value, `lost` or `count`
 */
export const tileStyle = (part, outcome) =>
  ['a', 'r', 'lost', 'count'].includes(outcome) ? `${part}-${outcome}` : `${part}-named.${outcome}`;
