// What a reader can change in a run, what was changed, and the branches that this makes, in
// English.

import { number } from './format.js';
/** @import { NodeNames } from './index.js' */
/** @typedef {(value: string) => string} Said a value's name as a word of a sentence */

export const interventions = Object.freeze({
  branches: 'Versions of this run',
  undo: 'Undo',
  redo: 'Redo',
  trunk: 'Without changes',
  compare: (/** @type {string} */ name) => `Compare with “${name}”`,
  /** @param {string} what @param {number} t */
  at: (what, t) => (t === 0 ? `${what}, from the start` : `${what}, tick ${number(t)}`),
});
