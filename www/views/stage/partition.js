// Shows a network partition on the stage, with any renderer. All nodes in the same group are marked
// with the same tint and the same Roman numeral.

import { addRoundedRect } from '../../draw/glyphs.js';
import { estimateTextWidth } from '../../draw/pen.js';
import { distanceBetween, ORIGIN } from '../../draw/points.js';
import { boxAround, boxCenter, FONT_SIZE_MIN } from '../../draw/text-layout.js';
import { clamp } from '../../trace/clamp.js';

/** @import { Pen } from '../../draw/pen.js' */
/** @import { NodeFrame, Scene } from './scene.js' */

/**
 * The letters of the values whose colours are borrowed to tint the groups of a network partition,
 * in order.
 */
const GROUP_HUES = ['g', 'd', 'e', 'c', 'h', 'f'];
const ROMAN_UNITS = ['', 'I', 'II', 'III', 'IV', 'V', 'VI', 'VII', 'VIII', 'IX'];
/** How far the tint reaches beyond a node, and the radius of a mark, in px. */
const TINT_MARGIN = 9;
const MARK_RADIUS = 9;
/**
 * The minimum node radius, in px, for showing a numeral. Smaller nodes get a dot, because a numeral
 * would hide them.
 */
const NUMERAL_RADIUS_MIN = 9;

/** @param {number} group */
const groupHue = (group) => GROUP_HUES[group % GROUP_HUES.length];

/**
 * Lists the groups into which the network is partitioned at the playhead.
 * @param {Scene} scene
 * @returns {number[][]} the nodes of each group, with the largest group first; empty if there is no
 *   partition
 */
export function partitionGroups({ index: { faults }, now }) {
  const groups = faults.isPartitioned(now) ? faults.partitionGroups(now) : [];
  return groups.length > 1 ? groups : [];
}

/**
 * Draws a tinted area behind each node, in the colour of its partition group.
 * @param {Pen} pen
 * @param {NodeFrame} frame
 */
export function drawGroupTints(pen, frame) {
  const { nodes, centers = nodes, outline } = frame.layout;
  const margin = Math.min(TINT_MARGIN, outline.rx / 2);
  const rx = outline.rx + margin;
  const ry = outline.ry + margin;
  partitionGroups(frame).forEach((ids, group) => {
    for (const id of ids) {
      if (outline.isBox) addRoundedRect(pen, boxAround(centers[id], rx, ry), 2 * margin);
      else pen.ellipse(centers[id].x, centers[id].y, rx, ry);
    }
    pen.group({ data: { partition: ids.join(' ') } }, () => pen.paint(`tint.${groupHue(group)}`));
  });
}

/**
 * Returns the box for the Roman numeral that shows a node's partition group. The numeral goes at
 * the node's upper corner, or at its lower corner if another node is in the way.
 * @param {NodeFrame['layout']} layout
 * @param {number} id
 */
export function numeralBox(layout, id) {
  const { nodes, centers = nodes, outline, orbit = 0, numeralOffset, numeralSide = -1 } = layout;
  if (numeralOffset)
    return boxAround(
      { x: nodes[id].x + numeralOffset.x, y: nodes[id].y + numeralOffset.y },
      MARK_RADIUS,
    );
  const { x, y } = centers[id];
  const cornerFactor = outline.isBox ? 1 : 0.8;
  const clearance = outline.isBox ? 0 : outline.rx + orbit + MARK_RADIUS;
  const xMax = layout.size.width - MARK_RADIUS;
  const corners = [-1, 1].map((side) => ({
    x: clamp(x + numeralSide * (cornerFactor * (outline.rx + orbit) + 2), MARK_RADIUS, xMax),
    y: Math.max(MARK_RADIUS, y + side * (cornerFactor * (outline.ry + orbit) + 2)),
  }));
  const isFree = (/** @type {typeof ORIGIN} */ corner) =>
    centers.every((other, i) => i === id || distanceBetween(corner, other) > clearance);
  return boxAround(corners.find(isFree) ?? corners[0], MARK_RADIUS);
}

/**
 * Marks each node with the Roman numeral of its partition group. Where there is no room for
 * numerals, coloured dots are drawn instead.
 * @param {Pen} pen
 * @param {NodeFrame} frame
 */
export function drawGroupMarks(pen, frame) {
  const { nodes, centers = nodes, outline, columns, isCrowded } = frame.layout;
  const hasNumerals = outline.rx >= NUMERAL_RADIUS_MIN && !columns && !isCrowded;
  partitionGroups(frame).forEach((ids, group) => {
    for (const id of ids) {
      const { x, y } = centers[id];
      if (x > frame.layout.size.width) continue; // A client that is not drawn.
      if (hasNumerals)
        pen.group(boxCenter(numeralBox(frame.layout, id)), () => drawGroupMark(pen, group));
      else if (group > 0)
        pen
          .ellipse(x, y, (isCrowded ? 0.25 : 0.6) * outline.rx)
          .paint(`group-mark.${groupHue(group)}`);
    }
  });
}

/**
 * Draws the Roman numeral of a group at the pen's origin.
 * @param {Pen} pen
 * @param {number} group counted from 0
 */
export function drawGroupMark(pen, group) {
  const number = group + 1;
  const numeral = 'X'.repeat(number / 10) + ROMAN_UNITS[number % 10];
  const half = Math.max(MARK_RADIUS, estimateTextWidth(numeral, FONT_SIZE_MIN, 700) / 2 + 4);
  addRoundedRect(pen, boxAround(ORIGIN, half, MARK_RADIUS));
  pen.paint(`group-mark.${groupHue(group)}`);
  pen.text(numeral, 0, 4, 'group-number');
}
