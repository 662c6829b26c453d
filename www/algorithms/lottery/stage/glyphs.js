// Draws the small figures on the lottery's stage: die, chain, wall and scissors.

import { drawPart } from '../../../draw/cast.js';
import { distanceBetween, ORIGIN, pointAround, pointBetween } from '../../../draw/points.js';
import { boxAround } from '../../../draw/text-layout.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { Route } from '../../../views/stage/route.js' */

/** The side of a die at scale 1, in px. */
export const DIE_SIDE = 22;
/** The distance between two rings of a chain, half the length of a ring's straight part, and how far a
 * ring sticks out of its route, in px. */
const RING = { spacing: 24, half: 4.5, margin: 6 };

/**
 * Draws a die at the pen's origin.
 * @param {Pen} pen
 * @param {'resting' | 'rolling' | 'winning'} state
 */
export function drawDie(pen, state) {
  pen.cached(state, boxAround(ORIGIN, DIE_SIDE / 2 + 1), (pen) => drawPart(pen, `${state}Die`));
}

/**
 * The bounding box of a route that runs from left to right.
 * @param {Route} route
 */
export const linkBox = ({ from, to }, margin = 0) =>
  boxAround(
    pointBetween(from, to, 0.5),
    (to.x - from.x) / 2 + margin,
    Math.abs(to.y - from.y) / 2 + margin,
  );

/**
 * Draws a chain of rings along a route that runs from left to right.
 * @param {Pen} pen
 * @param {Route} route
 */
export function drawChain(pen, route) {
  const { from, bend, to } = route;
  const shape = [to.x - from.x, to.y - from.y, bend.x - from.x].map(Math.round);
  pen.cached(`chain ${shape}`, linkBox(route, RING.margin), (pen) => drawRings(pen, route));
}

/**
 * A ring is a short, thick stroke with a thinner one on it. Lines join the rings.
 * @param {Pen} pen
 * @param {Route} route
 */
function drawRings(pen, { from, to, at }) {
  const length = distanceBetween(from, at(0.5)) + distanceBetween(at(0.5), to);
  const count = Math.max(1, Math.floor(length / RING.spacing));
  const half = Math.min(RING.half, length / 10);
  const rings = Array.from({ length: count }, (_, i) => {
    const center = at((i + 0.5) / count);
    return [-half, half].map((distance) => pointAround(center, center.angle, distance));
  });
  for (const style of ['ring', 'ring-hole']) {
    for (const [start, end] of rings) pen.move(start.x, start.y).line(end.x, end.y);
    pen.paint(style);
  }
  pen.move(from.x, from.y);
  for (const [start, end] of rings) pen.line(start.x, start.y).move(end.x, end.y);
  pen.line(to.x, to.y).paint('link-bold');
}

/**
 * Fills a box with bricks.
 * @param {Pen} pen
 * @param {import('../../../draw/pen.js').Box} box
 */
export function drawWall(pen, { x, y, width, height }) {
  const rows = Math.round(height / 7);
  for (let row = 0; row < rows; row++) {
    const top = y + (row * height) / rows;
    const joint = (row % 2 === 0 ? 0.35 : 0.65) * width;
    pen.rect(x, top, joint, height / rows).rect(x + joint, top, width - joint, height / rows);
  }
  pen.paint('partition-wall');
}

/**
 * Draws scissors at the pen's origin.
 * @param {Pen} pen
 */
export function drawScissors(pen) {
  for (const side of [-1, 1])
    pen
      .ellipse(4 * side, 5, 2.5)
      .move(2.6 * side, 3)
      .line(-4 * side, -7.5);
  pen.paint('target');
}
