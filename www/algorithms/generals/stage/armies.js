// The armies of the loyal generals at the end of a run: they face the city, or turn away from it.

import { cross, least, range, sort } from 'd3-array';
import { estimateTextWidth } from '../../../draw/pen.js';
import { angleBetween, distanceBetween, pointAround } from '../../../draw/points.js';
import { boxAround, boxCenter, placeLabel } from '../../../draw/text-layout.js';
import { t } from '../../../i18n/index.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { COMMANDER, heldOrder } from '../orders.js';
import { buildArrows, boxesAlong, tipBox } from './arrows.js';
import { drawSoldiers } from './glyphs.js';

/** @import { Box, Pen, Point } from '../../../draw/pen.js' */
/** @import { Camp, Ring } from './layout.js' */
/** @import { CampFrame } from './renderer.js' */

/** @typedef {Box & { camp: Camp, value: string, label: string, scale: number }} Army */

/** Armies are drawn only up to this many generals, because more would crowd the picture. */
const DRAWN_ARMIES_MAX = 4;
/** The font size of an army's label, in px. */
const LABEL_SIZE = 13;
/** The places at which an army may stand, relative to its camp, in px at scale 1. */
const ARMY_OFFSETS = cross(range(-154, 155, 14), range(-112, 127, 14), (x, y) => ({ x, y }));

/**
 * The results of `candidatePlaces` by order, because computing them would take most of a frame.
 * @type {(camp: Camp) => Record<string, Point[]>}
 */
const cachedPlaces = memoizeWeak(() => ({}));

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
  const arrows = buildArrows(frame)
    .filter(({ isFaint }) => !isFaint)
    .flatMap((arrow) => [tipBox(arrow), ...boxesAlong(arrow.route)]);
  // Between the many arrows of four generals, an army without a label would only be clutter.
  for (const hasLabels of n < DRAWN_ARMIES_MAX ? [true, false] : [true]) {
    const occupiedBoxes = [...obstacles, ...arrows];
    const armies = layout.nodes.flatMap((camp) => {
      const order =
        camp.id === COMMANDER ? heldOrder(frame.run, now, camp.id) : index.decision(now, camp.id);
      if (order === null || faulty.includes(camp.id)) return [];
      const value = values[order];
      const label = hasLabels ? t(`stage-army.${value}`) : '';
      const rx = Math.max(27 * scale, estimateTextWidth(label, LABEL_SIZE, 700) / 2) + 2;
      const ry = 17 * scale + 3 + (hasLabels ? LABEL_SIZE / 2 : 0);
      const places = (cachedPlaces(camp)[value] ??= candidatePlaces(camp, value, layout));
      const boxes = places.map(({ x, y }) => boxAround({ x, y: y - ry + 3 }, rx, ry));
      const box = placeLabel(boxes, occupiedBoxes, layout.size);
      return box && { ...box, camp, value, label, scale };
    });
    if (armies.every((one) => one !== undefined)) return armies;
  }
  return [];
}

/**
 * The places that are nearer to a camp than to any other, the best for its army first. Attackers
 * always stand nearer to the city than their camp. The others stay at the outer side of the camp.
 * @param {Camp} camp
 * @param {string} value
 * @param {Ring} layout
 */
function candidatePlaces(camp, value, { nodes, city, ring, scale }) {
  // An army normally stands beside the flag of its camp. For the lowest camp that would be
  // inside the ring, so its army stands on the other side of the camp.
  const aside =
    camp.y > ring.y + 0.99 * ring.ry
      ? { x: -90, y: 40 }
      : { x: camp.x < city.x ? -80 : 80, y: -40 };
  const outside = { x: camp.x + aside.x * scale, y: camp.y + aside.y * scale };
  const goal = value === 'a' ? pointAround(camp, angleBetween(camp, city), 100 * scale) : outside;
  const places = ARMY_OFFSETS.map(({ x, y }) => ({ x: camp.x + x * scale, y: camp.y + y * scale }));
  const isOnItsSide = (/** @type {Point} */ at) =>
    value !== 'a' || distanceBetween(at, city) < distanceBetween(camp, city);
  return sort(
    places
      .filter(isOnItsSide)
      .filter((at) => least(nodes, (other) => distanceBetween(other, at)) === camp),
    (at) => distanceBetween(at, goal),
  );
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
