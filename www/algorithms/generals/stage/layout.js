// Places the besieged city and the generals' camps on the stage: the city in the middle, and the
// camps on a ring around it with the commander at the top, as large as the space allows.

import { distanceBetween } from '../../../draw/points.js';
import { clamp } from '../../../trace/clamp.js';
import { byArcLength, cacheRoutes, curvedRoute } from '../../../views/stage/route.js';

/** @import { Ellipse, Point, Size } from '../../../draw/pen.js' */
/** @import { Route } from '../../../views/stage/route.js' */

/**
 * @typedef {Object} Camp
 * @property {number} id
 * @property {number} x the centre of the camp's base
 * @property {number} y
 * @property {number} side the side of the camp on which its vote counts are drawn: 1 for right, -1
 *   for left
 */
/**
 * @typedef {Object} Ring
 * @property {Ellipse} ring
 * @property {{x: number, y: number, scale: number}} city
 * @property {Camp[]} nodes     by id
 * @property {number} scale the factor by which every camp is enlarged or shrunk
 * @property {'tents' | 'tent' | 'disc'} figure  how a camp is drawn at this scale
 * @property {number} gap the distance between neighbouring camps, in px
 * @property {number} riderScale
 * @property {(from: number, to: number) => Route} route
 */

/**
 * The dimensions of a general's camp on the stage, in px at scale 1. `width` includes the vote
 * counts (the tally) and the queued messages beside the tents, and `half` is half the width without
 * them. `over` and `under` are the heights above and below the ground line.
 */
export const CAMP = Object.freeze({
  width: 168,
  half: 58,
  over: 98,
  under: 34,
  tallyWidth: 38,
  tallyOffset: 80,
});
const CITY = Object.freeze({ half: 92, over: 92, under: 28 });
const LARGEST = 1.2;

/**
 * Lays out the city and `n` camps on a stage of the given size.
 * @param {number} n
 * @param {Size} size
 * @returns {Ring}
 */
export function arrangeCamps(n, { width, height }) {
  const { ring, scale } = fit(n, width, height);
  const nodes = spread(n, ring).map(({ x, y }, id) => ({
    id,
    x,
    y,
    side: x < ring.x - ring.rx * 0.02 ? -1 : 1,
  }));
  const gap = n > 1 ? distanceBetween(nodes[1], nodes[0]) : Infinity;
  const city = { x: ring.x, y: ring.y + 18 * scale, scale: cityScale(ring, scale) };
  const riderScale = clamp(scale, 0.55, 1);
  // The space that routes leave for a camp's name. Small camps need less, because they show only a
  // number.
  const name = { x: scale < 0.5 ? 40 : 66, y: 18 * scale + 20 + 52 * riderScale };
  const route = cacheRoutes(nodes, (from, to) =>
    curvedRoute(from, to, around(city), 58 * Math.max(scale, 0.1), name),
  );
  const figure = scale >= 0.4 ? 'tents' : scale >= 0.22 ? 'tent' : 'disc';
  return { ring, city, nodes, scale, figure, gap, riderScale, route };
}

/**
 * Finds the largest scale at which adjacent camps do not overlap, and the ring on which they stand.
 * Larger camps leave less room for the ring, so a few iterations find the balance.
 * @param {number} n
 * @param {number} width
 * @param {number} height
 * @returns {{ring: Ellipse, scale: number}}
 */
function fit(n, width, height) {
  const limit = Math.min(width / 600, height / 500);
  let scale = clamp(limit, 0.1, LARGEST);
  let ring = ringFor(scale, width, height);
  for (let i = 0; i < 8; i++) {
    const spacing = circumference(ring) / n;
    scale = Math.min(LARGEST, Math.max(0.06, limit), spacing / CAMP.width);
    ring = ringFor(scale, width, height);
  }
  return { ring, scale };
}

/**
 * @param {number} scale
 * @param {number} width
 * @param {number} height
 * @returns {Ellipse}
 */
function ringFor(scale, width, height) {
  const across = Math.max((CAMP.half + CAMP.tallyWidth) * scale + 8, CAMP.tallyOffset * scale + 30);
  const over = Math.max(CAMP.over * scale, 20) + 19;
  const under = Math.max(CAMP.under * scale, 24) + 6;
  const rx = Math.max(20, width / 2 - across);
  const ry = Math.max(20, (height - over - under) / 2);
  return {
    x: width / 2,
    y: over + ry,
    rx: Math.min(rx, ry * 2),
    ry: Math.min(ry, rx * 1.7),
  };
}

/**
 * @param {{rx: number, ry: number}} ring
 * @returns {number} the circumference of the ellipse, by Ramanujan's first approximation
 */
function circumference({ rx, ry }) {
  return Math.PI * (3 * (rx + ry) - Math.sqrt((3 * rx + ry) * (rx + 3 * ry)));
}

/**
 * @param {{rx: number, ry: number}} ring
 * @param {number} camp  the scale of the camps
 * @returns {number} the scale at which the city fits well inside the ring
 */
function cityScale({ rx, ry }, camp) {
  return Math.max(0.2, Math.min(1.05, (rx * 0.34) / CITY.half, (ry * 0.5) / CITY.over, camp * 1.5));
}

/**
 * The area around the city that routes avoid.
 * @param {Ring['city']} city
 * @returns {Ellipse}
 */
function around({ x, y, scale }) {
  return {
    x,
    y: y - ((CITY.over - CITY.under) / 2) * scale,
    rx: (CITY.half + 30) * scale,
    ry: ((CITY.over + CITY.under) / 2 + 22) * scale,
  };
}

/**
 * Places the generals' camps at equal distances along the ring, anticlockwise from the top. General
 * 1 is thus on the left, as in the side-by-side runs of a lesson.
 * @param {number} n
 * @param {Ellipse} ring
 * @returns {Point[]}
 */
function spread(n, { x, y, rx, ry }) {
  const pointAt = (/** @type {number} */ turn) => {
    const angle = turn * 2 * Math.PI;
    return { x: x - rx * Math.sin(angle), y: y - ry * Math.cos(angle) };
  };
  const turnAt = byArcLength(pointAt, 1440);
  return Array.from({ length: n }, (_, id) => pointAt(turnAt(id / n)));
}
