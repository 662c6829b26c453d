// The note beside a commander's camp: that a general commands the smaller run of the selected
// branch, or that the commander of the whole run has given two different orders.

import { addRoundedRect, drawCenteredText } from '../../../draw/glyphs.js';
import { estimateTextWidth } from '../../../draw/pen.js';
import { distanceBetween } from '../../../draw/points.js';
import { boxCenter, boxesBeside, placeLabel } from '../../../draw/text-layout.js';
import { t } from '../../../i18n/index.js';
import { selectedBranch } from '../branch.js';
import { COMMANDER } from '../orders.js';
import { arrowBoxes, textSize } from './arrows.js';

/** @import { Box, Pen } from '../../../draw/pen.js' */
/** @import { CampFrame } from './renderer.js' */

/** The distances from the camp at which the note is tried, in px. */
const DISTANCES = [2, 14, 28];

/**
 * Places the note, if there is one and it has room. The legend says the same.
 * @param {CampFrame} frame
 * @param {Box[]} obstacles
 */
export function placeCommanderNote(frame, obstacles) {
  const { index, layout } = frame;
  const branch = selectedBranch(frame);
  // Until the orders have arrived, their riders need the room around the commander.
  const hasArrived = (/** @type {number} */ id) => frame.trace.messages.arrived[id] <= frame.now;
  if (!branch && !index.conflictingOrders.some(hasArrived)) return undefined;
  const texts = branch
    ? [t('stage-branch.commander', { m: branch.m }), `OM(${branch.m})`]
    : [t('stage-conflict')];
  const size = textSize(layout.scale);
  const commander = branch?.commander ?? COMMANDER;
  const [tents] = layout.nodes[commander].boxes;
  // The crown and the mask stand out above the tents.
  const camp = { ...tents, y: tents.y - size, height: tents.height + size };
  const candidates = texts.flatMap((text) => {
    const room = { width: estimateTextWidth(text, size, 700) + size, height: 1.6 * size };
    const boxes = boxesBeside(camp, room, layout.size, DISTANCES);
    return boxes.map((box) => ({ ...box, text, size, isRole: branch !== null }));
  });
  /** @param {Box} box */
  function isSuitable(box) {
    // The note must be nearest both to its camp's flag and to its tents.
    const isUnambiguous = [0.1, 0.5].every((depth) => {
      const distances = layout.nodes.map(({ x, boxes: [{ y, height }] }) =>
        distanceBetween(boxCenter(box), { x, y: y + depth * height }),
      );
      return distances.every(
        (one, id) => id === commander || one > distances[commander] + size / 2,
      );
    });
    // The riders of the whole run's commander leave downwards.
    return isUnambiguous && (branch || box.y < camp.y + camp.height);
  }
  return placeLabel(
    candidates.filter(isSuitable),
    [...obstacles, ...arrowBoxes(frame)],
    layout.size,
  );
}

/**
 * @param {Pen} pen
 * @param {NonNullable<ReturnType<typeof placeCommanderNote>>} note
 */
export function drawCommanderNote(pen, note) {
  if (note.isRole) addRoundedRect(pen, note).paint('role');
  drawCenteredText(pen, note.text, boxCenter(note), note.isRole ? 'hint' : 'label-lie', note.size);
}
