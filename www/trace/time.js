// A trace counts time in ticks. Reports have milliseconds, and scenarios have times with a unit.

/** One tick is a microsecond of simulated time. */
export const MS = 1000;
export const SECOND = 1000 * MS;

/** @type {Record<string, number>} */
const UNITS = { us: 1, ms: MS, s: SECOND, min: 60 * SECOND };

/**
 * @param {{ ms: number }} moment of a report
 * @returns {number}
 */
export const tickOf = ({ ms }) => Math.round(ms * MS);

/**
 * @param {string} [text] such as `1.5s`
 * @returns {number | null} ticks; null if it is no time
 */
export function parseTime(text = '') {
  const found = /^(\d{1,15}(?:\.\d+)?) *(us|ms|s|min)$/.exec(text);
  return found && Math.round(Number(found[1]) * UNITS[found[2]]);
}

/**
 * @param {number} ticks
 * @returns {string} as the core writes it in a scenario
 */
export const writeTime = (ticks) =>
  ticks >= SECOND && ticks % MS === 0 ? `${ticks / SECOND}s` : `${ticks / MS}ms`;

/**
 * A comparator for `sort`.
 * @param {{ tick: number }} a
 * @param {{ tick: number }} b
 */
export const earlierFirst = (a, b) => a.tick - b.tick;
