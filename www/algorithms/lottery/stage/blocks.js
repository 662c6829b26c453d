// Draws blocks: full size in the block tree, and as small chips at a miner or in transit.

import { drawValueSymbol, drawMask, addRoundedRect } from '../../../draw/glyphs.js';
import { estimateTextWidth } from '../../../draw/pen.js';
import { ORIGIN, pointBetween } from '../../../draw/points.js';
import { boxAround, boxCenter, shortenToFit, FONT_SIZE_MIN } from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { clamp } from '../../../trace/clamp.js';
import { nodePhrase } from '../../../ui/names.js';
import { GENESIS_POSITION } from '../chain.js';
import { versionLetter } from '../../gossip/names.js';
import { VERSION } from '../../gossip/payments.js';
import { drawShop } from './glyphs.js';

/** @import { Box, Pen, Point } from '../../../draw/pen.js' */
/** @import { Block } from '../chain.js' */
/** @import { PlacedTree } from './layout.js' */

/**
 * The letters of the values whose colours are borrowed to tell miners and branches apart. A and B
 * come last, because their colours already mark the two versions of a payment.
 */
const MINER_HUES = ['g', 'd', 'e', 'c', 'h', 'f', 'b', 'a'];
/** The least height in px at which a block has a second line below its name. */
const TWO_LINES_HEIGHT_MIN = 30;
/** The distance between the symbols of two payments in a block, in px. */
const SYMBOL_SPACING = 11;

/**
 * Returns the letter of the value whose colour is used to draw a miner. If there is an attacker,
 * all honest miners share one colour.
 * @param {PlacedTree} tree
 * @param {number} miner
 */
export const minerHue = ({ scene }, miner) =>
  scene.trace.header.byzantine.length > 0 ? MINER_HUES[0] : MINER_HUES[miner % MINER_HUES.length];

/**
 * The styles of a block. It has its miner's colour, or its branch's colour when miners are drawn as
 * dots.
 * @param {PlacedTree} tree
 * @param {number} position
 * @returns {{ plate: string, ink: string }} the styles of the block and of its texts
 */
export function blockStyles(tree, position) {
  const kind = classifyBlock(tree, position);
  if (kind !== 'honest') return { plate: `block-${kind}`, ink: `title-${kind}` };
  if (position === GENESIS_POSITION) return { plate: 'plate.u', ink: 'cell-text' };
  const branchHue = MINER_HUES.at(tree.lanes.of(position) % MINER_HUES.length);
  const hue =
    tree.scene.layout.form === 'dots'
      ? branchHue
      : minerHue(tree, tree.chain.blocks[position].miner);
  return { plate: `plate.${hue}`, ink: 'cell-text' };
}

/**
 * The box of a chip, a small block that is just wide enough for its name.
 * @param {Point} at
 * @param {string} name
 * @param {number} height
 */
export const chipBox = (at, name, height) =>
  boxAround(at, Math.max(height, estimateTextWidth(name, FONT_SIZE_MIN, 700) + 8) / 2, height / 2);

/**
 * Draws a block as a chip with its name.
 * @param {Pen} pen
 * @param {PlacedTree} tree
 * @param {number} position
 * @param {Box} box
 */
export function drawChip(pen, tree, position, box) {
  const { plate, ink } = blockStyles(tree, position);
  addRoundedRect(pen, box, 4).paint(plate);
  const { x, y } = boxCenter(box);
  pen.text(tree.chain.nameOf(position), x, y + 4.5, ink);
}

/**
 * Classifies a block, which determines how the block tree draws it.
 * @param {PlacedTree} tree
 * @param {number} position
 * @returns {string} `honest`, `stale`, `secret` or `attacker`, which is the suffix of the block's
 *   style names
 */
export function classifyBlock({ chain, isStale, isSecret }, position) {
  if (position === GENESIS_POSITION) return 'honest';
  if (isStale(position)) return 'stale';
  if (isSecret(position)) return 'secret';
  return chain.blocks[position].isByAttacker ? 'attacker' : 'honest';
}

/**
 * @param {Pen} pen
 * @param {Point} from
 * @param {Point} to
 * @param {number} half half the width of a block
 */
function traceLink(pen, from, to, half) {
  const start = from.x + half;
  const end = to.x - half;
  const middle = (start + end) / 2;
  return pen.move(start, from.y).curve(middle, from.y, middle, to.y, end, to.y);
}

/**
 * Draws the block tree. Each block is linked to its nearest visible ancestor, and a number counts
 * any hidden blocks between them.
 * @param {Pen} pen
 * @param {PlacedTree} tree
 * @returns {Box[]} the bounding boxes of the links and of their numbers
 */
export function drawTree(pen, tree) {
  const { chain, grid } = tree;
  const half = grid.block.width / 2;
  const latestFirst = [...tree.blocks].reverse();
  const boxes = [];
  for (const [position, at] of tree.blocks) {
    if (position === GENESIS_POSITION) continue;
    const [earlier, from] = latestFirst.find(
      ([other]) => other !== position && chain.isAncestorOrSelf(other, position),
    ) ?? [null, { x: at.x - 1.5 * grid.pitch, y: at.y }];
    const skippedBlocks =
      chain.heightOf(position) - chain.heightOf(earlier ?? GENESIS_POSITION) - 1;
    const isGap = skippedBlocks > 0 || earlier === null;
    traceLink(pen, from, at, half).paint(
      isGap ? 'block-gap' : `link-${classifyBlock(tree, position)}`,
    );
    const middle = pointBetween(from, at, 0.5);
    boxes.push(boxAround(middle, middle.x - from.x - half, Math.abs(middle.y - from.y)));
    if (skippedBlocks === 0 || earlier === null) continue;
    const x = at.x - 0.75 * grid.pitch;
    const more = t('blocks-more', { count: skippedBlocks });
    const y = at.y - Math.min(6, grid.block.height / 2);
    pen.text(more, x, y, 'count');
    boxes.push(boxAround({ x, y: y - 5 }, estimateTextWidth(more, FONT_SIZE_MIN) / 2, 5));
  }
  for (const [position, at] of tree.blocks) {
    // If the rest of a branch is hidden, draw a dotted stub, so that the branch does not seem to
    // end here.
    const isLastShown =
      latestFirst.find(([other]) => chain.isAncestorOrSelf(position, other))?.[0] === position;
    if (
      isLastShown &&
      position !== GENESIS_POSITION &&
      tree.mined.some(({ parent }) => parent === position)
    )
      pen
        .move(at.x + half, at.y)
        .line(at.x + grid.pitch / 2, at.y)
        .paint('block-gap');
    drawBlock(pen, tree, position, at);
  }
  return boxes;
}

/**
 * @param {Pen} pen
 * @param {PlacedTree} tree
 * @param {number} position
 * @param {Point} at
 */
function drawBlock(pen, tree, position, at) {
  const { chain } = tree;
  const { width, height } = tree.grid.block;
  const kind = classifyBlock(tree, position);
  /** @type {Block | undefined} undefined for the genesis block */
  const block = chain.blocks[position];
  const { plate, ink } = blockStyles(tree, position);
  const name = chain.nameOf(position);
  const subtitle = subtitleCandidates(tree, block).find(
    (text) => estimateTextWidth(text, FONT_SIZE_MIN) <= width,
  );
  const hasSecondLine =
    height >= TWO_LINES_HEIGHT_MIN && Boolean(subtitle || block?.payments.length);
  const size = clamp(Math.min(0.38 * height, (1.3 * width) / name.length), FONT_SIZE_MIN, 30);
  pen.group({ ...at, data: block ? { block: block.id, kind } : {} }, () => {
    addRoundedRect(pen, boxAround(ORIGIN, width / 2, height / 2), Math.min(6, height / 3)).paint(
      plate,
    );
    if (height < FONT_SIZE_MIN) return;
    pen.text(name, 0, 0.36 * size - (hasSecondLine ? 0.21 * height : 0), ink, { size });
    if (!hasSecondLine) return;
    const lower = { x: 2 - width / 2, y: 1, width: width - 4, height: height / 2 - 3 };
    if (block?.payments.length) drawPayments(pen, tree, block, lower);
    else pen.text(subtitle ?? '', 0, height / 4 + 3, ink);
  });
}

/**
 * @param {PlacedTree} tree
 * @param {Block} [block]
 * @returns {string[]} the candidate texts for a block's second line, from long to short
 */
function subtitleCandidates({ scene, grid }, block) {
  if (!block) return [t('blocks-genesis')];
  const customName = scene.names[block.miner];
  if (customName) return [shortenToFit(customName, grid.block.width, FONT_SIZE_MIN)];
  return [
    nodePhrase(scene.trace.header, block.miner),
    t('blocks-by', { name: String(block.miner) }),
  ];
}

/**
 * Returns true if the run is a double-spend attack, in which the attacker secretly mines a second
 * version of its payment that pays the attacker itself.
 * @param {{ trace: import('../../../trace/decode.js').Trace }} scene
 */
export const isDoubleSpend = ({ trace }) => trace.header.settings.strategy === 'private';

/**
 * Draws the payments in a block. In a double spend it shows the payee; otherwise a symbol for each
 * payment's version.
 * @param {Pen} pen
 * @param {PlacedTree} tree
 * @param {Block} block
 * @param {Box} box
 */
function drawPayments(pen, { purchase, scene }, { payments }, box) {
  const middle = boxCenter(box).y;
  const followedPayment = payments.find(({ payment }) => payment === purchase?.entry.payment.id);
  addRoundedRect(pen, box, 4).paint('surface');
  if (followedPayment && isDoubleSpend(scene) && payments.length === 1) {
    const scale = Math.min(box.width, box.height) / 26;
    return pen.group({ y: middle, scale }, () =>
      drawPayee(pen, followedPayment.value === VERSION.a),
    );
  }
  if (payments.length === 1) {
    const value = versionLetter(payments[0].value) ?? 'u';
    const { letter } = valueStyle(value);
    const hasVersions =
      isDoubleSpend(scene) || scene.trace.header.settings.client === 'conflicting';
    const long = hasVersions ? t('blocks-version', { letter }) : t('blocks-version.only');
    const text = estimateTextWidth(long, FONT_SIZE_MIN, 700) <= box.width ? long : letter;
    return pen.text(text, 0, middle + 4, `value-text.${value}`);
  }
  const capacity = Math.max(1, Math.floor(box.width / SYMBOL_SPACING));
  const shown = payments.slice(
    0,
    payments.length > capacity ? Math.max(0, capacity - 2) : capacity,
  );
  const hiddenCount = payments.length - shown.length;
  const x = (-SYMBOL_SPACING * (hiddenCount > 0 ? capacity - 1 : shown.length - 1)) / 2;
  shown.forEach(({ payment, value }, i) => {
    const letter = versionLetter(value) ?? 'u';
    if (payment === followedPayment?.payment)
      pen.ellipse(x + SYMBOL_SPACING * i, middle, 7).paint('confirmation');
    drawValueSymbol(pen, letter, x + SYMBOL_SPACING * i, middle, 4);
  });
  if (hiddenCount > 0)
    pen.text(
      t('blocks-more', { count: hiddenCount }),
      x + SYMBOL_SPACING * shown.length - 4,
      middle + 4,
      'note',
    );
}

/**
 * Draws the symbol of a payee: a shop for the merchant, or a mask for the attacker.
 * @param {Pen} pen
 * @param {boolean} isMerchant
 */
export function drawPayee(pen, isMerchant) {
  if (isMerchant) pen.group({ y: 10, scale: 0.42 }, drawShop);
  else drawMask(pen);
}
