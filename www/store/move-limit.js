// Counts the moves in a puzzle, in which the user may change one setting in a few places.

import { difference, union } from 'd3-array';
import { splitList, parseParams, withParams } from '../scenario/text.js';

/**
 * @typedef {object} MoveLimit
 * @property {'inputs' | 'edges' | 'faulty'} key the only setting that a move may change
 * @property {number} moves in how many places it may differ from `scenario`
 * @property {string} scenario
 */

/**
 * Returns the items of the list that a puzzle's moves change. The edges 1-0 and 0-1 are the same.
 * @param {string} scenario
 * @param {MoveLimit['key']} key
 */
const movableItems = (scenario, key) =>
  splitList(parseParams(scenario)[key]).map((item) => item.split('-').sort().join('-'));

/**
 * Returns how many moves the user has left in a puzzle, or a negative number if `scenario` needs
 * too many. Each difference from the puzzle's original scenario counts as one move, so reverting a
 * change gives the move back.
 * @param {MoveLimit} limit
 * @param {string} scenario
 */
export function movesLeft({ key, moves, scenario: original }, scenario) {
  const [before, after] = [original, scenario].map((text) => movableItems(text, key));
  if (key === 'inputs') return moves - after.filter((value, node) => value !== before[node]).length;
  return moves - difference(before, after).size - difference(after, before).size;
}

/**
 * Undoes the user's previous move in a puzzle that allows only one, so that a second guess replaces
 * the first. If the puzzle allows several moves, `edited` is returned unchanged, because the user
 * must choose which move to undo.
 * @param {MoveLimit} limit
 * @param {string} current the scenario before the new move
 * @param {string} edited the scenario after it
 */
export function withoutReplacedMove({ key, moves, scenario }, current, edited) {
  if (moves !== 1) return edited;
  const [original, before, after] = [scenario, current, edited].map((text) =>
    movableItems(text, key),
  );
  const added = difference(after, before);
  const removed = difference(before, after);
  const items =
    key === 'inputs'
      ? after.map((value, node) => (value === before[node] ? original[node] : value))
      : [...difference(union(original, added), removed)];
  // Without the key `edges`, the run would get the default graph.
  return items.length > 0 ? withParams(edited, { [key]: items }) : edited;
}
