// Places the names of peers beside their discs: on the outer side, where there are no edges, unless
// another peer, a name or the caption is there, or the name would seem to belong to another peer.

import { textWidth } from '../../../draw/pen.js';
import { overlap } from '../../../draw/text-layout.js';
import { keepLast } from '../../../trace/memoize.js';
import { waysBetween } from './background.js';

/** @import { Plan, Point } from '../../../draw/node-layout.js' */
/** @import { Box } from '../../../draw/text-layout.js' */

const SIZE = 12;
/** The size in which names are drawn. @param {Plan} plan */
export const nameSize = ({ r }) => Math.max(10, Math.min(SIZE, r * 0.62));
/** The width of a latency between two places. */
const RIDE = 46;
/** The width of the name of a place, and of the merchant's loss. */
const [PLACE, LOSS] = [170, 60];
/** Between a name and a title. */
export const TITLE = ' · ';
/** Turns from the outer side, in sixteenths of a circle, the nearest first. */
const TURNS = [0, 2, -2, 4, -4, 6, -6, 8, 1, -1, 3, -3, 5, -5, 7, -7];
/** How far from the middle of a disc its name begins, as a share of the radius. */
const AWAY = [1.5, 1.15];
/** How many times as far away all other peers should be, and must be. */
const [CLEARLY, LEAST] = [1.35, 1.15];
/** @param {number} x @param {number} y @param {number} r @returns {Box} of waiting messages */
const inboxAt = (x, y, r) => ({ x: x + 0.7 * r, y: y - 1.05 * r - 5, width: 24, height: 10 });
/** @param {Point} spot @param {number} width @returns {Box} around the middle of a text's foot */
const boxAt = ({ x, y }, width) => ({ x: x - width / 2, y: y - SIZE + 2, width, height: SIZE });

/** The names and their feet, by node: made again only when the layout or the names change. A title
 * after a name is left out where it has no room, and so is a name that is `crowded`. */
export const nameSpots = keepLast((/** @type {Plan} */ plan, /** @type {string} */ names) => {
  const { middle, marks, r, spots, size } = plan;
  const texts = names.split('\n');
  if (marks.race)
    return spots.map(({ x, y }, id) => ({ name: texts[id], x, y: y + r + 12, crowded: false }));
  const discs = spots.map(({ x, y }) => ({ x: x - r, y: y - r, width: 2 * r, height: 2 * r }));
  const regions = marks.regions ?? [];
  const taken = [
    { x: 0, y: 0, width: size.width, height: 18 },
    ...waysBetween(regions).map((way) => boxAt(way, RIDE)),
    ...regions.map(({ x, y, rx, ry }) => boxAt({ x, y: y - ry - 5 }, Math.min(PLACE, 2 * rx))),
    ...(regions.length > 0 ? spots : []).map(({ x, y }) => inboxAt(x, y, r)),
  ];
  return spots.map((spot, id) => {
    const short = texts[id].split(TITLE)[0];
    if (short !== texts[id]) taken.push(boxAt({ x: spot.x, y: spot.y + r + 14 }, LOSS));
    const found = placeOf(texts[id], spot) ?? placeOf(short, spot);
    if (found) taken.push(boxAt(found, textWidth(found.name, nameSize(plan))));
    return found ?? { name: short, x: spot.x, y: spot.y + r + SIZE, crowded: true };
  });

  /** @param {string} name @param {Point} spot */
  function placeOf(name, { x, y }) {
    const width = textWidth(name, nameSize(plan));
    const outer = Math.atan2(y - middle.y, x - middle.x);
    const places = AWAY.flatMap((away) =>
      TURNS.map((turn) => {
        const angle = outer + (turn * Math.PI) / 8;
        return {
          x: x + (r * away + 4 + width / 2) * Math.cos(angle),
          y: y + (r * away + 9) * Math.sin(angle) + 4,
        };
      }),
    );
    const free = places.filter((place) => {
      const box = boxAt(place, width);
      return (
        box.x >= 0 &&
        box.x + width <= size.width &&
        ![...taken, ...discs].some((other) => overlap(box, other))
      );
    });
    const clear = [CLEARLY, LEAST]
      .map((times) => free.find((place) => nearest(place, width, { x, y }) > times))
      .find(Boolean);
    return clear && { name, ...clear, crowded: false };
  }

  /** How many times as far a name is from all other peers as from its own.
   * @param {Point} place @param {number} width @param {Point} own */
  function nearest(place, width, own) {
    const far = (/** @type {Point} */ { x, y }) =>
      Math.hypot(Math.max(0, Math.abs(x - place.x) - width / 2), y - place.y + 4);
    const others = spots.filter(({ x, y }) => x !== own.x || y !== own.y);
    return Math.min(...others.map(far)) / far(own);
  }
});
