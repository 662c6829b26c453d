// Places the actions of the selected node on the stage: above or below the node if they cover no
// other one there and not the legend, and else along the lower edge.

import { boxAround, overlap } from '../../draw/text-layout.js';
import { legendHeight } from './legend.js';

/** @import { Point, Size } from '../../draw/pen.js' */
/** @import { Layout } from './scene.js' */

/** The distance from the node and from the edges of the stage. */
const [GAP, MARGIN] = [11, 4];
/** How far a tag may hang below a card. */
const TAG = 12;
/** If the actions do not fit with the node at their middle, it is this far from one of their
 * ends. */
const TIP = 20;

/**
 * @param {Layout} layout @param {number} id a node @param {Size} bar
 * @returns {{x: number, y: number, side: 'above' | 'below' | 'edge', tip: number}} the upper left
 *   corner, and how far right of it the node is
 */
export function placeActions({ size, nodes, outline, legend }, id, bar) {
  const centers = nodes.map(({ x, y }) => ({ x: x + outline.x, y: y + outline.y }));
  const boxes = centers
    .map((center) => boxAround(center, outline.rx, outline.ry))
    .map((box) => ({ ...box, height: box.height + (outline.isBox ? TAG : 0) }));
  const [center, own] = [centers[id], boxes[id]];
  const bottom = size.height - legendHeight(legend?.rows ?? 0);
  const sides = /** @type {const} */ ([
    { side: 'above', y: own.y - GAP - bar.height },
    { side: 'below', y: own.y + own.height + GAP },
  ]);
  // The outer side has fewer messages.
  const outerFirst = center.y < size.height / 2 ? sides : sides.toReversed();
  const isFree = (/** @type {Point} */ { x, y }) =>
    y >= 0 && y + bar.height <= bottom && !boxes.some((box) => overlap(box, { x, y, ...bar }));
  const free = [bar.width / 2, TIP, bar.width - TIP]
    .map((tip) => Math.max(MARGIN, Math.min(center.x - tip, size.width - MARGIN - bar.width)))
    .flatMap((x) => outerFirst.map((side) => ({ x, ...side })))
    .find(isFree);
  if (free && size.width > 1.5 * bar.width) return { ...free, tip: center.x - free.x };
  const x = (size.width - bar.width) / 2;
  const edge = isFree({ x, y: bottom - bar.height }) ? bottom : size.height;
  return { x, y: edge - bar.height, side: 'edge', tip: 0 };
}
