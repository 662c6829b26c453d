// What happens among generals, one sentence for every kind of row, in English.

/** @import { NodeNames } from './index.js' */

/** @param {number | null} value @returns {string} the value as a coloured word */
export const said = (value) =>
  value === 1 ? '{a:attack}' : value === 0 ? '{r:retreat}' : 'nothing';
