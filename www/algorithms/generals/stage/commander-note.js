// Shows a note beside the commander's camp if the commander has given two different orders.

import { estimateTextWidth } from '../../../draw/pen.js';
import { distanceBetween } from '../../../draw/points.js';
import { boxCenter, boxesBeside, placeLabel } from '../../../draw/text-layout.js';
import { t } from '../../../i18n/index.js';
import { COMMANDER } from '../orders.js';
import { arrowBoxes, textSize } from './arrows.js';

/** @import { Box } from '../../../draw/pen.js' */
/** @import { CampFrame } from './renderer.js' */

/** The distances from the camp at which the note is tried, in px. */
const DISTANCES = [2, 14, 28];

/**
 * Positions the note. Returns undefined if the note is not needed or does not fit. It is safe to
 * omit, because the legend gives the same information.
 * @param {CampFrame} frame
 * @param {Box[]} obstacles
 */
export function placeCommanderNote(frame, obstacles) {
  const { index, layout } = frame;
  // Until the orders have arrived, their riders need the room around the commander.
  const hasArrived = (/** @type {number} */ id) => frame.trace.messages.arrived[id] <= frame.now;
  if (!index.conflictingOrders.some(hasArrived)) return undefined;
  const text = t('stage-conflict');
  const size = textSize(layout.scale);
  const [tents] = layout.nodes[COMMANDER].boxes;
  // The crown and the mask stand out above the tents.
  const camp = { ...tents, y: tents.y - size, height: tents.height + size };
  const room = { width: estimateTextWidth(text, size, 700) + size, height: 1.6 * size };
  const candidates = boxesBeside(camp, room, layout.size, DISTANCES);
  /** @param {Box} box */
  function isSuitable(box) {
    // The note must be nearest both to its camp's flag and to its tents.
    const isUnambiguous = [0.1, 0.5].every((depth) => {
      const distances = layout.nodes.map(({ x, boxes: [{ y, height }] }) =>
        distanceBetween(boxCenter(box), { x, y: y + depth * height }),
      );
      return distances.every(
        (one, id) => id === COMMANDER || one > distances[COMMANDER] + size / 2,
      );
    });
    // The commander's riders leave downwards.
    return isUnambiguous && box.y < camp.y + camp.height;
  }
  return placeLabel(
    candidates.filter(isSuitable).map((box) => ({ ...box, text, size })),
    [...obstacles, ...arrowBoxes(frame)],
    layout.size,
  );
}
