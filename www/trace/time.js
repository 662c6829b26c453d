// Converts between units of time. Traces count ticks (microseconds of simulated time), reports use
// milliseconds, and scenarios use text with a unit, such as `1.5s`.

/** The number of ticks in a millisecond. One tick is a microsecond of simulated time. */
export const MS = 1000;
/** The number of ticks in a second. */
export const SECOND = 1000 * MS;

/** @type {Record<string, number>} */
const TICKS_PER_UNIT = {
  us: 1,
  ms: MS,
  s: SECOND,
  min: 60 * SECOND,
  h: 3600 * SECOND,
  d: 86_400 * SECOND,
};

/**
 * Converts the time of an item in a report from milliseconds to ticks.
 * @param {{ ms: number }} moment
 * @returns {number}
 */
export const tickOf = ({ ms }) => Math.round(ms * MS);

/**
 * Parses a time with its unit, as a scenario writes it.
 * @param {string} [text] such as `1.5s`
 * @returns {number | null} the time in ticks; null if the text is not a time, or not a whole number
 *   of ticks
 */
export function parseTime(text = '') {
  const match = /^(?=\.?\d)(\d{0,20})(?:\.(\d{0,20}))?\s*(us|ms|s|min|h|d)$/.exec(text);
  if (!match) return null;
  const [, whole, fraction = '', unit] = match;
  const product = BigInt(whole + fraction) * BigInt(TICKS_PER_UNIT[unit]);
  const divisor = 10n ** BigInt(fraction.length);
  return product % divisor === 0n ? Number(product / divisor) : null;
}

/**
 * Formats ticks as a time in a scenario, such as `250ms` or `1.5s`, in the same way as the core.
 * @param {number} ticks
 * @returns {string}
 */
export const formatScenarioTime = (ticks) =>
  ticks >= SECOND && ticks % MS === 0 ? `${ticks / SECOND}s` : `${ticks / MS}ms`;

/**
 * A comparator for `sort` that orders items by their tick.
 * @param {{ tick: number }} a
 * @param {{ tick: number }} b
 */
export const earlierFirst = (a, b) => a.tick - b.tick;
