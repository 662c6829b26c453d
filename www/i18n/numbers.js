// Reads numbers as people type them, with a decimal point or a decimal comma. Every field of the page
// uses this reader, unless it holds a part of a scenario, which the core reads.

import { formatNumber, t } from './index.js';

/** A number without grouped digits, such as -0.25, 0,25 or 6.72E+03. */
const PLAIN_NUMBER = /^[-+]?(\d{1,15}([.,]\d{1,20})?|[.,]\d{1,20})(e[-+]?\d\d?)?$/i;
/** A number whose digits are grouped in threes, such as 3,609 or 1.234,5. */
const GROUPED_NUMBER =
  /^([-+]?[1-9]\d{0,2}([.,'’ ])\d{3}(?:\2\d{3}){0,4})(?:(?!\2)[.,](\d{1,20}))?$/;

/**
 * Returns every number that a text can mean. For example, 3,609 is a whole number in English and a
 * decimal fraction in German.
 * @param {string} text
 * @returns {number[]} the reading as a decimal fraction comes first
 */
export function readingsOf(text) {
  const number = text
    .trim()
    .replace(/\s/g, ' ')
    .replace(/[−–]/g, '-')
    .replace(/ ?[×·*x] ?10\^/, 'e');
  const [, whole, separator, decimals = '0'] = GROUPED_NUMBER.exec(number) ?? [];
  return [
    ...(PLAIN_NUMBER.test(number) ? [Number(number.replace(',', '.'))] : []),
    ...(whole ? [Number(`${whole.replaceAll(separator, '')}.${decimals}`)] : []),
  ];
}

/**
 * Reads a typed number. A text such as 2.500 is 2500 where only a whole number makes sense. Elsewhere,
 * it is 2.5 if the page's language has that decimal separator, and otherwise ambiguous.
 * @param {string} text
 * @param {'whole' | 'decimal'} kind
 * @returns {number | string} the number, or a sentence that says why there is none
 */
export function readNumber(text, kind) {
  const readings = readingsOf(text);
  const [decimal, whole] = readings;
  const problem = t(`number-problem.${kind}`, { got: text });
  if (kind === 'whole') return readings.findLast(Number.isInteger) ?? problem;
  const [, separator] = formatNumber(0.5);
  if (whole === undefined || text.includes(separator)) return decimal ?? problem;
  return t('number-problem.ambiguous', { got: text, whole: String(whole), decimal });
}
