// The sentences of the page in the chosen language. main.js sets them before it loads the rest of
// the page, and they never change afterwards: another language reloads the page.

import { en } from '#default-language';

/**
 * The type of a translation: the same keys, functions with the same parameters, any texts.
 * @template T
 * @typedef {T extends string ? string : T extends (...args: infer A) => infer R
 *   ? (...args: A) => Translation<R> : { [K in keyof T]: Translation<T[K]> }} Translation
 */
/** @typedef {Translation<typeof import('./en/index.js').en>} Strings */

/** @type {Strings} */
export let strings = en;

/** Call this before any module reads `strings`. @param {Strings} spoken */
export function setStrings(spoken) {
  strings = spoken;
}
