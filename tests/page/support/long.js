// Whether long tests run all their cases, as `cargo xtask test --long` asks, or a sample of them.

export const LONG = 'LONG_TESTS' in process.env;

/**
 * @template T
 * @param {readonly T[]} cases
 * @param {number} every how many cases one is enough for
 * @returns {readonly T[]} all cases of a long run, otherwise a sample
 */
export const sampleOf = (cases, every) =>
  LONG ? cases : cases.filter((_, position) => position % every === 0);
