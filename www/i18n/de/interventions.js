// What a reader can change in a run, what was changed, and the branches that this makes, in German.

import { number } from './format.js';
/** @import { NodeNames } from '../en/index.js' */

export const interventions = Object.freeze({
  branches: 'Versionen dieses Laufs',
  undo: 'Rückgängig',
  redo: 'Wiederholen',
  trunk: 'Ohne Eingriffe',
  compare: (/** @type {string} */ name) => `Vergleichen mit „${name}“`,
  /** @param {string} what @param {number} t */
  at: (what, t) => (t === 0 ? `${what}, von Anfang an` : `${what}, Tick ${number(t)}`),
});
