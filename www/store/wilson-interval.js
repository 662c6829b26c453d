// The uncertainty of a counted share: the 95 % interval of Wilson (1927). The core computes it for
// shares of runs; this is for shares of what is counted inside runs.

/** The 97.5 % point of the normal distribution. */
const Z = 1.959963984540054;

/**
 * @param {number} count
 * @param {number} all above 0
 * @returns {{ count: number, share: number, low: number, high: number }}
 */
export function wilsonInterval(count, all) {
  const share = count / all;
  const middle = share + Z ** 2 / (2 * all);
  const reach = Z * Math.sqrt((share * (1 - share)) / all + Z ** 2 / (4 * all ** 2));
  const whole = 1 + Z ** 2 / all;
  return {
    count,
    share,
    low: count === 0 ? 0 : (middle - reach) / whole,
    high: count === all ? 1 : (middle + reach) / whole,
  };
}
