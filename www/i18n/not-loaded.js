// The page begins without sentences and fetches those of the chosen language. For tests in Node,
// package.json replaces this module by the English sentences.

/** @type {import('./strings.js').Strings} */
export const en = /** @type {any} */ (null);
