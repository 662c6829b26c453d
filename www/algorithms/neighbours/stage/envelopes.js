// Draws the votes in transit as envelopes. An envelope travels along its edge and stops beside the
// receiver, where the vote stays visible. If two envelopes can meet on an edge, both keep to the
// right.

import { drawArrow } from '../../../draw/arrow.js';
import { drawPart } from '../../../draw/cast.js';
import { addRect } from '../../../draw/glyphs.js';
import {
  angleBetween,
  minDistance,
  ORIGIN,
  pointAround,
  pointBetween,
} from '../../../draw/points.js';
import { boxAround } from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';
import { routeAcrossBorder } from '../../../views/stage/dots/torus.js';
import { bentRoute, cacheRoutes, pointTowards } from '../../../views/stage/route.js';
import { isSparse } from './resting-votes.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { DotLayout } from '../../../views/stage/dots/layout.js' */
/** @import { Message } from '../../../views/stage/messages.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */

/** Half the width of an envelope with a letter, and of one without, in px. */
const HALF_WIDTH = { large: 13, small: 7 };
/** The free length of the edges that envelopes with letters need, in px. */
const FREE_EDGE_MIN = { alone: 32, passing: 70 };

/**
 * Computes the route and the size of each envelope. On long edges, envelopes are large enough to
 * show their value's letter. The edges must be longer still if envelopes have to pass each other.
 * @param {Scene} scene
 * @param {DotLayout} network
 * @param {ReturnType<typeof import('./resting-votes.js').layOutVotes>} votes
 */
export function layOutEnvelopes(scene, { nodes, r, bendOf, exitOf }, votes) {
  const { header, messages } = scene.trace;
  /**
   * @param {boolean} hasRoom for letters
   * @param {number} rim the distance from the sender's centre at which the free edge begins
   * @param {number} lane how far the route keeps to the right, in half widths
   */
  function layOutLane(hasRoom, rim, lane) {
    const half = hasRoom ? HALF_WIDTH.large : HALF_WIDTH.small;
    const route = cacheRoutes(nodes, (from, to) => {
      const right = angleBetween(from, to) + Math.PI / 2;
      const bend = bendOf(from, to);
      const place = votes.showsAll && votes.placesAt(nodes.indexOf(to)).get(nodes.indexOf(from));
      const exit = exitOf?.(from, to);
      const entry = exitOf?.(to, from);
      const start = pointTowards(from, exit ?? bend ?? to, rim + half);
      const end = place || pointTowards(to, entry ?? bend ?? from, r + half);
      if (exit && entry) return routeAcrossBorder(start, exit, entry, end);
      const middle = pointAround(bend ?? pointBetween(start, end, 0.5), right, 1.8 * lane * half);
      return bentRoute(pointAround(start, right, lane * half), middle, end);
    });
    return { half, route };
  }
  // Votes rest on the edges while one node sends, but not while all do.
  const rim = r + (votes.showsAll ? 2 * votes.radius : 0);
  const length = minDistance(nodes);
  const alone = layOutLane(length - 2 * rim >= FREE_EDGE_MIN.alone, rim, 0);
  const passing = layOutLane(isSparse(scene) && length - 2 * r >= FREE_EDGE_MIN.passing, r, 1);
  // Nodes that take turns also send their first votes at the same time.
  const laneOf = (/** @type {number} */ id) =>
    messages.departed[id] >= (header.turn_ticks || Infinity) ? alone : passing;
  return {
    messageRoute: (/** @type {number} */ id) =>
      laneOf(id).route(messages.from[id], messages.to[id]),
    halfWidthOf: (/** @type {number} */ id) => laneOf(id).half,
  };
}

/**
 * Draws an envelope in the colour of its value, with a red frame if the vote is false. A large
 * envelope also shows the value's letter, and has an arrowhead in front.
 * @param {Pen} pen
 * @param {Message} message
 */
export function drawEnvelope(
  pen,
  { x, y, route, value, carriesFalseValue },
  half = HALF_WIDTH.small,
) {
  const isLarge = half === HALF_WIDTH.large;
  // The arrowhead keeps one of 16 directions all the way, so that few bitmaps are needed.
  const heading = isLarge ? Math.round((8 * angleBetween(route.from, route.to)) / Math.PI) : 0;
  const key = `envelope ${half} ${value} ${heading} ${carriesFalseValue}`;
  pen.cached(key, boxAround({ x, y }, 1.8 * half), (pen) =>
    pen.group({ x, y }, () => {
      const tip = pointAround(ORIGIN, (heading * Math.PI) / 8, half + 8);
      if (isLarge) drawArrow(pen, { from: ORIGIN, to: tip }, `ride.${value}`);
      if (carriesFalseValue)
        addRect(pen, boxAround(ORIGIN, half + 2.5, 0.8 * half + 2.5)).paint('flag-lie');
      pen.group({ scale: half / 15 }, () => drawPart(pen, 'envelope', value));
      if (isLarge) pen.text(valueStyle(value).letter, 0, 7.5, 'flag-text', { size: 13 });
    }),
  );
}
