// The armies of the loyal generals at the end of a run: they face the city, or turn away from it.

import { cross, least, range, sort } from 'd3-array';
import { estimateTextWidth } from '../../../draw/pen.js';
import { angleBetween, distanceBetween, pointAround } from '../../../draw/points.js';
import { boxAround, boxCenter, placeLabel } from '../../../draw/text-layout.js';
import { t } from '../../../i18n/index.js';
import { COMMANDER, heldOrder } from '../orders.js';
import { arrowBoxes } from './arrows.js';
import { drawSoldiers } from './glyphs.js';

/** @import { Box, Pen } from '../../../draw/pen.js' */
/** @import { Camp, Ring } from './layout.js' */
/** @import { CampFrame } from './renderer.js' */

/** @typedef {Box & { camp: Camp, value: string, label: string, scale: number }} Army */

/** Armies are drawn only up to this many generals, because more would crowd the picture. */
const DRAWN_ARMIES_MAX = 7;
/** The font size of an army's label, in px. */
const LABEL_SIZE = 13;
/** How far from its camp an army may stand, in px at scale 1, and how far off its way, in radians. */
const DISTANCES = range(70, 190, 15);
const TURNS = sort(range(-1, 1.1, 0.1), Math.abs);

/**
 * Places the armies once the run has ended. If there is too little room, all of them go without
 * labels, or else none is drawn: the flags show the same decisions.
 * @param {CampFrame} frame
 * @param {Box[]} obstacles what an army must not cover, apart from the arrows
 * @returns {Army[]}
 */
export function placeArmies(frame, obstacles) {
  const { trace, index, layout, now } = frame;
  const { n, ticks, values, faulty } = trace.header;
  if (!frame.hasAnswers || now < ticks || n > DRAWN_ARMIES_MAX || layout.figure === 'disc')
    return [];
  const scale = Math.max(0.5, layout.scale);
  const arrows = arrowBoxes(frame);
  for (const hasLabels of [true, false]) {
    const occupiedBoxes = [...obstacles, ...arrows];
    const armies = layout.nodes.flatMap((camp) => {
      const order =
        camp.id === COMMANDER ? heldOrder(frame.run, now, camp.id) : index.decision(now, camp.id);
      if (order === null || faulty.includes(camp.id)) return [];
      const value = values[order];
      const label = hasLabels ? t(`stage-army.${value}`) : '';
      const rx = Math.max(27 * scale, estimateTextWidth(label, LABEL_SIZE, 700) / 2) + 2;
      const ry = 17 * scale + 3 + (hasLabels ? LABEL_SIZE / 2 : 0);
      // Attackers stand towards the city. The others may stand anywhere else around their camp.
      const [way, spread] = value === 'a' ? [0, 1] : [Math.PI, 2.4];
      const angle = angleBetween(camp, layout.city) + way;
      const boxes = cross(DISTANCES, TURNS)
        .map(([distance, turn]) =>
          pointAround(camp, angle + spread * turn, distance * layout.scale),
        )
        .filter((at) => least(layout.nodes, (other) => distanceBetween(other, at)) === camp)
        .map(({ x, y }) => boxAround({ x, y: y - ry + 3 }, rx, ry));
      const box = placeLabel(boxes, occupiedBoxes, layout.size);
      return box && { ...box, camp, value, label, scale };
    });
    if (armies.every((one) => one !== undefined)) return armies;
  }
  return [];
}

/**
 * Draws an army with its label.
 * @param {Pen} pen
 * @param {Army} one
 * @param {Ring} layout
 */
export function drawArmy(pen, { camp, value, label, scale, ...box }, { city }) {
  const { x } = boxCenter(box);
  const flip = value === 'a' ? x > city.x : x < city.x;
  pen.group({ data: { army: camp.id } }, () => {
    pen.group({ x, y: box.y + box.height - 3, scale, flip }, () => drawSoldiers(pen, value));
    if (label) pen.text(label, x, box.y + LABEL_SIZE, `army-text.${value}`);
  });
}
