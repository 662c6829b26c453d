// The layout of the dots: places the nodes, leaves space for the tally, and finds
// a free position for each name.

import { textWidth } from '../../../draw/pen.js';
import { boxAround, fitted, placeLabel, TEXT_MIN } from '../../../draw/text-layout.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { nodeName } from '../../../ui/names.js';
import { cacheRoutes, straightRoute } from '../route.js';
import { asSquares, byLinks, centerOf, LABEL_RADIUS_MIN } from './arrangements.js';
import { RING } from './nodes.js';
import { layOutTally } from './tally.js';

/** @import { Box, Point, Size } from '../../../draw/pen.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { Frame, Scene } from '../scene.js' */
/** @import { Arrangement } from './arrangements.js' */

/** @typedef {ReturnType<typeof layOut>} DotLayout */
/** @typedef {Frame<DotLayout>} DotFrame */

/** With more nodes, each is a small square. */
const DISCS_MAX = 300;
const FLAGS_MAX = 100;
/** The area that each flag needs, in square pixels. */
const FLAG_AREA = 3300;
/** A name that finds no room is shortened to this width, in px. */
const SHORT_NAME = 64;
/** Where a name may be: turns from the outer side in sixteenths, and distances in radii. */
const TURNS = [0, 2, -2, 4, -4, 6, -6, 8, 1, -1, 3, -3, 5, -5, 7, -7];
const DISTANCES = [1.5, 1.15];
/** How many times as far from a name all other nodes should be, and must be. */
const CLEARANCES = [1.35, 1.15];

/**
 * @param {Scene} scene
 * @param {Size} size
 * @param {object} [options]
 * @param {number} [options.top] the height of the captions
 * @param {boolean} [options.hasTally]
 * @param {(node: Point, r: number) => Box[]} [options.marks] what names must not cover
 */
export function layOut(scene, size, { top = 0, hasTally = true, marks } = {}) {
  const nodesOnly = scene.trace.header.n > DISCS_MAX;
  const tally = layOutTally(size, hasTally);
  const margin = nodesOnly ? 18 : 0;
  const area = {
    x: margin,
    y: top + margin / 2,
    width: Math.max(40, size.width - 2 * margin),
    height: Math.max(40, tally.top - top - margin),
  };
  const arranged = nodesOnly ? asSquares(scene.trace.header.n, area) : byLinksOf(scene.trace)(area);
  const { nodes, r } = arranged;
  const center = centerOf(area);
  return {
    ...arranged,
    size,
    tally,
    nodesOnly,
    names: nodesOnly ? [] : layOutNames(scene, arranged, area, marks),
    outline: { x: 0, y: 0, rx: r, ry: r },
    route: cacheRoutes(nodes, (from, to) => straightRoute(from, to, r, center)),
    figuresMax: Math.min(FLAGS_MAX, (area.width * area.height) / FLAG_AREA),
  };
}

const byLinksOf = memoizeWeak((/** @type {Run['trace']} */ { header }) => byLinks(header));

/**
 * A name that finds no room is shortened, and then replaced by the id. Without room for that, it
 * is shown only while its node is highlighted.
 * @param {Scene} scene
 * @param {Arrangement} arranged
 * @param {Box} area
 * @param {(node: Point, r: number) => Box[]} [marks]
 */
function layOutNames({ trace, names, hasIds }, arranged, area, marks) {
  const { nodes, r } = arranged;
  const picture = { width: area.width, height: area.y + area.height };
  const taken = [
    { x: 0, y: 0, width: area.width, height: area.y },
    ...nodes.map((node, id) => boxAround(node, trace.header.faulty.includes(id) ? RING * r : r)),
    ...nodes.flatMap((node) => marks?.(node, r) ?? []),
  ];
  return nodes.map((node, id) => {
    const name = nodeName(names, id);
    const isShown = hasIds && r >= LABEL_RADIUS_MIN;
    const texts = isShown ? [name, fitted(name, SHORT_NAME, TEXT_MIN), String(id)] : [];
    for (const text of new Set(texts)) {
      const box = placeLabel(nameBoxes(node, text, arranged, area), taken, picture);
      if (box) return { x: centerOf(box).x, y: centerOf(box).y + 4, text, box };
    }
    return { x: node.x, y: node.y + r + 14, text: name, box: null };
  });
}

/**
 * Prefers the outer side, where there are no links. The name must not seem to be another node's.
 * @param {Point} node
 * @param {string} name
 * @param {Arrangement} arranged
 * @param {Box} area
 * @returns {Box[]}
 */
function nameBoxes(node, name, { nodes, r }, area) {
  const half = textWidth(name, TEXT_MIN) / 2;
  const center = centerOf(area);
  const outwards = Math.atan2(node.y - center.y, node.x - center.x);
  const around = DISTANCES.flatMap((distance) =>
    TURNS.map((turn) => outwards + (turn * Math.PI) / 8).map((angle) => ({
      x: node.x + (r * distance + 4 + half) * Math.cos(angle),
      y: node.y + (r * distance + 9) * Math.sin(angle),
    })),
  );
  /**
   * @param {Point} at
   * @param {Point} other
   */
  const gap = (at, { x, y }) => Math.hypot(Math.max(0, Math.abs(x - at.x) - half), y - at.y);
  return CLEARANCES.flatMap((times) =>
    around.filter((at) =>
      nodes.every((one) => one === node || gap(at, one) > times * gap(at, node)),
    ),
  ).map((at) => boxAround(at, half, TEXT_MIN / 2));
}
