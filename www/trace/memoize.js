// Memoization for results that are needed repeatedly, such as the layout of a run in every frame.

/**
 * Memoizes a function with a cache of one entry. Arguments are compared by identity.
 * @template {any[]} A
 * @template R
 * @param {(...args: A) => R} make
 * @returns {(...args: A) => R}
 */
export function memoizeLast(make) {
  /** @type {{ args: A, result: R } | null} */
  let last = null;
  return (...args) => {
    if (last === null || last.args.some((arg, i) => arg !== args[i])) {
      last = { args, result: make(...args) };
    }
    return last.result;
  };
}

/**
 * Memoizes a function of one argument.
 * @template K, R
 * @param {(key: K) => R} make
 * @param {{ get(key: K): R | undefined, set(key: K, result: R): unknown }} [results] the cache
 * @returns {(key: K) => R}
 */
export function memoize(make, results = new Map()) {
  return (key) => {
    const known = results.get(key);
    if (known !== undefined) return known;
    const result = make(key);
    results.set(key, result);
    return result;
  };
}

/**
 * Memoizes a function of one object in a WeakMap, so a result is freed together with its object.
 * @template {object} O
 * @template R
 * @param {(object: O) => R} make
 * @returns {(object: O) => R}
 */
export const memoizeWeak = (make) => memoize(make, new WeakMap());
