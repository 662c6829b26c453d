// The block tree without the miners as a printable figure, and its exam question: which blocks are
// stale?

import { t } from '../../i18n/index.js';
import { FIGURE_SIZE } from '../../ui/picture.js';
import { withLegend } from '../../views/stage/legend.js';
import { gridOf, placeTree } from './stage/layout.js';
import { lottery } from './stage/renderer.js';
import { lanesOf } from './stage/tree.js';

/** @import { Scene } from '../../views/stage/scene.js' */
/** @import { LotteryFrame } from './stage/layout.js' */

/** The height for each lane of the tree, in px. */
const LANE = 110;

/** @param {Scene} scene */
function treeFrame(scene) {
  const { publicLanes, secret } = lanesOf(scene.run);
  const size = { ...FIGURE_SIZE, height: LANE * (publicLanes + secret) };
  return /** @type {LotteryFrame} */ ({
    ...scene,
    layout: { grid: gridOf(scene, size, Infinity) },
  });
}

/** @param {Scene} scene */
export function treeFigure(scene) {
  const frame = treeFrame(scene);
  return withLegend(
    { size: frame.layout.grid.size, draw: (pen) => lottery.drawBackground?.(pen, frame) },
    lottery.legend(frame).entries,
  );
}

/** @param {Scene} scene */
function obstacle(scene) {
  const { chain, mined, blocks, best, isStale } = placeTree(treeFrame(scene));
  // `blocks` includes the genesis block.
  if (blocks.size <= mined.length) return t('exam-forks.long');
  const isSettled = mined.every(
    ({ position, height }) =>
      chain.isAncestorOrSelf(position, best) ||
      (isStale(position) && height < chain.heightOf(best)),
  );
  return !isSettled && t('exam-forks.open');
}

/** @type {import('../../views/figures.js').Exam} */
export const exam = { obstacles: { tree: obstacle }, task: () => t('exam-forks') };
