// Keeps results that are needed again and again, such as the layout of a run in every frame.

/**
 * Keeps the last result, as long as the arguments are the same.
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
 * Keeps one result for each object, as long as the object itself is in use.
 * @template {object} O
 * @template R
 * @param {(object: O) => R} make
 * @returns {(object: O) => R}
 */
export function memoizeWeak(make) {
  /** @type {WeakMap<O, R>} */
  const results = new WeakMap();
  return (object) => {
    const known = results.get(object);
    if (known !== undefined) return known;
    const result = make(object);
    results.set(object, result);
    return result;
  };
}
