// The layout for `dots`, the default renderer, which draws nodes as discs. It places the nodes,
// reserves space for the bar that counts the nodes by value, and finds a free position for each
// node's name.

import { textWidth } from '../../../draw/pen.js';
import { angleBetween } from '../../../draw/points.js';
import { boxAround, centerOf, fitted, placeLabel, TEXT_MIN } from '../../../draw/text-layout.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { nodeName } from '../../../ui/names.js';
import { cacheRoutes, straightRoute } from '../route.js';
import { asSquares, byLinks, LABEL_RADIUS_MIN } from './arrangements.js';
import { RING } from './nodes.js';
import { layOutTally } from './tally.js';

/** @import { Box, Point, Size } from '../../../draw/pen.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { Frame, Scene } from '../scene.js' */
/** @import { Arrangement } from './arrangements.js' */

/** @typedef {ReturnType<typeof layOut>} DotLayout */
/** @typedef {Frame<DotLayout>} DotFrame */

/** With more nodes than this, each is drawn as a small square instead of a disc. */
const DISCS_MAX = 300;
const FLAGS_MAX = 100;
/** The stage area that one message flag needs, in px². It limits how many flags are drawn. */
const FLAG_AREA = 3300;
/** A name that does not fit is shortened to this width, in px. */
const SHORT_NAME = 64;
/**
 * The candidate positions for a node's name: angles from the outward direction in sixteenths of a
 * turn, and distances in node radii.
 */
const TURNS = [0, 2, -2, 4, -4, 6, -6, 8, 1, -1, 3, -3, 5, -5, 7, -7];
const DISTANCES = [1.5, 1.15];
/**
 * A node's name must be clearly closest to that node. Positions that are 1.35 times as far from
 * every other node are tried first, and then those that are 1.15 times as far.
 */
const CLEARANCES = [1.35, 1.15];

/**
 * Lays out a network of discs, or of squares if there are many nodes.
 * @param {Scene} scene
 * @param {Size} size
 * @param {object} [options]
 * @param {number} [options.top] the height in px to keep free above the network, for captions
 * @param {boolean} [options.hasTally]
 * @param {(node: Point, r: number) => Box[]} [options.marks] returns the boxes of extra symbols
 *   that are drawn around a node. The names of the nodes are placed so that they do not cover these
 *   boxes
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
 * Places the names of the nodes. A name that does not fit is shortened, then replaced by the node's
 * id. If even that does not fit, it is shown only while the node is highlighted.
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
 * The candidate boxes for a node's name, the best first. The outer side is preferred, because it
 * has no links. Positions too close to another node are excluded.
 * @param {Point} node
 * @param {string} name
 * @param {Arrangement} arranged
 * @param {Box} area
 * @returns {Box[]}
 */
function nameBoxes(node, name, { nodes, r }, area) {
  const half = textWidth(name, TEXT_MIN) / 2;
  const center = centerOf(area);
  const outwards = angleBetween(center, node);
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
