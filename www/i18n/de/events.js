// What happens among generals, one sentence for every kind of row, in German.

/** @import { NodeNames } from '../en/index.js' */

/** @param {number | null} value @returns {string} the value as a coloured word */
export const said = (value) =>
  value === 1 ? '{a:Angriff}' : value === 0 ? '{r:Rückzug}' : 'nichts';
