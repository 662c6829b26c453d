// The worksheet of a lottery (lessons/tasks/worksheet.js): which of the blocks that share their
// height are stale?

import { addRoundedRect } from '../../draw/glyphs.js';
import { boxAround } from '../../draw/text-layout.js';
import { t } from '../../i18n/index.js';
import { LEGEND_HEIGHT } from '../../views/stage/legend.js';
import { layOutGrid, placeTree } from './stage/layout.js';
import { buildTree } from './stage/tree.js';
import { exam, treePicture } from './tree-figure.js';

/** @import { LotteryFrame } from './stage/layout.js' */

/** The largest tree that a phone shows without folding it. */
const TREE_MAX = { height: 5, lanes: 4 };

/** @type {import('../../lessons/tasks/worksheet.js').MakeExercise} */
function staleBlocks(scene) {
  const { chain, lanes, mined, publicHead, topHeight, isStale } = buildTree(scene);
  if (topHeight > TREE_MAX.height || lanes.publicLanes + lanes.secret > TREE_MAX.lanes)
    return t('worksheet-stale.large', TREE_MAX);
  const rivals = [...lanes.byHeight.values()].filter(({ length }) => length > 1).flat();
  const links = mined.map(({ position, parent }) =>
    t('worksheet-stale.link', { block: chain.nameOf(position), parent: chain.nameOf(parent) }),
  );
  const longest = chain.blocksUpTo(publicHead).map(({ position }) => chain.nameOf(position));
  return (
    exam.obstacles.tree(scene) || {
      choices: ['stale', 'kept'].map((value) => {
        const label = t(`worksheet-stale-choice.${value}`);
        return { value, label, short: label };
      }),
      given: [],
      blanks: rivals.map(({ position }) => {
        const block = chain.nameOf(position);
        const answer = isStale(position) ? 'stale' : 'kept';
        return {
          label: block,
          question: t('worksheet-stale', { block }),
          facts: links.join(' '),
          answer,
          reason: t('worksheet-stale.reason', { block, answer, chain: longest.join(', ') }),
        };
      }),
      picture(shown, position, { width, height }) {
        const size = { width, height: height - LEGEND_HEIGHT };
        const layout = { size, grid: layOutGrid(shown, size, Infinity) };
        const frame = /** @type {LotteryFrame} */ ({ ...shown, layout });
        const picture = treePicture(frame);
        const { blocks, grid } = placeTree(frame);
        const center = blocks.get(rivals[position]?.position);
        return {
          size: picture.size,
          draw(pen) {
            picture.draw(pen);
            if (!center) return;
            const box = boxAround(center, grid.block.width / 2 + 4, grid.block.height / 2 + 4);
            addRoundedRect(pen, box, 9).paint('selected');
          },
        };
      },
    }
  );
}

export const worksheets = { 'stale blocks': staleBlocks };
