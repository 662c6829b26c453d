// Draws blocks: full size in the block tree, and as small chips at a miner or in transit.

import { sort } from 'd3-array';
import { addPath } from '../../../draw/arrow.js';
import { drawPart } from '../../../draw/cast.js';
import {
  addRect,
  addRoundedRect,
  drawCenteredText,
  drawMask,
  drawValueSymbol,
} from '../../../draw/glyphs.js';
import { estimateTextWidth } from '../../../draw/pen.js';
import { ORIGIN, pointBetween } from '../../../draw/points.js';
import { RED } from '../../../draw/styles.js';
import {
  boxAround,
  boxCenter,
  shortenToFit,
  wrapText,
  FONT_SIZE_MIN,
} from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { clamp } from '../../../trace/clamp.js';
import { nodePhrase } from '../../../ui/names.js';
import { bentRoute } from '../../../views/stage/route.js';
import { GENESIS_POSITION } from '../chain.js';
import { contestedPayment } from '../ledger.js';
import { isDrawnAsNetwork } from '../miners.js';
import { versionLetter } from '../../gossip/names.js';
import { VERSION } from '../../gossip/payments.js';
import { drawChain, linkBox } from './glyphs.js';

/** @import { Box, Pen, Point } from '../../../draw/pen.js' */
/** @import { Block } from '../chain.js' */
/** @import { PlacedTree } from './layout.js' */

/**
 * The letters of the values whose colours are borrowed to tell miners and branches apart. A and B
 * come last, because their colours already mark the two versions of a payment.
 */
const MINER_HUES = ['g', 'd', 'e', 'c', 'h', 'f', 'b', 'a'];
/** The least height in px of a block with a footer. Only the genesis block needs the width too. */
const FOOTER_BLOCK_MIN = { height: 30, width: 50 };
/** The least height in px of a stale block's face that has the word "stale" below the name. */
const TWO_LINES_HEIGHT_MIN = 33;
/** The height of a line of the smallest text, in px. */
const LINE_HEIGHT = 14;
/** The distance between the symbols of two payments in a block, in px. */
const SYMBOL_SPACING = 11;

/**
 * Returns a miner's colour as a letter, such as `a` for the colour of value A. If there is an
 * attacker, all honest miners share one colour.
 * @param {PlacedTree} tree
 * @param {number} miner
 */
export const minerHue = ({ scene }, miner) =>
  scene.trace.header.byzantine.length > 0 ? MINER_HUES[0] : MINER_HUES[miner % MINER_HUES.length];

/**
 * Returns the colour of a block. In a row, an honest block has its miner's colour. In a network, it has
 * that of the contested payment's version in its chain, or else that of its branch.
 * @param {PlacedTree} tree
 * @param {number} position
 */
export function blockHue(tree, position) {
  const { scene, chain, lanes } = tree;
  if (position === GENESIS_POSITION) return 'u';
  if (chain.blocks[position].isByAttacker) return RED;
  if (!isDrawnAsNetwork(scene)) return minerHue(tree, chain.blocks[position].miner);
  if (contestedPayment(scene)) return chainVersion(tree, position) ?? 'u';
  return MINER_HUES.at(lanes.of(position) % MINER_HUES.length) ?? 'u';
}

/**
 * The letter of the contested payment's version in the chain that ends in a block; null without one.
 * @param {PlacedTree} tree
 * @param {number} position
 */
export function chainVersion({ scene, chain }, position) {
  const payment = contestedPayment(scene);
  return payment && versionLetter(chain.depthIn(payment.id, position)?.value);
}

/**
 * Returns the styles for a block.
 * @param {PlacedTree} tree
 * @param {number} position
 * @returns {{ plate: string, ink: string }} the styles of the block and of its texts
 */
export function blockStyles(tree, position) {
  const kind = classifyBlock(tree, position);
  if (kind !== 'honest') return { plate: `block-${kind}`, ink: `title-${kind}` };
  return { plate: `plate.${blockHue(tree, position)}`, ink: 'cell-text' };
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
 * Returns a block's category, which determines how the block is drawn.
 * @param {PlacedTree} tree
 * @param {number} position
 * @returns {string} `honest`, `stale`, `secret` or `attacker`. The block's style names end in this
 *   word
 */
export function classifyBlock({ chain, isStale, isSecret }, position) {
  if (position === GENESIS_POSITION) return 'honest';
  if (isStale(position)) return 'stale';
  if (isSecret(position)) return 'secret';
  return chain.blocks[position].isByAttacker ? 'attacker' : 'honest';
}

/**
 * The box of a block's front face.
 * @param {PlacedTree} tree
 * @param {Point} center
 */
export const blockBox = ({ grid: { block } }, center) =>
  boxAround(center, block.width / 2, block.height / 2);

/**
 * The route of the link between two blocks. A link to another lane leaves through the top or the
 * bottom of the earlier block, unless a third block is in its way.
 * @param {PlacedTree} tree
 * @param {Point} from the centre of the earlier block
 * @param {Point} at the centre of the later block
 */
function linkRoute({ grid: { block, depth }, blocks }, from, at) {
  const to = { x: at.x - block.width / 2, y: at.y };
  const side = Math.sign(at.y - from.y);
  const isInTheWay = (/** @type {Point} */ { x, y }) =>
    x === from.x && side * y > side * from.y && side * y <= side * at.y;
  if (side !== 0 && ![...blocks.values()].some(isInTheWay))
    return bentRoute({ ...from, y: from.y + (side * block.height) / 2 }, { ...from, y: at.y }, to);
  const start = { ...from, x: from.x + block.width / 2 + depth };
  return bentRoute(start, pointBetween(start, to, 0.5), to);
}

/**
 * Counts the hidden blocks of a gap above its link, in words if they fit.
 * @param {Pen} pen
 * @param {PlacedTree} tree
 * @param {import('../../../views/stage/route.js').Route} route
 * @param {number} count
 * @returns {Box} the room that the text takes
 */
function drawHiddenCount(pen, { grid: { block, pitch } }, { from, to }, count) {
  const width = Math.min(to.x - from.x, 1.5 * pitch);
  const words = wrapText(t('blocks-more.long', { count }), width, LINE_HEIGHT - 1);
  const fits = words.length * LINE_HEIGHT <= 0.72 * block.height;
  const lines = fits ? words : [t('blocks-more', { count })];
  const x = to.x - (fits ? width : 1.5 * pitch - block.width) / 2;
  // A low lane has no room above its link.
  const bottom = to.y + (block.height < LINE_HEIGHT ? 4 : -6);
  lines.forEach((text, i) =>
    pen.text(text, x, bottom - (lines.length - 1 - i) * LINE_HEIGHT, 'count-strong'),
  );
  const half = Math.max(...lines.map((text) => estimateTextWidth(text, FONT_SIZE_MIN, 700))) / 2;
  const height = lines.length * LINE_HEIGHT;
  return { x: x - half, y: bottom + 3 - height, width: 2 * half, height };
}

/**
 * Draws the link between two blocks. If the blocks are drawn in 3D, a bold link is drawn as a chain
 * of rings.
 * @param {Pen} pen
 * @param {PlacedTree['grid']} grid
 * @param {import('../../../views/stage/route.js').Route} route
 * @param {string} style
 */
export function drawLink(pen, { depth }, route, style) {
  if (depth > 0 && style === 'link-bold') drawChain(pen, route);
  else addPath(pen, route).paint(style);
}

/**
 * Draws the block tree. Each block is linked to its nearest visible ancestor, with a dashed line if
 * blocks between them are hidden. The links of the longest public chain are bold.
 * @param {Pen} pen
 * @param {PlacedTree} tree
 * @returns {Box[]} the bounding boxes of the links and of their labels
 */
export function drawTree(pen, tree) {
  const { chain, grid } = tree;
  const latestFirst = [...tree.blocks].reverse();
  /** @type {Box[]} */
  const boxes = [];
  // Bold links are drawn last, so that no pale one covers them.
  for (const [position, at] of sort(tree.blocks, ([one]) => tree.isInLongest(one))) {
    if (position === GENESIS_POSITION) continue;
    const [earlier, from] = latestFirst.find(
      ([other]) => other !== position && chain.isAncestorOrSelf(other, position),
    ) ?? [null, { x: at.x - 1.5 * grid.pitch, y: at.y }];
    const route = linkRoute(tree, from, at);
    boxes.push(linkBox(route));
    const weight = tree.isInLongest(position) ? 'bold' : 'pale';
    const count = chain.heightOf(position) - chain.heightOf(earlier ?? GENESIS_POSITION) - 1;
    pen.group({ data: { link: chain.nameOf(position) } }, () => {
      const isGap = earlier === null || count > 0;
      drawLink(pen, grid, route, `${isGap ? 'block-gap' : 'link'}-${weight}`);
      // In the lowest lanes, the counts would cover each other.
      if (earlier !== null && count > 0 && grid.block.height > LINE_HEIGHT / 2)
        boxes.push(drawHiddenCount(pen, tree, route, count));
    });
    // If the rest of a branch is hidden, draw a dashed stub, so that the branch does not seem to
    // end here.
    const isLastShown =
      latestFirst.find(([other]) => chain.isAncestorOrSelf(position, other))?.[0] === position;
    if (isLastShown && tree.mined.some(({ parent }) => parent === position))
      pen
        .move(at.x + grid.block.width / 2, at.y)
        .line(at.x + 0.6 * grid.pitch, at.y)
        .paint('block-gap-pale');
  }
  for (const [position, at] of tree.blocks) {
    const id = chain.blocks[position]?.id ?? 'genesis';
    const data = { block: id, kind: classifyBlock(tree, position) };
    pen.group({ ...at, data }, () => drawBlock(pen, tree, position));
  }
  return boxes;
}

/**
 * Draws a block without its texts. Unless it is plain, it has a light face above a coloured footer.
 * @param {Pen} pen
 * @param {Box} front
 * @param {{ plate: string, depth: number, faceHeight: number, isPlain: boolean }} look
 */
function drawCuboid(pen, front, { plate, depth, faceHeight, isPlain }) {
  const { x, y, width, height } = front;
  const right = x + width;
  const addBack = () =>
    pen
      .move(x, y)
      .line(x + depth, y - depth)
      .line(right + depth, y - depth)
      .line(right + depth, y + height - depth)
      .line(right, y + height)
      .line(right, y);
  addRect(pen, front).paint(plate);
  if (depth > 0) addBack().paint(plate);
  if (isPlain) return;
  addBack().paint('block-side');
  pen.rect(x, y, width, faceHeight).paint('block-face');
  addBack().line(right + depth, y - depth);
  addRect(pen, front).paint('ink-line');
}

/**
 * Draws a block around the pen's origin: its name, and in its footer its payments or its miner.
 * @param {Pen} pen
 * @param {PlacedTree} tree
 * @param {number} position
 */
function drawBlock(pen, tree, position) {
  const { chain, grid } = tree;
  const front = blockBox(tree, ORIGIN);
  const { width, height } = front;
  /** @type {Block | undefined} undefined for the genesis block */
  const block = chain.blocks[position];
  const { plate, ink } = blockStyles(tree, position);
  if (height < FONT_SIZE_MIN) return addRect(pen, front).paint(plate);
  const isStale = tree.isStale(position);
  const isPlain = grid.depth === 0 || isStale || tree.isSecret(position);
  const hasFooter = height >= FOOTER_BLOCK_MIN.height && (block || width >= FOOTER_BLOCK_MIN.width);
  const footerHeight = hasFooter ? clamp(0.32 * height, 17, 26) : 0;
  const faceHeight = height - footerHeight;
  const look = { plate, depth: grid.depth, faceHeight, isPlain };
  const bounds = boxAround(ORIGIN, width / 2 + grid.depth + 1, height / 2 + grid.depth + 1);
  pen.cached(`block ${plate} ${width} ${height} ${faceHeight} ${grid.depth}`, bounds, (pen) =>
    drawCuboid(pen, front, look),
  );

  const footerSize = Math.max(
    FONT_SIZE_MIN,
    Math.floor(Math.min(0.64 * footerHeight, width / 5.5)),
  );
  const fits = (/** @type {string} */ text) => estimateTextWidth(text, footerSize, 700) <= width;
  const remarks = isStale ? [t('blocks-legend.stale')].filter(fits) : [];
  const remark = faceHeight >= TWO_LINES_HEIGHT_MIN && remarks.pop();
  const nameHeight = faceHeight - (remark ? LINE_HEIGHT : 0);
  // Without a footer that names its version, block 1a could be mistaken for version A.
  const version = !hasFooter && block?.payments.length && chainVersion(tree, position);
  const longName = version && `${chain.nameOf(position)}: ${valueStyle(version).letter}`;
  const name = longName && fits(longName) ? longName : chain.nameOf(position);
  const size = clamp(
    Math.min((remark ? 0.82 : 0.72) * nameHeight, (1.3 * width) / name.length),
    FONT_SIZE_MIN,
    34,
  );
  const nameStyle = isPlain ? ink : 'node-text';
  drawCenteredText(pen, name, { x: 0, y: front.y + nameHeight / 2 + 0.5 }, nameStyle, size);
  if (remark) pen.text(remark, 0, front.y + faceHeight - 3, 'node-text', { size: FONT_SIZE_MIN });
  if (!hasFooter) return;

  const footer = { ...front, y: front.y + faceHeight, height: footerHeight };
  if (block?.payments.length) return drawPayments(pen, tree, block, footer);
  const subtitle = [...remarks, ...subtitleCandidates(tree, footerSize, block)].find(fits);
  if (subtitle) drawCenteredText(pen, subtitle, boxCenter(footer), ink, footerSize);
}

/**
 * @param {PlacedTree} tree
 * @param {number} size the font size
 * @param {Block} [block]
 * @returns {string[]} the candidate texts for a block's footer, from long to short
 */
function subtitleCandidates({ scene, grid }, size, block) {
  if (!block) return [t('blocks-genesis')];
  const customName = scene.names[block.miner];
  if (customName) return [shortenToFit(customName, grid.block.width, size, 700)];
  return [
    nodePhrase(scene.trace.header, block.miner),
    t('blocks-by', { name: String(block.miner) }),
  ];
}

/**
 * Returns true if the run is a double-spend attack, in which the attacker secretly mines a
 * conflicting payment to itself.
 * @param {{ trace: import('../../../trace/decode.js').Trace }} scene
 */
export const isDoubleSpend = ({ trace }) => trace.header.settings.strategy === 'private';

/**
 * Draws the payments in a block. In a double spend it shows the coin and its payee; otherwise a symbol for each
 * payment's version.
 * @param {Pen} pen
 * @param {PlacedTree} tree
 * @param {Block} block
 * @param {Box} box
 */
function drawPayments(pen, { purchase, scene }, { payments }, box) {
  const middle = boxCenter(box).y;
  const followedPayment = payments.find(({ payment }) => payment === purchase?.entry.payment.id);
  addRect(pen, box).paint('scroll');
  if (followedPayment && isDoubleSpend(scene) && payments.length === 1) {
    const scale = Math.min(box.width / 52, box.height / 19);
    return pen.group({ y: middle, scale }, () => {
      pen.group({ x: -16 }, () => drawPart(pen, 'paidCoin'));
      pen.group({ x: 13 }, () => drawPayee(pen, followedPayment.value === VERSION.a));
    });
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
  const capacity = Math.max(1, Math.floor((box.width - 4) / SYMBOL_SPACING));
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
 * Draws the symbol of a payee: a stall for the merchant, or a mask for the attacker.
 * @param {Pen} pen
 * @param {boolean} isMerchant
 */
export function drawPayee(pen, isMerchant) {
  if (isMerchant) drawPart(pen, 'stallSymbol');
  else pen.group({ scale: 0.8 }, drawMask);
}
