// Numbers and words as English writes them.

/** @param {number | string | bigint} value */
export const number = (value) =>
  /^\d+$/.test(String(value)) ? String(value).replace(/\B(?=(\d{3})+$)/g, ',') : String(value);
/**
 * Rounds to these decimal places, or to as many more as it takes to tell the value from `ends`. So
 * "nearly all" never becomes "all". A mean is a share, too, if a measure is 0 or 1, or per mille.
 * @param {number} value @param {number} places @returns {number}
 */
export function rounded(value, places, ends = [0, 1, 1000]) {
  const near = Math.round(value * 10 ** places) / 10 ** places;
  return near !== value && ends.includes(near) ? rounded(value, places + 1, ends) : near;
}
/** @param {number} share from 0 to 1 */
export const perCent = (share) => `${rounded(100 * share, 1, [0, 100])}\u00a0%`;
/** A share without decimal places, for narrow cells. @param {number} share */
export function shortPerCent(share) {
  const value = rounded(100 * share, 0, [0, 100]);
  return `${Number.isInteger(value) ? value : value < 1 ? '<1' : '>99'}\u00a0%`;
}
/** @param {string} text */
export const capital = (text) => text.charAt(0).toUpperCase() + text.slice(1);
/** @param {number | string | bigint} count @param {string} one @param {string} [many] */
export const plural = (count, one, many = `${one}s`) =>
  `${number(count)} ${String(count) === '1' ? one : many}`;
/** @param {string[]} names  in the order of signing */
export const signedBy = (names) => `signed by ${names.join(', then by ')}`;
