// Draws the annotations of the block tree: the merchant's stall, the confirmations of its payment,
// and the band behind the blocks that were mined in secret.

import { extent } from 'd3-array';
import { drawPart, drawPerson } from '../../../draw/cast.js';
import { addRoundedRect } from '../../../draw/glyphs.js';
import { estimateTextWidth } from '../../../draw/pen.js';
import { ORIGIN } from '../../../draw/points.js';
import { boxAround, placeLabel, shortenToFit, FONT_SIZE_MIN } from '../../../draw/text-layout.js';
import { t } from '../../../i18n/index.js';
import { clamp } from '../../../trace/clamp.js';
import { nodePhrase } from '../../../ui/names.js';
import { isByzantine, isCrashed } from '../../../views/stage/scene.js';
import { paymentName } from '../../gossip/names.js';
import { VERSION } from '../../gossip/payments.js';
import { ledgerOf } from '../ledger.js';
import { gossipQueries } from '../../gossip/queries.js';
import { blockBox } from './blocks.js';
import { LABEL_HEIGHT } from './layout.js';
import { coatOf } from './miners.js';

/** @import { Box, Pen } from '../../../draw/pen.js' */
/** @import { PlacedTree } from './layout.js' */
/** @import { Purchase } from './tree.js' */

const TEXT_SIZE = 13;
/** The radius of the circle around a confirmation's number, in px. */
const CONFIRMATION_RADIUS = 8;
/** The room between the band and its blocks, in px. */
const BAND_PADDING = 6;
/** The width and the height of the stall at scale 1, in px. */
const STALL_SIDE = 96;

/**
 * Draws the merchant and the labels of its payment.
 * @param {Pen} pen
 * @param {PlacedTree} tree
 * @param {Box[]} obstacles the boxes that labels must not cover, in addition to the blocks
 */
export function drawTreeLabels(pen, tree, obstacles) {
  const { purchase, blocks } = tree;
  if (!purchase) return;
  const occupiedBoxes = [...obstacles, ...Array.from(blocks.values(), (at) => blockBox(tree, at))];
  drawMerchant(pen, tree, purchase);
  occupiedBoxes.push(...drawConfirmations(pen, tree, purchase));
  drawDoubleSpend(pen, tree, purchase, occupiedBoxes);
}

/**
 * Lays out the band behind the visible blocks that were mined in secret, if there are any. During a race, the band's
 * label says how far the secret chain is ahead.
 * @param {PlacedTree} tree
 * @param {Box[]} tags the boxes of the tags that the band must also enclose
 */
export function layOutSecretBand(tree, tags) {
  const { blocks, lanes, grid } = tree;
  const centers = [...blocks].flatMap(([position, at]) => (lanes.of(position) < 0 ? at : []));
  if (centers.length === 0) return null;
  const { width: blockWidth, height } = grid.block;
  const [first = 0, last = 0] = extent(centers, ({ x }) => x);
  const [highest = 0, lowest = 0] = extent(centers, ({ y }) => y);
  const text = leadText(tree) || t('blocks-race.past');
  const width = estimateTextWidth(text, TEXT_SIZE, 700);
  const left = Math.min(first - blockWidth / 2, grid.size.width - grid.margin - width);
  const tagEnds = tags.map((tag) => tag.x + tag.width);
  const right = Math.max(last + blockWidth / 2 + grid.depth, left + width, ...tagEnds);
  const top = highest - 0.57 * height - grid.depth;
  const label = { x: right - width, y: lowest + height / 2, width, height: LABEL_HEIGHT };
  const band = {
    x: left - BAND_PADDING,
    y: top,
    width: right - left + 2 * BAND_PADDING,
    height: label.y + LABEL_HEIGHT - top,
  };
  return { band, label, text };
}

/**
 * @param {Pen} pen
 * @param {PlacedTree} tree
 * @param {Box[]} tags
 */
export function drawSecretBand(pen, tree, tags) {
  const layout = layOutSecretBand(tree, tags);
  if (!layout) return;
  const { band, label, text } = layout;
  addRoundedRect(pen, band, BAND_PADDING).paint('secret-band');
  // The label is at the right end, so that it does not seem to be about a published one.
  if (placeLabel([label], [...tags]))
    pen.text(text, label.x + label.width, label.y + TEXT_SIZE + 2, 'axis-end-strong', {
      size: TEXT_SIZE,
    });
}

/**
 * The lead of the secret chain over the public one, if there is exactly one secret chain.
 * @param {PlacedTree} tree
 */
function leadText({ minedTips, chain, publicHead, isSecret }) {
  const leads = minedTips
    .filter(isSecret)
    .map((tip) => chain.heightOf(tip) - chain.heightOf(publicHead));
  const [lead] = leads;
  const standing = lead === 0 ? 'equal' : lead > 0 ? 'ahead' : 'behind';
  return leads.length === 1 && t(`blocks-race.${standing}`, { count: Math.abs(lead) });
}

/**
 * Numbers the blocks that confirm a payment, at their upper right corner.
 * @param {Pen} pen
 * @param {PlacedTree} tree
 * @param {Purchase} purchase
 * @returns {Box[]} the boxes of the numbers
 */
function drawConfirmations(pen, { scene, blocks, chain, grid }, { block, end }) {
  if (block === null) return [];
  const needed = ledgerOf(scene)?.requiredConfirmations ?? 0;
  return [...blocks].flatMap(([position, { x, y }]) => {
    if (!chain.isAncestorOrSelf(block, position) || !chain.isAncestorOrSelf(position, end))
      return [];
    const count = chain.heightOf(position) - chain.heightOf(block) + 1;
    if (count > needed || grid.block.height < 2 * CONFIRMATION_RADIUS) return [];
    const at = { x: x + grid.block.width / 2, y: y - grid.block.height / 2 };
    pen.group({ ...at, data: { confirmations: count } }, () => drawConfirmation(pen, count));
    return boxAround(at, CONFIRMATION_RADIUS);
  });
}

/**
 * Draws a confirmation's number in a small circle at the pen's origin.
 * @param {Pen} pen
 * @param {number} count
 */
export function drawConfirmation(pen, count) {
  pen.ellipse(0, 0, CONFIRMATION_RADIUS).paint('confirmation');
  pen.text(String(count), 0, 4.3, 'title-merchant');
}

/**
 * Draws the stall, the merchant's name and the state of its payment, above the tree.
 * @param {Pen} pen
 * @param {PlacedTree} tree
 * @param {Purchase} purchase
 */
function drawMerchant(pen, tree, { entry }) {
  const { grid, scene } = tree;
  const { payment, shipment, isReversed, isDiverted, depth } = entry;
  const { payments } = gossipQueries(scene);
  const ledger = ledgerOf(scene);
  const id = Number(ledger?.merchant);
  const isDown = scene.index.faults.isOffline(scene.now, id);
  const unshipped = isDown ? 'down' : isDiverted ? 'diverted' : 'waits';
  const state = isReversed ? 'lost' : shipment ? 'shipped' : unshipped;
  const name =
    payments.list.length === 1 ? '' : `${t('blocks-payment', { name: paymentName(payment) })} `;
  const text = t(`blocks-merchant.${state}`, { depth, needed: ledger?.requiredConfirmations });
  const { margin, merchant: height } = grid;
  const scale = (height - 4) / STALL_SIDE;
  pen.group({ x: margin + height / 2, y: height - 2, scale, data: { stall: id } }, () => {
    if (scene.hasPeople)
      pen.group({ y: 9, scale: 0.76 }, () =>
        drawPerson(pen, {
          id,
          role: 'merchant',
          coat: coatOf(tree, id),
          mood: isReversed && scene.hasExpressions ? 'cheated' : 'calm',
          isMasked: isByzantine(scene, id),
          isCrashed: isCrashed(scene, id),
        }),
      );
    pen.cached('stall', boxAround(ORIGIN, STALL_SIDE / 2, STALL_SIDE), (pen) =>
      drawPart(pen, 'stall'),
    );
  });
  const x = margin + height + 8;
  const size = clamp(0.3 * height, TEXT_SIZE + 2, 19);
  const nameSize = Math.max(FONT_SIZE_MIN, 0.72 * size);
  const miner = shortenToFit(nodePhrase(scene.trace.header, id), grid.size.width / 5, nameSize);
  pen.text(t('blocks-merchant.name', { miner }), x, height / 2 - 3, 'remark', { size: nameSize });
  pen.text(name + text, x, height / 2 + size - 1, 'remark-strong', { size });
}

/**
 * Draws a line between the two blocks on different branches that spend the same coin.
 * @param {Pen} pen
 * @param {PlacedTree} tree
 * @param {Purchase} purchase
 * @param {Box[]} occupiedBoxes
 */
function drawDoubleSpend(pen, tree, { entry, block }, occupiedBoxes) {
  const { blocks, chain, grid, lanes } = tree;
  const rival = chain
    .placements(entry.payment.id)
    .find((one) => one.value === VERSION.b && lanes.of(one.block) === -1);
  if (
    !rival ||
    block === null ||
    lanes.of(block) !== 0 ||
    chain.isAncestorOrSelf(block, rival.block)
  )
    return;
  const from = blocks.get(block);
  const to = blocks.get(rival.block);
  if (!from || !to) return;
  const half = grid.block.height / 2;
  pen
    .move(from.x, from.y + half)
    .line(to.x, to.y - half)
    .paint('same-coin');
  const text = t('blocks-twice');
  const width = estimateTextWidth(text, FONT_SIZE_MIN, 600);
  const y = (from.y + to.y - grid.depth) / 2;
  const candidates = [6, -16].map((gap) =>
    boxAround({ x: Math.max(from.x, to.x) + gap + width / 2, y }, width / 2, FONT_SIZE_MIN / 2),
  );
  const label = placeLabel(candidates, occupiedBoxes, grid.size);
  if (label) pen.text(text, label.x, y + 4, 'same-coin-text');
}
