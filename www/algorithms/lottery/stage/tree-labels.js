// The labels of the block tree: how much power builds on each branch, how far the merchant's
// payment is confirmed, and what the attacker has.

import { estimateTextWidth } from '../../../draw/pen.js';
import { boxAround, boxesBeside, placeLabel, FONT_SIZE_MIN } from '../../../draw/text-layout.js';
import { formatPercent, t } from '../../../i18n/index.js';
import { paymentName } from '../../gossip/names.js';
import { VERSION } from '../../gossip/payments.js';
import { ledgerOf } from '../ledger.js';
import { gossipQueries } from '../../gossip/queries.js';
import { drawShop } from './glyphs.js';

/** @import { Box, Pen, Point } from '../../../draw/pen.js' */
/** @import { PlacedTree } from './layout.js' */
/** @import { Purchase } from './tree.js' */

/**
 * Draws the first of several alternative texts that fits into a free box.
 * @typedef {(texts: string[], style: string, boxesFor: (width: number) => Box[]) => void} DrawLabel
 */

const TEXT_SIZE = 13;
/** The radius of the circle around a confirmation's number, in px. */
const CONFIRMATION_RADIUS = 8;

/**
 * Draws the labels of the block tree.
 * @param {Pen} pen
 * @param {PlacedTree} tree
 * @param {Box[]} obstacles what labels must not cross besides the blocks, such as their links
 */
export function drawTreeLabels(pen, tree, obstacles) {
  const { purchase, grid, blocks, tipGroups, lanes } = tree;
  const { size } = grid;
  const boxOf = (/** @type {Point} */ at) =>
    boxAround(at, grid.block.width / 2, grid.block.height / 2);
  const occupiedBoxes = [
    ...obstacles,
    ...Array.from(blocks.values(), boxOf),
    ...(purchase ? drawConfirmations(pen, tree, purchase) : []),
  ];
  /** @type {DrawLabel} */
  function drawLabel(texts, style, boxesFor) {
    const candidates = texts.flatMap((text) =>
      boxesFor(estimateTextWidth(text, TEXT_SIZE, 600)).map((box) => ({ ...box, text })),
    );
    const label = placeLabel(candidates, occupiedBoxes, size);
    if (label)
      pen.text(label.text, label.x, label.y + FONT_SIZE_MIN - 1, style, { size: TEXT_SIZE });
  }
  if (purchase) occupiedBoxes.push(drawMerchant(pen, tree, purchase));
  if (purchase) drawDoubleSpend(pen, tree, purchase, drawLabel);
  if (lanes.secret > 0)
    drawLabel(leadTexts(tree), 'remark-strong', (width) => [
      {
        x: grid.margin,
        y: grid.y(-lanes.secret) + grid.block.height / 2 + 5,
        width,
        height: FONT_SIZE_MIN,
      },
    ]);
  for (const { tip, share } of tree.isForked ? tipGroups : []) {
    const at = blocks.get(tip);
    if (!at) continue;
    const percent = formatPercent(share);
    const texts = [t('blocks-builds.share', { percent }), percent];
    const right = { x: at.x + grid.block.width / 2 + 6, y: at.y - FONT_SIZE_MIN / 2 };
    pen.group({ data: { tip: tree.chain.nameOf(tip) } }, () =>
      drawLabel(texts, 'remark', (width) => [
        { ...right, width, height: FONT_SIZE_MIN },
        ...boxesBeside(boxOf(at), { width, height: FONT_SIZE_MIN }, size, [2])
          .slice(0, 2)
          .map((box) => ({ ...box, x: Math.max(box.x, grid.margin) })),
      ]),
    );
  }
}

/**
 * The lead of the secret chain over the public one, if there is exactly one secret chain.
 * @param {PlacedTree} tree
 * @returns {string[]}
 */
function leadTexts({ tipGroups, chain, publicHead, isSecret }) {
  const leads = tipGroups
    .filter(({ tip }) => isSecret(tip))
    .map(({ tip }) => chain.heightOf(tip) - chain.heightOf(publicHead));
  const [lead] = leads;
  const standing = lead === 0 ? 'equal' : lead > 0 ? 'ahead' : 'behind';
  return leads.length === 1 ? [t(`blocks-race.${standing}`, { count: Math.abs(lead) })] : [];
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
 * Draws the shop and the state of its payment, above the tree.
 * @param {Pen} pen
 * @param {PlacedTree} tree
 * @param {Purchase} purchase
 * @returns {Box} the merchant's row
 */
function drawMerchant(pen, { grid, scene }, { entry }) {
  const { payment, shipment, isReversed, isDiverted, depth } = entry;
  const { payments } = gossipQueries(scene);
  const ledger = ledgerOf(scene);
  const isDown = scene.index.faults.isOffline(scene.now, Number(ledger?.merchant));
  const unshipped = isDown ? 'down' : isDiverted ? 'diverted' : 'waits';
  const state = isReversed ? 'lost' : shipment ? 'shipped' : unshipped;
  const name =
    payments.list.length === 1 ? '' : `${t('blocks-payment', { name: paymentName(payment) })} `;
  const text = t(`blocks-merchant.${state}`, { depth, needed: ledger?.requiredConfirmations });
  const { margin, merchant: height } = grid;
  const { width } = grid.size;
  pen.group({ x: margin + 0.45 * height, y: height - 2, scale: height / 58 }, drawShop);
  const size = Math.max(TEXT_SIZE + 2, 0.36 * height);
  pen.text(name + text, margin + 1.1 * height, 0.7 * height, 'remark-strong', { size });
  return { x: 0, y: 0, width, height };
}

/**
 * Draws a line between the two blocks on different branches that spend the same coin.
 * @param {Pen} pen
 * @param {PlacedTree} tree
 * @param {Purchase} purchase
 * @param {DrawLabel} drawLabel
 */
function drawDoubleSpend(pen, { blocks, chain, grid, lanes }, { entry, block }, drawLabel) {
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
  const y = (from.y + to.y - FONT_SIZE_MIN) / 2;
  const middle = (from.x + to.x) / 2;
  /** How far the line runs sideways within the height of the label. */
  const slant = (Math.abs(to.x - from.x) * FONT_SIZE_MIN) / (to.y - from.y - 2 * half);
  // Put the label beside the line if there is room, and otherwise across it.
  drawLabel([t('blocks-twice')], 'same-coin-text', (width) =>
    [middle + slant / 2 + 3, middle - width / 2].map((x) => ({
      x,
      y,
      width,
      height: FONT_SIZE_MIN,
    })),
  );
}
