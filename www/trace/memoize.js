// Provides memoization for results that are needed repeatedly, such as the layout of a run in every
// frame.

/**
 * Memoizes a function with a cache of one entry. Arguments are compared by identity.
 * @template {any[]} A
 * @template R
 * @param {(...args: A) => R} compute
 * @returns {(...args: A) => R}
 */
export function memoizeLast(compute) {
  /** @type {{ args: A, result: R } | null} */
  let last = null;
  return (...args) => {
    if (last === null || last.args.some((arg, i) => arg !== args[i])) {
      last = { args, result: compute(...args) };
    }
    return last.result;
  };
}

/**
 * Memoizes a function of one argument.
 * @template K, R
 * @param {(key: K) => R} compute
 * @param {{ get(key: K): R | undefined, set(key: K, result: R): unknown }} [cache] the cache
 * @returns {(key: K) => R}
 */
export function memoize(compute, cache = new Map()) {
  return (key) => {
    const cached = cache.get(key);
    if (cached !== undefined) return cached;
    const result = compute(key);
    cache.set(key, result);
    return result;
  };
}

/**
 * Memoizes a function of one object in a WeakMap, so a result is freed together with its object.
 * @template {object} O
 * @template R
 * @param {(object: O) => R} compute
 * @returns {(object: O) => R}
 */
export const memoizeWeak = (compute) => memoize(compute, new WeakMap());
