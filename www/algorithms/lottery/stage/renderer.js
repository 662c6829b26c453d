// The stage of a lottery: the miners with the blocks that travel between them, and below them the
// tree of all blocks.

import { along, drawArrow } from '../../../draw/arrow.js';
import { roundedRect } from '../../../draw/figures.js';
import { ORIGIN } from '../../../draw/points.js';
import { boxAround } from '../../../draw/text-layout.js';
import { t } from '../../../i18n/index.js';
import { kindOf } from '../../../trace/fields.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { valueName } from '../../../trace/votes.js';
import { entry } from '../../../views/stage/legend.js';
import { drawDots } from '../../../views/stage/messages.js';
import { GENESIS } from '../chain.js';
import { minersOf } from '../miners.js';
import { drawUndelivered } from '../../gossip/stage/links.js';
import { readersOf } from '../../gossip/queries.js';
import { chipBox, drawChip, drawPayee, drawTree, isDoubleSpend, stylesOf } from './blocks.js';
import { die } from './figures.js';
import { layOut, placeTree } from './layout.js';
import { drawMiners, panelBox } from './miners.js';
import { drawConfirmation, drawNotes } from './notes.js';
import { chainIn } from './tree.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { Trace } from '../../../trace/decode.js' */
/** @import { Scene, Skin } from '../../../views/stage/scene.js' */
/** @import { LotteryFrame } from './layout.js' */

/** The height of a block on its way, and how far its arrow reaches to either side, in px. */
const CHIP = 22;
const ARROW = 23;
/** Half the side of a block on its way that has no room for its name. */
const SPECK = 4.5;
/** More links would hide the blocks on them. */
const LINKS_MAX = 70;

/** @type {Skin<ReturnType<typeof layOut>>} */
export const lottery = {
  detailed: false,
  layOut,
  obstacles: ({ layout, run }) =>
    minersOf(run).ids.flatMap((id) => [
      boxAround(layout.nodes[id], layout.r),
      panelBox(layout, id),
    ]),
  contentOf: ({ trace }, id) => ({
    content: newsOf(trace).has(id) ? 'block' : 'other',
    value: valueName(trace.header, trace.messages.value[id]) ?? 'u',
  }),
  messageBox: (scene, _, message) =>
    chipBox(message, chainIn(scene).nameOf(blockIn(scene, message.id)), CHIP),
  drawBackground(pen, frame) {
    const { grid, size, height } = frame.layout;
    pen
      .move(grid.margin, height)
      .line(size.width - grid.margin, height)
      .paint('ring');
    const links = drawTree(pen, placeTree(frame));
    if (frame.hasAnswers) drawNotes(pen, placeTree(frame), links);
  },
  drawLinks,
  drawDots(pen, frame) {
    drawDots(pen, {
      ...frame,
      messages: frame.messages.filter(({ content }) => content === 'other'),
    });
    for (const { id, x, y, box, content } of frame.messages) {
      if (box || content === 'other') continue;
      const { plate } = stylesOf(placeTree(frame), blockIn(frame, id));
      pen.rect(x - SPECK, y - SPECK, 2 * SPECK, 2 * SPECK).paint(plate);
    }
  },
  drawNodes: (pen, frame) => drawMiners(pen, placeTree(frame)),
  drawMessage(pen, frame, { id, x, y, angle, isHighlighted }, box) {
    const to = { x: x + ARROW * Math.cos(angle), y: y + ARROW * Math.sin(angle) };
    if (isHighlighted) pen.ellipse(x, y, ARROW).paint('halo');
    drawArrow(pen, { from: { x, y }, to }, 'route-strong');
    drawChip(pen, placeTree(frame), blockIn(frame, id), box);
  },
  drawForeground: (pen, frame) => frame.layout.nodesOnly || drawUndelivered(pen, frame),
  targetAt,
  legend,
};

/**
 * A click on a block of the tree selects its miner.
 * @param {LotteryFrame} frame
 * @param {number} x
 * @param {number} y
 */
function targetAt(frame, x, y) {
  const { blocks, mined, grid } = placeTree(frame);
  const { width, height } = grid.block;
  const [position = GENESIS] =
    [...blocks].find(
      ([, at]) => 2 * Math.abs(at.x - x) < width && 2 * Math.abs(at.y - y) < height,
    ) ?? [];
  return mined[position] && { kind: /** @type {const} */ ('node'), id: mined[position].miner };
}

/**
 * @param {Scene} scene
 * @param {number} id a message with a block
 */
const blockIn = (scene, id) => chainIn(scene).positionOf(scene.trace.messages.about[id]) ?? GENESIS;

/** The messages that bring a block to a miner first, or would have if they were not lost. */
const newsOf = memoizeWeak((/** @type {Trace} */ trace) => {
  const { from, to, about, arrived, outcome } = trace.messages;
  const { n, outcomes } = trace.header;
  const ids = [...from.keys()].filter((id) => kindOf(trace, id) === 'block');
  const known = new Set();
  const news = new Set();
  for (const id of ids.sort((a, b) => arrived[a] - arrived[b])) {
    known.add(about[id] * n + from[id]);
    if (!known.has(about[id] * n + to[id])) news.add(id);
    if (['delivered', 'cut'].includes(outcomes[outcome[id]])) known.add(about[id] * n + to[id]);
  }
  return news;
});

/**
 * @param {Pen} pen
 * @param {LotteryFrame} frame
 */
function drawLinks(pen, { run, trace: { header }, index, now, layout }) {
  const { ids } = minersOf(run);
  const links = header.complete
    ? ids.flatMap((one) => ids.slice(one + 1).map((other) => [one, other]))
    : header.edges.filter((ends) => ends.every((end) => end < ids.length));
  if (links.length > LINKS_MAX) return;
  for (const [one, other] of links)
    if (!index.faults.isCut(now, one, other)) along(pen, layout.route(one, other));
  pen.paint('link');
}

/** @param {LotteryFrame} frame */
function legend(frame) {
  const { form, nodesOnly } = frame.layout;
  const hasShop = frame.hasAnswers && readersOf(frame).ledger !== null;
  const hasForks = frame.hasAnswers && frame.run.report.measures.forks > 0;
  const hasSecrets = minersOf(frame.run).secrets.size > 0;
  /**
   * @param {string} name
   * @param {(pen: Pen) => void} draw
   */
  const symbol = (name, draw, optional = false) =>
    entry(t(`blocks-legend.${name}`), (pen) => pen.group({ scale: 0.72 }, () => draw(pen)), {
      width: 14,
      optional,
    });
  const block = (/** @type {string} */ style) => (/** @type {Pen} */ pen) =>
    roundedRect(pen, boxAround(ORIGIN, 9), 3).paint(style);
  const entries = [
    symbol('win', (pen) => die(pen, 'win')),
    form === 'dots'
      ? symbol('dot', (pen) => pen.ellipse(0, 0, 8).paint('plate.g'))
      : symbol('dice', (pen) => die(pen, 2), true),
    hasSecrets && symbol('secret', block('block-secret')),
    hasForks && symbol('stale', block('block-stale')),
    isDoubleSpend(frame) && symbol('merchant', (pen) => drawPayee(pen, true)),
    isDoubleSpend(frame) && symbol('attacker', (pen) => drawPayee(pen, false)),
    hasShop &&
      entry(t('blocks-legend.confirmation'), (pen) => drawConfirmation(pen, 1), { width: 14 }),
  ];
  return {
    entries,
    captions: [t('blocks-legend'), nodesOnly && t('blocks-legend.hidden')],
    isWhole: true,
  };
}
