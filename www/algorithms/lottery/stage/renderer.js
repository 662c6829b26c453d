// The renderer for a lottery. It draws the merchant and the tree of all blocks, and below them the
// miners and the blocks that travel between them.

import { addPath } from '../../../draw/arrow.js';
import { addRect } from '../../../draw/glyphs.js';
import { ORIGIN } from '../../../draw/points.js';
import { boxAround } from '../../../draw/text-layout.js';
import { t } from '../../../i18n/index.js';
import { legendEntry } from '../../../views/stage/legend.js';
import { bentRoute } from '../../../views/stage/route.js';
import { GENESIS_POSITION } from '../chain.js';
import { minersOf } from '../miners.js';
import { VERSION } from '../../gossip/payments.js';
import { drawUndelivered } from '../../gossip/stage/links.js';
import { drawLink, drawPayee, drawTree, isDoubleSpend } from './blocks.js';
import { blocksInTransit } from './blocks-in-transit.js';
import { drawDie, drawScissors, drawWall } from './glyphs.js';
import { layOut, placeTree } from './layout.js';
import { drawMiners, drawVersion, heldVersion, panelBox } from './miners.js';
import { publishTargets, targets } from './targets.js';
import { drawConfirmation, drawSecretBand, drawTreeLabels } from './tree-labels.js';
import { drawWalls, gapTargets, minersBehindWalls } from './walls.js';
import { drawSummaries } from './whole-chain.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { Renderer } from '../../../views/stage/scene.js' */
/** @import { LotteryFrame } from './layout.js' */

/** With more links than this, none are drawn, because they would hide the travelling blocks. */
const LINKS_MAX = 70;

/** @type {Renderer<ReturnType<typeof layOut>>} */
export const lotteryRenderer = {
  layOut,
  obstacles: ({ layout, run }) =>
    minersOf(run).ids.flatMap((id) => [
      boxAround(layout.nodes[id], layout.r, layout.outline.ry),
      panelBox(layout, id),
    ]),
  reservedBoxes: ({ run }, layout) => minersOf(run).ids.map((id) => panelBox(layout, id)),
  ...blocksInTransit,
  drawBackground(pen, frame) {
    const tree = placeTree(frame);
    const tags = publishTargets(tree).map(({ box }) => box);
    if (frame.hasAnswers) drawSecretBand(pen, tree, tags);
    const links = drawTree(pen, tree);
    if (!frame.hasAnswers) return;
    drawTreeLabels(pen, tree, [...links, ...tags]);
    drawSummaries(pen, tree);
  },
  drawLinks,
  drawNodes(pen, frame) {
    drawWalls(pen, frame);
    drawMiners(pen, placeTree(frame));
  },
  drawForeground: (pen, frame) => frame.layout.nodesOnly || drawUndelivered(pen, frame),
  targets,
  showsPartition: (frame) => minersBehindWalls(frame).length > 0,
  legend,
};

/**
 * A renderer for lessons that draws only the two summaries from whole-chain.js: the strip of all
 * blocks, and the bars that compare shares.
 * @type {typeof lotteryRenderer}
 */
export const summaryRenderer = {
  ...lotteryRenderer,
  layOut(scene, size) {
    const layout = layOut(scene, size);
    const { width, height } = size;
    const strip = { x: 12, y: 0.1 * height, width: width - 24, height: 0.4 * height };
    const bars = { ...strip, y: 0.65 * height, height: 0.25 * height };
    return { ...layout, grid: { ...layout.grid, strip, bars }, nodesOnly: true };
  },
  drawBackground: (pen, frame) => drawSummaries(pen, placeTree(frame)),
  drawNodes() {},
  legend: () => ({ entries: [{ text: t('blocks-legend.summary') }], isComplete: true }),
};

/**
 * The links between the miners, and whether they are too many to draw. A complete graph needs none.
 * @param {LotteryFrame} frame
 */
function minerLinks({ run, trace, layout }) {
  const { length } = minersOf(run).ids;
  const all = trace.header.edges.filter((ends) => ends.every((end) => end < length));
  const links = 2 * all.length === length * (length - 1) ? [] : all;
  return { links, areHidden: links.length > (layout.nodesOnly ? 0 : LINKS_MAX) };
}

/**
 * @param {Pen} pen
 * @param {LotteryFrame} frame
 */
function drawLinks(pen, frame) {
  const { index, now, layout } = frame;
  const { links, areHidden } = minerLinks(frame);
  if (areHidden) return;
  for (const [one, other] of links)
    if (!index.faults.isCut(now, one, other)) addPath(pen, layout.route(one, other));
  pen.paint('link');
}

/**
 * Builds the legend, which explains a symbol only once a block has it. The printable figure of the
 * tree has no miners, so `form` is undefined in its layout.
 * @param {LotteryFrame} frame
 */
function legend(frame) {
  const { form, nodesOnly } = frame.layout;
  const tree = placeTree(frame);
  const { chain, mined, minedTips, publicHead, winner, purchase, isSecret, isStale, grid } = tree;
  const { ids, isMining } = minersOf(frame.run);
  const version = ids.map((id) => heldVersion(tree, id)).find(Boolean);
  // The schedule can let a miner without power win. Nobody extends its secret blocks, so they may
  // be drawn as stale from the start, and then need no legend entry for secret blocks.
  const hasSecret = chain.blocks.some(
    ({ position, tick, miner, secretUntil }) =>
      secretUntil !== null &&
      (isMining(tick, miner) || (tick <= frame.now && isSecret(position) && !isStale(position))),
  );
  const hasStar = form && winner !== undefined && (form === 'dots' || isMining(frame.now, winner));
  const hasStale =
    frame.run.report.measures.forks > 0 && mined.findLast(({ position }) => isStale(position));
  const isPaid = (/** @type {number} */ version) =>
    isDoubleSpend(frame) &&
    mined.some(({ payments }) => payments.length === 1 && payments[0].value === version);
  /**
   * @param {string} name
   * @param {(pen: Pen) => void} draw
   */
  const symbol = (name, draw) =>
    legendEntry(t(`blocks-legend.${name}`), (pen) => pen.group({ scale: 0.8 }, draw), {
      width: 14,
    });
  const block = (/** @type {string} */ style) => (/** @type {Pen} */ pen) =>
    addRect(pen, boxAround(ORIGIN, 9, 8)).paint(style);
  const link = (/** @type {Pen} */ pen) =>
    drawLink(pen, grid, bentRoute({ x: -12, y: 0 }, ORIGIN, { x: 12, y: 0 }), 'link-bold');
  const hasScissors =
    frame.gestures.includes('network') && gapTargets(frame).some(({ draw }) => draw);
  const entries = [
    minersBehindWalls(frame).length > 0 &&
      legendEntry(t('stage-group'), (pen) => drawWall(pen, boxAround(ORIGIN, 7, 9)), {
        short: t('stage-group.short'),
      }),
    form === 'dots' && symbol('dot', (pen) => pen.ellipse(0, 0, 8).paint('plate.g')),
    !!version && legendEntry(t('blocks-legend.version'), (pen) => drawVersion(pen, version)),
    isPaid(VERSION.a) && symbol('merchant', (pen) => drawPayee(pen, true)),
    isPaid(VERSION.b) && symbol('attacker', (pen) => drawPayee(pen, false)),
    hasStale && symbol('stale', block('block-stale')),
    frame.hasAnswers &&
      purchase?.block != null &&
      legendEntry(t('blocks-legend.confirmation'), (pen) => drawConfirmation(pen, 1)),
    frame.hasAnswers &&
      legendEntry(t('blocks-legend'), publicHead === GENESIS_POSITION ? undefined : link, {
        width: 26,
      }),
    hasStar && symbol('win', (pen) => drawDie(pen, 'winning')),
    hasScissors && symbol('split', drawScissors),
    form === 'row' && minedTips.length > 0 && symbol('dice', (pen) => drawDie(pen, 'resting')),
    hasSecret && symbol('secret', block('block-secret')),
  ];
  const { links, areHidden } = minerLinks(frame);
  return {
    entries,
    essentials: [
      nodesOnly && t('blocks-legend.hidden'),
      form && areHidden && t('stage-hidden.links', { links: links.length }),
    ],
    isComplete: true,
  };
}
