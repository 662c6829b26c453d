// Draws the symbols and labels for generals. They appear in the execution graph's table
// and in its panel for each round.

import { addRoundedRect, drawCross, drawMask } from '../../../draw/glyphs.js';
import { highlightStyle } from '../../../views/stage/scene.js';
import { LINE_HEIGHT } from './layout.js';
import { shortName } from './rounds.js';

/** @import { Box, Pen, Point } from '../../../draw/pen.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */
/** @import { Round } from './rounds.js' */

/** @typedef {Scene & { layout: { row: number, isStaggered: boolean } }} Table `row` is in px */

/**
 * Returns a general's fault: `crashed`, `traitor`, or null if it has none.
 * @param {Scene} graph
 * @param {number} id a general
 * @param {Round | null} round ignore faults that begin after this round. Pass null to get the fault
 *   at the current tick
 */
export function faultIn({ index: { faults }, now }, id, round) {
  const tick = Math.min(now, round?.end ?? now);
  return faults.isCrashed(tick, id) ? 'crashed' : faults.isByzantine(tick, id) ? 'traitor' : null;
}

/**
 * Draws a traitor's mask or a crashed general's cross.
 * @param {Pen} pen
 * @param {ReturnType<typeof faultIn>} fault
 * @param {Point} at
 */
export function drawFault(pen, fault, at) {
  if (fault === 'traitor') pen.group({ ...at, scale: 0.7 }, drawMask);
  if (fault === 'crashed') pen.group(at, () => drawCross(pen, 5, 'decision'));
}

/**
 * The style of a general's name, which is red for a traitor.
 * @param {Scene} graph
 * @param {number} id
 * @param {Round | null} round
 */
export const nameStyle = (graph, id, round) =>
  faultIn(graph, id, round) === 'traitor' ? 'graph-traitor' : 'label-strong';

/**
 * Writes a general's name above a column of squares.
 * @param {Pen} pen
 * @param {Table} graph
 * @param {{ id: number, column: number }} general
 * @param {Round | null} round
 * @returns {Point} where the name is
 */
export function drawColumnName(pen, graph, { id, column }, round) {
  const { row, isStaggered } = graph.layout;
  const at = {
    x: row * (column + 0.5),
    y: isStaggered && column % 2 === 1 ? -LINE_HEIGHT - 2 : -4,
  };
  pen.text(shortName(graph, id), at.x, at.y, nameStyle(graph, id, round));
  return at;
}

/**
 * Draws a general's symbol or name, in a group that selects the general when clicked.
 * @param {Pen} pen
 * @param {Scene} graph
 * @param {number} node
 * @param {Box} box
 * @param {() => void} draw
 */
export function drawSelectable(pen, graph, node, box, draw) {
  const highlight = highlightStyle(graph, 'node', node);
  pen.group({ data: { node } }, () => {
    draw();
    if (highlight) addRoundedRect(pen, box).paint(highlight);
  });
}
