// Draws a printable figure of the block tree, without the miners. Also defines the exam question
// for this figure: which blocks are stale?

import { t } from '../../i18n/index.js';
import { FIGURE_SIZE } from '../../ui/picture.js';
import { withLegend } from '../../views/stage/legend.js';
import { BARS_HEIGHT, hasBars, layOutGrid, placeTree } from './stage/layout.js';
import { drawBlockTree, treeLegend } from './stage/renderer.js';
import { assignLanes } from './stage/tree.js';

/** @import { Scene } from '../../views/stage/scene.js' */
/** @import { TreeFrame } from './stage/layout.js' */

/** The height for each lane of the tree, in px. */
const LANE_HEIGHT = 110;

/** @param {Scene} scene */
function treeFrame(scene) {
  const { publicLanes, secret } = assignLanes(scene.run);
  const height = LANE_HEIGHT * (publicLanes + secret) + (hasBars(scene) ? BARS_HEIGHT.max : 0);
  const size = { ...FIGURE_SIZE, height };
  return /** @type {TreeFrame} */ ({
    ...scene,
    layout: { size, grid: layOutGrid(scene, size, Infinity) },
  });
}

/** @param {Scene} scene */
export function treeFigure(scene) {
  const frame = treeFrame(scene);
  return withLegend(
    { size: frame.layout.size, draw: (pen) => drawBlockTree(pen, frame) },
    treeLegend(frame),
  );
}

/** @param {Scene} scene */
function unsuitabilityText(scene) {
  const { chain, mined, blocks, publicHead, isStale } = placeTree(treeFrame(scene));
  if (mined.length === 0) return t('exam-obstacle.empty');
  // `blocks` includes the genesis block.
  if (blocks.size <= mined.length) return t('exam-forks.long');
  const isSettled = mined.every(
    ({ position, height }) =>
      chain.isAncestorOrSelf(position, publicHead) ||
      (isStale(position) && height < chain.heightOf(publicHead)),
  );
  return !isSettled && t('exam-forks.open');
}

/** @type {import('../../views/figures.js').Exam} */
export const exam = { obstacles: { tree: unsuitabilityText }, task: () => t('exam-forks') };
