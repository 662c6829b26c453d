// Reads numbers as students and authors write them, with a decimal point or a decimal comma.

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
 * Parses a number in which a single point or comma is the decimal separator.
 * @param {string} text
 * @returns {number | null} null if the text is not a number
 */
export const parseNumber = (text) => readingsOf(text)[0] ?? null;
