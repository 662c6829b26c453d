// Draws the cells of a table of peers by rounds: the value of a peer after a round, and its decision.

import { valueStyle } from '../../draw/values.js';
import { valueNames } from '../../trace/votes.js';

/** @import { Box, Pen } from '../../draw/pen.js' */
/** @import { Trace } from '../../trace/decode.js' */
/** @import { VoteHistory } from '../../trace/votes.js' */

/** @typedef {{name: string, node: number, round: number, box: Box, faulty: boolean}} Cell */

/** Draws all cells of the same style at once. @param {Pen} pen @param {{trace: Trace, votes: VoteHistory}} scene
 * @param {Cell[]} cells */
export function drawCells(pen, { votes, trace: { header } }, cells) {
  const tossed = (/** @type {Cell} */ { node, round }) => votes.toss(round, node) !== null;
  for (const name of valueNames(header)) {
    const alike = cells.filter((cell) => cell.name === name && !cell.faulty);
    for (const cell of alike) {
      const { x, y, width, height } = cell.box;
      if (!tossed(cell)) pen.rect(x, y, width, height);
      else pen.ellipse(x + width / 2, y + height / 2, Math.min(width, height) / 2);
    }
    if (alike.length > 0) pen.paint(`cell.${name}`);
  }
  const faulty = cells.filter((cell) => cell.faulty);
  for (const { box } of faulty) {
    pen.rect(box.x + 0.5, box.y + 0.5, Math.max(0, box.width - 1), Math.max(0, box.height - 1));
  }
  if (faulty.length > 0) pen.paint('cell-faulty');
}

/** @param {Pen} pen @param {Cell[]} cells */
export function drawLetters(pen, cells) {
  for (const { name, box, faulty } of cells) {
    pen.text(
      valueStyle(name, Math.max(2, Math.floor(box.width / 7))).letter,
      box.x + box.width / 2,
      box.y + box.height / 2 + 4,
      faulty ? 'cell-text-faulty' : 'cell-text',
    );
  }
}

/** @param {Pen} pen @param {{votes: VoteHistory}} scene @param {Cell[]} cells */
export function drawDecisions(pen, { votes }, cells) {
  const decided = cells.filter(({ node, round }) => votes.decidedIn(node) === round);
  for (const { box } of decided) {
    pen.move(box.x + box.width - 1, box.y).line(box.x + box.width - 1, box.y + box.height);
  }
  if (decided.length > 0) pen.paint('decision');
}
