// Draws two summaries of the block tree. A line counts the blocks once they no longer fit in the
// tree, and two bars compare the attackers' share of the hash power with their share of the chain.

import { mean, sum } from 'd3-array';
import { estimateTextWidth } from '../../../draw/pen.js';
import { FONT_SIZE_MIN } from '../../../draw/text-layout.js';
import { formatPercent, t } from '../../../i18n/index.js';
import { minersOf } from '../miners.js';
import { minerHue } from './blocks.js';

/** @import { Box, Pen } from '../../../draw/pen.js' */
/** @import { Block } from '../chain.js' */
/** @import { PlacedTree } from './layout.js' */

/** The space between the bars, in px. */
const GAP = 3;

/**
 * Draws the summaries for which the layout has room.
 * @param {Pen} pen
 * @param {PlacedTree} tree
 */
export function drawSummaries(pen, tree) {
  const { counts, bars } = tree.grid;
  const publicChain = tree.chain.blocksUpTo(tree.publicHead);
  // `blocks` includes the genesis block.
  if (counts && tree.blocks.size <= tree.mined.length) {
    const stale = sum(tree.mined, ({ position }) => +tree.isStale(position));
    pen.text(
      t('blocks-counts', { count: publicChain.length, stale }),
      counts.x,
      counts.y,
      'axis-end-strong',
    );
  }
  if (bars) pen.group({ data: { summary: 'bars' } }, () => drawBars(pen, tree, publicChain, bars));
}

/** @param {Block[]} blocks */
const attackersPart = (blocks) => mean(blocks, ({ isByAttacker }) => +isByAttacker) ?? 0;

/** @type {(name: string, part: number) => string} */
const barLabel = (name, part) =>
  t(`blocks-bars.${name}`, { percent: formatPercent(Math.round(100 * part) / 100) });

/**
 * Draws the attackers' shares of the power and of the public chain, with a line through both at the
 * share of the power. While a selfish miner's secret chain is longer, the second bar extends to the
 * share that publishing would give.
 * @param {Pen} pen
 * @param {PlacedTree} tree
 * @param {Block[]} publicChain
 * @param {Box} box
 */
function drawBars(pen, tree, publicChain, box) {
  const { run, index, now } = tree.scene;
  const { ids, share, longerTips } = minersOf(run);
  const power = sum(ids, (id) => (index.faults.isByzantine(now, id) ? share(now, id) : 0));
  const chain = attackersPart(publicChain);
  const bars = Object.entries(publicChain.length > 0 ? { power, chain } : { power });
  const labelWidth = (/** @type {string} */ name) =>
    estimateTextWidth(barLabel(name, 1), FONT_SIZE_MIN, 700);
  const x = box.x + Math.max(labelWidth('power'), labelWidth('chain')) + 2 * GAP;
  const width = box.x + box.width - x;
  const height = (box.height - 3 * GAP) / 2;
  bars.forEach(([name, part], i) => {
    const y = box.y + GAP + i * (height + GAP);
    pen.text(barLabel(name, part), x - 2 * GAP, y + height / 2 + 4, 'axis-end-strong');
    pen.rect(x, y, width, height).paint(`faded.${minerHue(tree, 0)}`);
    pen.rect(x, y, part * width, height).paint('block-attacker');
  });
  pen
    .move(x + power * width, box.y)
    .line(x + power * width, box.y + box.height)
    .paint('ink-line');

  if (run.trace.header.settings.strategy !== 'selfish') return;
  const [lead] = longerTips(now, tree.publicHead);
  if (lead === undefined || !tree.isSecret(lead) || publicChain.length === 0) return;
  const secret = attackersPart(tree.chain.blocksUpTo(lead));
  const y = box.y + height + 2 * GAP;
  const left = x + chain * width;
  const gain = (secret - chain) * width;
  pen.rect(left, y, gain, height).paint('block-secret');
  const label = barLabel('secret', secret);
  if (estimateTextWidth(label, FONT_SIZE_MIN, 700) < gain)
    pen.text(label, left + gain / 2, y + height / 2 + 4, 'count-strong');
}
