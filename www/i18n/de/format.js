// Numbers and words as German writes them.

import * as english from '../en/format.js';

export { capital, rounded, shortPerCent } from '../en/format.js';

/** @param {number | string | bigint} value */
export function number(value) {
  const text = String(value);
  if (/^\d+$/.test(text)) return text.replace(/\B(?=(\d{3})+$)/g, '.');
  return text.replace(/(\d)\.(\d)/g, '$1,$2');
}
/** @param {number} share from 0 to 1 */
export const perCent = (share) => number(english.perCent(share));
/** @param {number | string | bigint} count @param {string} one @param {string} many */
export const plural = (count, one, many) =>
  `${number(count)} ${String(count) === '1' ? one : many}`;
/** A choice of words by number, without the number itself.
 * @param {number | string | bigint} count @param {string} one @param {string} many */
export const byCount = (count, one, many) => (String(count) === '1' ? one : many);
/** @param {string[]} names  in the order of signing */
export const signedBy = (names) => `signiert von ${names.join(', dann von ')}`;
