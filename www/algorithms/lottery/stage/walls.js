// Shows network partitions in a row of miners. Walls separate the groups, and scissors in some of
// the other gaps let the user add a wall.

import { range } from 'd3-array';
import { ORIGIN } from '../../../draw/points.js';
import { boxAround } from '../../../draw/text-layout.js';
import { t } from '../../../i18n/index.js';
import { healPartitions, splitOff } from '../../../scenario/faults.js';
import { partitionGroups } from '../../../views/stage/partition.js';
import { TARGET_SIZE_MIN } from '../../../views/stage/targets.js';
import { minersOf } from '../miners.js';
import { drawScissors, drawWall } from './glyphs.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { StageTarget } from '../../../views/stage/targets.js' */
/** @import { LotteryFrame } from './layout.js' */

/** The greatest width of a wall, and the room for its outline, in px. */
const WALL = { width: 20, margin: 3 };

/**
 * Returns the miners that have a wall to their left. Walls are shown only if each group
 * of the partition is contiguous.
 * @param {LotteryFrame} frame
 */
export function minersBehindWalls(frame) {
  const groups = partitionGroups(frame);
  const groupOf = (/** @type {number} */ id) => groups.find((group) => group.includes(id));
  const firstMiners = minersOf(frame.run).ids.filter(
    (id) => id > 0 && groupOf(id) !== groupOf(id - 1),
  );
  const isContiguous = new Set([0, ...firstMiners].map(groupOf)).size > firstMiners.length;
  return isContiguous && groups.length === firstMiners.length + 1 ? firstMiners : [];
}

/**
 * The middle and the width of the gap to the left of a miner.
 * @param {LotteryFrame['layout']} layout
 * @param {number} id
 */
function gapBefore({ nodes, r }, id) {
  const pitch = nodes[id].x - nodes[id - 1].x;
  return { x: nodes[id].x - pitch / 2, y: nodes[id].y, width: pitch - 2 * r };
}

/**
 * The box of the wall to the left of a miner. It ends above the panels.
 * @param {LotteryFrame['layout']} layout
 * @param {number} id
 */
function wallBox(layout, id, margin = 0) {
  const { x, y, width } = gapBefore(layout, id);
  const halfWidth = Math.min(WALL.width, width - 2 * WALL.margin) / 2;
  const { rx, ry } = layout.outline;
  return boxAround({ x, y: y - 0.6 * rx }, halfWidth + margin, ry + 0.6 * rx + margin);
}

/**
 * Draws the walls of the current partition.
 * @param {Pen} pen
 * @param {LotteryFrame} frame
 */
export function drawWalls(pen, frame) {
  for (const id of minersBehindWalls(frame)) drawWall(pen, wallBox(frame.layout, id));
}

/**
 * Returns the click targets in the gaps between miners, which are walls or scissors. Scissors
 * appear in the middle of the row and beside the selected miner. Gaps that are too narrow get no
 * target.
 * @param {LotteryFrame} frame
 * @returns {StageTarget[]}
 */
export function gapTargets(frame) {
  const { layout, selection } = frame;
  const walls = minersBehindWalls(frame);
  // If tints show the partition, a further split would not appear as a wall.
  const isTinted = walls.length === 0 && partitionGroups(frame).length > 0;
  if (isTinted) return [];
  const { ids } = minersOf(frame.run);
  const besideSelected = selection?.kind === 'node' ? [selection.id, selection.id + 1] : [];
  const gaps = [...walls, Math.floor(ids.length / 2), ...besideSelected];
  return ids
    .filter((id) => gaps.includes(id))
    .filter((id) => id > 0 && gapBefore(layout, id).width >= TARGET_SIZE_MIN)
    .map((id) =>
      walls.includes(id)
        ? {
            gesture: 'network',
            name: `wall-${id}`,
            box: wallBox(layout, id, WALL.margin),
            hint: t('blocks-hint.heal'),
            edit: healPartitions,
          }
        : {
            gesture: 'network',
            name: `gap-${id}`,
            box: boxAround(gapBefore(layout, id), TARGET_SIZE_MIN / 2),
            hint: t('blocks-hint.split'),
            edit: (moment) => splitOff(moment, range(id)),
            draw: (pen) => pen.cached('scissors', boxAround(ORIGIN, 10), drawScissors),
          },
    );
}
