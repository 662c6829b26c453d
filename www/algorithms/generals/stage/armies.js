// The armies of the loyal generals after the last decision: they march to the city, or away from
// it.

import { angleBetween, pointBetween } from '../../../draw/points.js';
import { arrowsOf } from './arrows.js';
import { army } from './figures.js';
import { textWidth } from '../../../draw/pen.js';
import { boxAround, overlap, placeLabel } from '../../../draw/text-layout.js';
import { t } from '../../../i18n/index.js';
import { COMMANDER, orderHeld } from '../orders.js';

/** @import { Pen, Point } from '../../../draw/pen.js' */
/** @import { Camp, Ring } from './layout.js' */
/** @import { CampFrame } from './renderer.js' */

/** @typedef {ReturnType<typeof armiesOf>[number]} Army */

/** Armies are drawn only up to this many generals, because more would hide the city. */
const GENERALS_MAX = 10;
/**
 * The width that an army needs for its text label, in px. With less, only its colour and direction
 * show its decision.
 */
const LABEL_FROM = 70;

/**
 * The positions and labels of the armies at the playhead; empty before the run has ended.
 * @param {CampFrame} frame
 */
export function armiesOf(frame) {
  const { trace, index, layout, now, lastTick } = frame;
  const { n, ticks, values, faulty } = trace.header;
  if (!frame.hasAnswers || now < ticks || n > GENERALS_MAX || layout.figure === 'disc') return [];
  const share = lastTick > ticks ? Math.min(1, (now - ticks) / (lastTick - ticks)) : 1;
  const scale = Math.max(0.5, layout.scale);
  const hasArrows = arrowsOf(frame).length > 0;
  const armies = layout.nodes.flatMap((camp) => {
    const decided =
      camp.id === COMMANDER ? orderHeld(frame.run, now, camp.id) : index.decision(now, camp.id);
    if (decided === null || faulty.includes(camp.id)) return [];
    const value = values[decided];
    const [from, to] = (value === 'a' ? towardsCity : awayFromCity)(camp, layout);
    const at = pointBetween(from, to, share);
    const hasLabel =
      (value === 'a' ? (700 * layout.city.scale) / n : 140 * layout.scale) >= LABEL_FROM;
    // An attacking army ends up inside the ring, on top of the arrows between the generals.
    const isInside = value === 'a' && n > 3;
    const isFaint = isInside && frame.followedNode !== null;
    const label = hasLabel && !isFaint && !(isInside && hasArrows) ? t(`stage-army.${value}`) : '';
    const half = Math.max(26 * scale, textWidth(label, 13, 700) / 2);
    const box = boxAround({ x: at.x, y: at.y - 6 }, half, 20 * scale + 10);
    return { value, from, at, scale, label, box, isFaint, flip: to.x < from.x - 1 };
  });
  const isCrowded = armies.some(({ box }, i) =>
    armies.slice(i + 1).some((other) => overlap(box, other.box)),
  );
  return isCrowded ? armies.map((one) => ({ ...one, label: '' })) : armies;
}

/**
 * The path of an attacking army from its general's camp to the city. From the camp at the bottom of
 * the ring, the path is shifted sideways to avoid that camp's flag.
 * @param {Camp} camp
 * @param {Ring} layout
 * @returns {Point[]} where the march begins and ends
 */
function towardsCity({ x, y }, { city, scale, ring }) {
  const aside = y > ring.y + 0.99 * ring.ry ? -44 * scale : 0;
  const center = { x: city.x, y: city.y - 32 * city.scale };
  const dx = x - center.x;
  const dy = y - 16 * scale - center.y;
  const wall = Math.hypot(
    dx / (105 * city.scale + 32 * scale),
    dy / (66 * city.scale + 42 * scale),
  );
  const start = 1 - (50 * scale) / Math.hypot(dx, dy);
  return [start, Math.min(start, 1 / wall)].map((part) => ({
    x: center.x + part * dx + aside,
    y: center.y + part * dy,
  }));
}

/**
 * The path of a retreating army, which passes above the vote counts beside its camp. From the
 * bottom camp such a path would lead back into the ring, so that army leaves on the other side.
 * @param {Camp} camp
 * @param {Ring} layout
 * @returns {Point[]}
 */
function awayFromCity({ x, y, side }, { scale, ring }) {
  const isLowest = y > ring.y + 0.99 * ring.ry;
  const way = isLowest
    ? [
        [-40, -10],
        [-112, 4],
      ]
    : [
        [22, -28],
        [74, -62],
      ];
  return way.map(([dx, dy]) => ({ x: x + side * dx * scale, y: y + dy * scale }));
}

/**
 * Draws the trail of an army, from its camp to its current position.
 * @param {Pen} pen
 * @param {Army} one
 */
export function drawMarch(pen, { from, at, scale, value }) {
  const angle = angleBetween(from, at);
  const dx = 14 * scale * Math.sin(angle);
  const dy = -14 * scale * Math.cos(angle);
  pen
    .move(from.x, from.y)
    .line(at.x + dx, at.y + dy)
    .line(at.x - dx, at.y - dy)
    .close()
    .paint(`march.${value}`);
}

/**
 * Draws an army. Its label is left out where it would cover the name of a general.
 * @param {Pen} pen
 * @param {Army} one
 * @param {CampFrame['layout']} layout
 */
export function drawArmy(pen, { at, scale, flip, value, label, box }, { size, names }) {
  pen.group({ x: at.x, y: at.y + 12 * scale, scale, flip }, () => army(pen, value));
  const half = box.width / 2;
  const x = Math.max(half, Math.min(at.x, size.width - half));
  const y = at.y - 23 * scale - 2;
  const taken = names.map((name) => boxAround(name, textWidth(name.text, name.size, 600) / 2, 7));
  if (label && placeLabel([boxAround({ x, y }, half, 8)], taken))
    pen.text(label, x, y, `army-text.${value}`);
}
