// Places the besieged city in the middle of the stage, and the generals' camps on a ring around it,
// with the commander at the top. The camps are as large as the space allows.

import { least, range, sum } from 'd3-array';
import { distanceBetween } from '../../../draw/points.js';
import { boxAround, overlaps } from '../../../draw/text-layout.js';
import { clamp } from '../../../trace/clamp.js';
import { parameterizeByArcLength, cacheRoutes, curvedRoute } from '../../../views/stage/route.js';

/** @import { Box, Ellipse, Point, Size } from '../../../draw/pen.js' */
/** @import { Route } from '../../../views/stage/route.js' */

/**
 * @typedef {Object} Camp
 * @property {number} id
 * @property {number} x the centre of the camp's base
 * @property {number} y
 * @property {Point} tally the foot of its vote counts
 * @property {Box[]} boxes the room that it takes, with its flag, name and vote counts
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
 * @property {'words' | 'letters' | false} setForm how the sets V are written below the names
 * @property {(from: number, to: number) => Route} route
 */

/**
 * The dimensions of a general's camp on the stage, in px at scale 1. `width` includes the vote
 * counts (the tally) beside the tents, and `half` is half the width without them. `heightAbove` and
 * `heightBelow` are the heights above and below the ground line. Routes aim at the height `middle`.
 */
export const CAMP_DIMENSIONS = Object.freeze({
  width: 168,
  half: 54,
  heightAbove: 98,
  heightBelow: 34,
  middle: 26,
});
/** Half the width of a tally with its numbers, in px at any scale. */
const TALLY_HALF_WIDTH = 24;
const CITY_DIMENSIONS = { half: 92, heightAbove: 92, heightBelow: 28 };
/** The height of a written set V, and half its width in each form, in px. */
const ORDER_SET_SIZE = { height: 16, words: 82, letters: 32 };
const SCALE_MAX = 1.2;
/**
 * The stage on which camps have scale 1, by their number, where it differs from the usual one. Three
 * stand in only two rows, and four need room for nine labelled arrows.
 * @type {Record<number, Size>}
 */
const FULL_SCALE_SIZES = { 3: { width: 630, height: 440 }, 4: { width: 715, height: 500 } };
/** Up to this many generals, each rider of a camp starts at a place of its own. */
const SEPARATE_STARTS_MAX = 10;
/** How far a route may move towards the city to get past other camps, in px at scale 1. */
const DETOURS = range(0, 49, 6);

/**
 * The distance from the middle of a camp to the middle of the vote counts beside it, in px.
 * @param {number} scale
 */
export const tallyOffset = (scale) =>
  CAMP_DIMENSIONS.half * scale + Math.min(TALLY_HALF_WIDTH, 36 * scale);

/**
 * Returns how far below a camp its set V of orders is written, in px to the text's baseline.
 * @param {number} scale
 */
export const setBaseline = (scale) => 22 * scale + 28;

/**
 * Chooses how to draw a camp at a scale: as three tents, one tent or a disc.
 * @type {(scale: number) => Ring['figure']}
 */
export const campFigure = (scale) => (scale >= 0.4 ? 'tents' : scale >= 0.22 ? 'tent' : 'disc');

/**
 * Lays out the city and `n` camps on a stage of the given size.
 * @param {number} n
 * @param {Size} size
 * @param {boolean} [hasSets] true to leave room for the sets V of SM(m)
 * @returns {Ring}
 */
export function arrangeCamps(n, { width, height }, hasSets = false) {
  const { ring, scale } = fitRing(n, width, hasSets ? height - ORDER_SET_SIZE.height : height);
  const campBases = spreadOnRing(n, ring);
  const gap = n > 1 ? distanceBetween(campBases[1], campBases[0]) : Infinity;
  const campHeight = CAMP_DIMENSIONS.heightAbove * scale + setBaseline(scale);
  // From five camps on, arrows also end beside the sets.
  const setWidth = (n < 5 ? 2 : 3) * ORDER_SET_SIZE.letters;
  const hasRoom = hasSets && gap > Math.hypot(campHeight, setWidth);
  const hasWords = Math.min(gap / 3, ring.x - ring.rx) > ORDER_SET_SIZE.words && scale > 0.7;
  const setForm = hasRoom && (hasWords ? 'words' : 'letters');
  const nodes = campBases.map((at, id) => campAt(at, id, n, { ring, scale, setForm }));
  const citySize = cityScale(ring, scale);
  const city = {
    x: ring.x,
    y: ring.y + 32 * citySize - CAMP_DIMENSIONS.middle * scale,
    scale: citySize,
  };
  const riderScale = clamp(scale, 0.55, 1);
  const route = routesBetween(nodes, cityObstacle(city), scale, riderScale);
  return { ring, city, nodes, scale, figure: campFigure(scale), gap, riderScale, setForm, route };
}

/**
 * @param {Point} foot
 * @param {number} id
 * @param {number} n
 * @param {Pick<Ring, 'ring' | 'scale' | 'setForm'>} layout
 * @returns {Camp}
 */
function campAt({ x, y }, id, n, { ring, scale, setForm }) {
  const side = x < ring.x - ring.rx * 0.02 ? -1 : 1;
  const tents = boxAround({ x, y: y - 36 * scale }, CAMP_DIMENSIONS.half * scale, 48 * scale);
  const name = boxAround({ x, y: y + 18 * scale + 6 }, Math.min(36, 70 * scale), 11);
  const offset = n === 4 ? tallyAmongFour(id, scale) : { x: side * tallyOffset(scale), y: 0 };
  const tally = { x: x + offset.x, y: y + offset.y };
  const counts = boxAround(
    { x: tally.x, y: tally.y - 5 - 20 * scale },
    tallyOffset(scale) - CAMP_DIMENSIONS.half * scale,
    12 + 20 * scale,
  );
  const set = setForm
    ? [boxAround({ x, y: y + setBaseline(scale) - 4 }, ORDER_SET_SIZE[setForm], 8)]
    : [];
  // The commander counts no votes, and its name is above its flag.
  return { id, x, y, tally, boxes: id === 0 ? [tents] : [tents, name, counts, ...set] };
}

/**
 * The foot of a tally among four generals, relative to its camp. Tallies beside the tents would
 * leave arrows that are too short for their labels, so they move to the free corners of the stage.
 * @type {(id: number, scale: number) => Point}
 */
const tallyAmongFour = (id, scale) =>
  id === 2 ? { x: 54 * scale + 36, y: 22 } : { x: 0, y: 40 * scale + 48 };

/**
 * The area that riders must leave before their flags, which fly above them and to the right, are
 * clear of a camp. It matters for the commander, because a run opens with its riders at the start.
 * @param {Box} tents
 * @param {number} riderScale
 * @returns {Box}
 */
function withRoomForFlags({ x, y, width, height }, riderScale) {
  const flag = 26 - 14 * riderScale;
  return { x: x - flag, y, width: width + flag, height: height + 21 * riderScale };
}

/**
 * A route begins where a horse is clear of the camp and of the camp's other horses, and ends where
 * the head of an arrow is clear of the other camp.
 * @param {Camp[]} camps
 * @param {Ellipse} city
 * @param {number} scale
 * @param {number} riderScale
 */
function routesBetween(camps, city, scale, riderScale) {
  /**
   * @param {Camp} camp
   * @param {number} margin how far the route stays from the boxes, in px
   * @param {Box[]} boxes
   */
  const endAt = ({ x, y }, margin, boxes) => ({
    at: { x, y: y - CAMP_DIMENSIONS.middle * scale },
    covers: (/** @type {Point} */ at) => boxes.some((box) => overlaps(box, boxAround(at, margin))),
  });
  /**
   * How far a route moves to the right so that it does not run through a third camp, where it would
   * seem to begin. Both directions move together, as far as the outer one must.
   * @type {(from: Camp, to: Camp) => number}
   */
  function detour(from, to) {
    const n = camps.length;
    const steps = (to.id - from.id + n) % n;
    if (n > SEPARATE_STARTS_MAX || 2 * steps === n || steps === 1) return 0;
    if (2 * steps > n) return -detour(to, from);
    const passed = range(1, steps).map((i) => camps[(from.id + i) % n].boxes[0]);
    const [start, end] = [from, to].map((camp) => endAt(camp, 0, []));
    const others = endAt(to, 8, passed);
    /** @param {number} shift */
    function coveredLength(shift) {
      const { at } = curvedRoute(
        start,
        end,
        city,
        scale * (routeOffset(from.id, to.id, n) - shift),
      );
      return sum(range(0, 1, 0.04), (fraction) => Number(others.covers(at(fraction))));
    }
    return -Number(least(DETOURS, coveredLength));
  }
  /** @type {Ring['route']} */
  const route = cacheRoutes(camps, (from, to) => {
    // Shorter routes get their starting points first, because a route that has to avoid another
    // rider starts later and becomes shorter still.
    const rank = (/** @type {Camp} */ camp) => distanceBetween(from, camp) + camp.id / 100;
    const horses = (camps.length > SEPARATE_STARTS_MAX ? [] : camps)
      .filter((other) => other !== from && other.id > 0 && rank(other) < rank(to))
      .map((other) => boxAround(route(from.id, other.id).from, 26 * riderScale));
    const own = from.id === 0 ? [withRoomForFlags(from.boxes[0], riderScale)] : from.boxes;
    const start = endAt(from, 14 * riderScale, [...own, ...horses]);
    const end = endAt(to, 6, to.boxes);
    const offset = routeOffset(from.id, to.id, camps.length) + detour(from, to);
    return curvedRoute(start, end, city, scale * offset);
  });
  return route;
}

/**
 * How far a route keeps to the right, in px at scale 1. In a small ring, routes between adjacent
 * camps swing outwards, which leaves room for those that cross it. Between opposite camps, the
 * city separates the two directions.
 * @param {number} from
 * @param {number} to
 * @param {number} n
 */
function routeOffset(from, to, n) {
  const steps = (to - from + n) % n;
  const outwards = Math.sign(n - 2 * steps);
  const isAdjacent = steps === 1 || steps === n - 1;
  const hasOncoming = from > 0 && outwards !== 0;
  return outwards * (isAdjacent && n <= 8 ? 18 : 7) + (hasOncoming ? 10 : 0);
}

/**
 * Finds the largest scale at which adjacent camps do not overlap, and the ring on which they stand.
 * Larger camps leave less room for the ring, so a few iterations find the balance.
 * @param {number} n
 * @param {number} width
 * @param {number} height
 * @returns {{ring: Ellipse, scale: number}}
 */
function fitRing(n, width, height) {
  const full = FULL_SCALE_SIZES[n] ?? { width: 600, height: 500 };
  const limit = clamp(Math.min(width / full.width, height / full.height), 0.06, SCALE_MAX);
  let scale = limit;
  for (let i = 0; i < 8; i++) {
    const spacing = circumference(ringFor(n, scale, width, height)) / n;
    scale = Math.min(limit, spacing / CAMP_DIMENSIONS.width);
  }
  return { ring: ringFor(n, scale, width, height), scale };
}

/**
 * @param {number} n
 * @param {number} scale
 * @param {number} width
 * @param {number} height
 * @returns {Ellipse}
 */
function ringFor(n, scale, width, height) {
  const across = tallyOffset(scale) + (n === 4 ? 0 : TALLY_HALF_WIDTH + 4);
  const heightAbove = Math.max(CAMP_DIMENSIONS.heightAbove * scale, 20) + 19;
  const heightBelow = Math.max(CAMP_DIMENSIONS.heightBelow * scale, 24) + 6;
  const rx = Math.max(20, width / 2 - across);
  const ry = Math.max(20, (height - heightAbove - heightBelow) / 2);
  return {
    x: width / 2,
    y: heightAbove + ry,
    rx: Math.min(rx, ry * 2.7),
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
  return clamp(
    Math.min(
      (rx * 0.34) / CITY_DIMENSIONS.half,
      (ry * 0.38) / CITY_DIMENSIONS.heightAbove,
      camp * 1.5,
    ),
    0.2,
    1.05,
  );
}

/**
 * The area around the city that routes avoid.
 * @param {Ring['city']} city
 * @returns {Ellipse}
 */
function cityObstacle({ x, y, scale }) {
  return {
    x,
    y: y - ((CITY_DIMENSIONS.heightAbove - CITY_DIMENSIONS.heightBelow) / 2) * scale,
    rx: (CITY_DIMENSIONS.half + 30) * scale,
    ry: ((CITY_DIMENSIONS.heightAbove + CITY_DIMENSIONS.heightBelow) / 2 + 22) * scale,
  };
}

/**
 * Places the generals' camps at equal distances along the ring, anticlockwise from the top. General
 * 1 is thus on the left, as in the side-by-side runs of a lesson.
 * @param {number} n
 * @param {Ellipse} ring
 * @returns {Point[]}
 */
function spreadOnRing(n, { x, y, rx, ry }) {
  // On the ring, three camps would leave the bottom and the sides of the stage empty.
  if (n === 3)
    return [0, -1, 1].map((side) => ({ x: x + 0.95 * side * rx, y: y + (side ? 0.85 : -1) * ry }));
  const pointAt = (/** @type {number} */ turn) => {
    const angle = turn * 2 * Math.PI;
    return { x: x - rx * Math.sin(angle), y: y - ry * Math.cos(angle) };
  };
  const turnAt = parameterizeByArcLength(pointAt, 1440);
  return Array.from({ length: n }, (_, id) => pointAt(turnAt(id / n)));
}
