// The draw above the block tree: a bar with a part for each miner, as wide as its chance to win.
// The winner of the last draw stands out. Few miners have colours, which their blocks share.

import { glyph, roundedRect } from '../../../draw/figures.js';
import { textWidth } from '../../../draw/pen.js';
import { formatShortPercent, t } from '../../../i18n/index.js';
import { nodeName } from '../../../ui/names.js';
import { minersOf } from '../miners.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { Placed } from './layout.js' */

/** The values whose colours the miners have. Those of A and B are for the versions of payments. */
const HUES = ['g', 'd', 'e', 'c', 'h', 'f'];

/**
 * Beside an attacker, red is the only colour.
 * @param {Placed} tree
 * @param {number} miner
 * @returns {string | null}
 */
export const hueOf = ({ scene }, miner) =>
  scene.trace.header.faulty.length === 0 && minersOf(scene.run).ids.length <= HUES.length
    ? HUES[miner]
    : null;

/**
 * @param {Pen} pen
 * @param {Placed} tree
 */
export function drawDraw(pen, tree) {
  const { scene, grid, mined } = tree;
  if (!grid.draw) return;
  const { y, height } = grid.draw;
  const last = mined.at(-1);
  const size = Math.min(14, 0.6 * height);
  // On a small stage, the merchant's text is above the bar.
  const hasRoomAbove = grid.isRoomy || !tree.purchase;
  let x = grid.margin;
  const miners = minersOf(scene.run);
  miners.ids.forEach((miner) => {
    const share = miners.share(scene.now, miner);
    const width = share * (scene.layout.size.width - 2 * grid.margin);
    const [hue, wins] = [hueOf(tree, miner) ?? 'u', miner === last?.miner];
    const box = { x, y, width: width - Math.min(3, width / 4), height };
    const name = nodeName(scene.names, miner);
    const percent = formatShortPercent(share);
    const text = [t('blocks-draw', { name, percent }), `${name} · ${percent}`, name].find(
      (one) => textWidth(one, size, 700) + 6 < box.width,
    );
    pen.group({ data: wins ? { winner: miner } : {} }, () => {
      roundedRect(pen, box, Math.min(5, box.width / 2)).paint(`${wins ? 'plate' : 'draw'}.${hue}`);
      const style = wins ? 'cell-text' : `title-miner.${hue}`;
      if (text) pen.text(text, x + box.width / 2, y + height / 2 + 0.36 * size, style, { size });
      if (last && wins && hasRoomAbove) drawWinner(pen, tree, x + box.width / 2, y, last.height);
    });
    x += width;
  });
}

/**
 * @param {Pen} pen
 * @param {Placed} tree
 * @param {number} x
 * @param {number} y of the bar
 * @param {number} height of the block that was won
 */
function drawWinner(pen, { scene }, x, y, height) {
  const text = t('blocks-draw.wins', { height });
  const half = textWidth(text, 12, 700) / 2 + 4;
  const middle = Math.max(half, Math.min(x, scene.layout.size.width - half));
  glyph(pen, 'down', x, y - 7, 5).paint('head-best');
  pen.text(text, middle, y - 15, 'count-strong', { size: 12 });
}
