// The layout of the dots: places the nodes, leaves space for the tally, and finds
// a free position for each name.

import { textWidth } from '../../../draw/pen.js';
import { boxAround, overlap } from '../../../draw/text-layout.js';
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
const CAPTION_HEIGHT = 20;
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
 * @param {Map<number, string>} [options.roles] words beside the names of some nodes
 * @param {(node: Point, r: number, id: number) => Box[]} [options.marks] what names must not cover
 */
export function layOut(scene, size, { top = CAPTION_HEIGHT, hasTally = true, ...labels } = {}) {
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
    names: nodesOnly ? [] : layOutNames(scene, arranged, area, labels),
    outline: { x: 0, y: 0, rx: r, ry: r },
    route: cacheRoutes(nodes, (from, to) => straightRoute(from, to, r, center)),
    figuresMax: Math.min(FLAGS_MAX, (area.width * area.height) / FLAG_AREA),
    legend: tally.hasLegend ? { captionY: 14 } : null,
  };
}

const byLinksOf = memoizeWeak((/** @type {Run['trace']} */ { header: { n, edges, settings } }) =>
  byLinks(n, edges, settings.graph ?? 'edges'),
);

/**
 * @param {Point} baseline its middle
 * @param {number} width
 * @returns {Box} of a line of text
 */
const textBox = ({ x, y }, width) => boxAround({ x, y: y - 4 }, width / 2, 6);

/**
 * A name without a free position is shown only while its node is highlighted.
 * @param {Scene} scene
 * @param {Arrangement} arranged
 * @param {Box} area
 * @param {NonNullable<Parameters<typeof layOut>[2]>} options
 */
function layOutNames({ trace, names, hasIds }, arranged, area, { roles, marks }) {
  const { nodes, r } = arranged;
  const size = Math.max(10, Math.min(12, r * 0.62));
  const taken = [
    { x: 0, y: 0, width: area.width, height: Math.max(18, area.y - 11) },
    ...nodes.map((node, id) => boxAround(node, trace.header.faulty.includes(id) ? RING * r : r)),
    ...nodes.flatMap((node, id) => marks?.(node, r, id) ?? []),
  ];
  return nodes.map((node, id) => {
    const name = nodeName(names, id);
    const below = { x: node.x, y: node.y + r + 12 };
    const role = roles?.get(id);
    for (const text of role ? [`${name} · ${role}`, name] : [name]) {
      const width = textWidth(text, size);
      const at = freePosition(node, width, arranged, area, taken);
      if (!at) continue;
      const fits = hasIds && width <= Math.max(2.4 * r, 30);
      const isShown = r >= LABEL_RADIUS_MIN && (role || fits);
      taken.push(textBox(at, width));
      return { ...at, text, size, box: isShown ? textBox(at, width) : null };
    }
    return { ...below, text: name, size, box: null };
  });
}

/**
 * Prefers the outer side, where there are no links. The name must not seem to be another node's.
 * @param {Point} node
 * @param {number} width of its name
 * @param {Arrangement} arranged
 * @param {Box} area
 * @param {Box[]} taken
 * @returns {Point | undefined}
 */
function freePosition(node, width, { nodes, r }, area, taken) {
  const center = centerOf(area);
  const outwards = Math.atan2(node.y - center.y, node.x - center.x);
  const free = DISTANCES.flatMap((distance) =>
    TURNS.map((turn) => outwards + (turn * Math.PI) / 8).map((angle) => ({
      x: node.x + (r * distance + 4 + width / 2) * Math.cos(angle),
      y: node.y + (r * distance + 9) * Math.sin(angle) + 4,
    })),
  ).filter((at) => {
    const box = textBox(at, width);
    return box.x >= 0 && box.x + width <= area.width && !taken.some((other) => overlap(box, other));
  });
  /**
   * @param {Point} at
   * @param {Point} other
   */
  const gap = (at, { x, y }) =>
    Math.hypot(Math.max(0, Math.abs(x - at.x) - width / 2), y - at.y + 4);
  return CLEARANCES.map((times) =>
    free.find((at) => nodes.every((one) => one === node || gap(at, one) > times * gap(at, node))),
  ).find(Boolean);
}
