// Places the actions of the selected node on the stage: above or below the node if they cover no
// other one there, and else along the lower edge.

import { boxAround, overlap } from '../../draw/text-layout.js';

/** @import { Size } from '../../draw/pen.js' */
/** @import { Layout } from './scene.js' */

/** The distance from the node and from the edges of the stage. */
const [GAP, MARGIN] = [11, 4];

/**
 * @param {Layout} layout @param {number} id a node @param {Size} bar
 * @returns {{x: number, y: number, side: 'above' | 'below' | 'edge', tip: number}} the upper left
 *   corner, and how far right of it the node is
 */
export function placeActions({ size, nodes, outline }, id, bar) {
  const centers = nodes.map(({ x, y }) => ({ x: x + outline.x, y: y + outline.y }));
  const boxes = centers.map((center) => boxAround(center, outline.rx, outline.ry));
  const [center, own] = [centers[id], boxes[id]];
  const x = Math.max(MARGIN, Math.min(center.x - bar.width / 2, size.width - MARGIN - bar.width));
  const sides = /** @type {const} */ ([
    { side: 'above', y: own.y - GAP - bar.height },
    { side: 'below', y: own.y + own.height + GAP },
  ]);
  // The outer side has fewer messages.
  const free = (center.y < size.height / 2 ? sides : sides.toReversed()).find(
    ({ y }) =>
      y >= 0 &&
      y + bar.height <= size.height &&
      !boxes.some((box) => overlap(box, { x, y, ...bar })),
  );
  if (free && size.width > 1.5 * bar.width) return { x, ...free, tip: center.x - x };
  return { x: (size.width - bar.width) / 2, y: size.height - bar.height, side: 'edge', tip: 0 };
}
