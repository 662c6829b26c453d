// The stage of a lottery: the tree of blocks, with the miners at the blocks that they extend. It
// draws no messages; the network does.

import { glyph, mask, roundedRect } from '../../../draw/figures.js';
import { pickaxe, shop } from './figures.js';
import { textWidth } from '../../../draw/pen.js';
import { boxAround } from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';
import { formatNumber, formatShortPercent, t } from '../../../i18n/index.js';
import { GENESIS } from '../chain.js';
import { minersOf } from '../miners.js';
import { nodeName } from '../../../ui/names.js';
import { versionLetter } from '../names.js';
import { highlightOf } from '../../../views/stage/scene.js';
import { drawDraw, hueOf } from './draw.js';
import { layOut, placeTree } from './layout.js';
import { drawNotes } from './notes.js';
import { chainIn } from './tree.js';

/** @import { Pen, Point } from '../../../draw/pen.js' */
/** @import { Block } from '../chain.js' */
/** @import { Skin } from '../../../views/stage/scene.js' */
/** @import { Disc, Placed } from './layout.js' */

/** The least size of a block with words, the least height of one with a number, and the distance
 * between two payments. */
const [WORDS, NUMBER, SIGN] = [{ width: 60, height: 52 }, 13, 11];

const SMALL = { size: 10 };

/** @type {Skin} */
export const blocks = {
  detailed: false,
  layOut,
  obstacles: () => [],
  messageBox: () => boxAround({ x: 0, y: 0 }, 0),
  drawMessage() {},
  drawBackground(pen, frame) {
    drawDraw(pen, placeTree(frame));
    drawLinks(pen, placeTree(frame));
  },
  drawNodes(pen, frame) {
    const tree = placeTree(frame);
    for (const [position, at] of tree.blocks) drawBlock(pen, tree, position, at);
    for (const team of tree.teams) drawTeam(pen, tree, team);
  },
  drawForeground: (pen, frame) => drawNotes(pen, placeTree(frame)),
  legend: () => ({ entries: [], captions: [] }),
  targetAt(frame, x, y) {
    const discs = placeTree(frame).teams.flatMap((team) => team.discs);
    const miner = discs.find((disc) => Math.hypot(disc.x - x, disc.y - y) <= disc.r + 2);
    return miner ? { kind: 'node', id: miner.node } : null;
  },
};

/**
 * A miner, for screen readers.
 * @param {import('../../../views/stage/scene.js').Scene} scene
 * @param {number} id
 */
export function describeMiner(scene, id) {
  const { ids, share, tip, isRelay, isSecret } = minersOf(scene.run);
  if (id >= ids.length) return '';
  if (isRelay(scene.now, id)) return t('blocks-miner.relay');
  const block = tip(scene.now, id);
  return t('blocks-miner', {
    share: formatShortPercent(share(scene.now, id)),
    height: chainIn(scene).heightOf(block),
    secret: block !== GENESIS && isSecret(scene.now, block),
  });
}

/**
 * @param {Placed} tree
 * @param {number} position
 * @returns {string} the end of its styles' names
 */
function kindOf({ chain, isStale, isSecret, isAttacker }, position) {
  if (position === GENESIS) return 'honest';
  if (isStale(position)) return 'stale';
  if (isSecret(position)) return 'secret';
  return isAttacker(chain.blocks[position].miner) ? 'attacker' : 'honest';
}

/**
 * @param {Pen} pen
 * @param {Point} from
 * @param {Point} to
 * @param {number} half a block's width
 */
function connect(pen, from, to, half) {
  const [start, end] = [from.x + half, to.x - half];
  const middle = (start + end) / 2;
  return pen.move(start, from.y).curve(middle, from.y, middle, to.y, end, to.y);
}

/**
 * Joins each block to the last one of its chain that is shown, and counts those in between.
 * @param {Pen} pen
 * @param {Placed} tree
 */
function drawLinks(pen, tree) {
  const { chain, grid } = tree;
  const half = grid.block.width / 2;
  const latestFirst = [...tree.blocks].reverse();
  for (const [position, at] of tree.blocks) {
    if (position === GENESIS) continue;
    const [earlier, from] = latestFirst.find(
      ([other]) => other !== position && chain.within(other, position),
    ) ?? [null, { x: at.x - 1.5 * grid.pitch, y: at.y }];
    const hidden = chain.heightOf(position) - chain.heightOf(earlier ?? GENESIS) - 1;
    connect(pen, from, at, half).paint(hidden > 0 ? 'block-gap' : `link-${kindOf(tree, position)}`);
    if (hidden === 0 || earlier === null) continue;
    const x = at.x - 0.75 * grid.pitch;
    pen.text(t('blocks-more', { count: hidden }), x, at.y - 6, 'count');
  }
  for (const { tip, next } of tree.teams) {
    const from = tree.blocks.get(tip);
    if (from && next) connect(pen, from, next, half).paint('block-gap');
  }
}

/**
 * @param {Pen} pen
 * @param {Placed} tree
 * @param {number} position
 * @param {Point} at
 */
function drawBlock(pen, tree, position, at) {
  const { chain } = tree;
  const { width, height } = tree.grid.block;
  const kind = kindOf(tree, position);
  const block = position === GENESIS ? null : chain.blocks[position];
  const hasWords = width >= WORDS.width && height >= WORDS.height;
  const hue = block && kind === 'honest' ? hueOf(tree, block.miner) : null;
  const data = block ? { block: block.id, kind } : undefined;
  pen.group({ ...at, data }, () => {
    roundedRect(pen, boxAround({ x: 0, y: 0 }, width / 2, height / 2), width / 8).paint(
      hue ? `plate.${hue}` : `block-${kind}`,
    );
    if (kind === 'stale') {
      const [x, y] = [0.44 * width, 0.44 * height];
      pen.move(-x, -y).line(x, y).move(x, -y).line(-x, y).paint('block-struck');
    }
    if (height < NUMBER) return;
    const number = chain.heightOf(position);
    const title = hasWords ? t('blocks-title', { height: number }) : formatNumber(number);
    const pays = Boolean(block?.payments.length) && height >= 2 * NUMBER;
    const size = Math.min(14, (1.45 * width) / title.length);
    const y = pays ? -height / 2 + (hasWords ? 18 : 13) : hasWords ? -2 : 4.5;
    pen.text(title, 0, y, hue ? 'cell-text' : `title-${kind}`, { size });
    if (block && pays) drawPayments(pen, tree, block, y + (hasWords ? 7 : 3), hasWords);
    else if (hasWords)
      pen.text(subtitleOf(tree, block, kind), 0, 15, hue ? 'cell-text' : 'axis-text', SMALL);
  });
}

/**
 * @param {Placed} tree
 * @param {Block | null} block
 * @param {string} kind
 */
function subtitleOf({ scene }, block, kind) {
  if (!block) return t('blocks-genesis');
  if (kind === 'stale') return t('blocks-stale');
  if (block.tick === 0) return t('blocks-premined');
  return t('blocks-by', { name: nodeName(scene.names, block.miner) });
}

/**
 * The payment of a double spend says who gets it. Other payments are signs of their versions.
 * @param {Pen} pen
 * @param {Placed} tree
 * @param {Block} block
 * @param {number} top
 * @param {boolean} hasWords
 */
function drawPayments(pen, tree, { payments }, top, hasWords) {
  const { purchase, lanes } = tree;
  const { width, height } = tree.grid.block;
  const box = { x: 3 - width / 2, y: top, width: width - 6, height: height / 2 - 4 - top };
  const middle = top + box.height / 2;
  const watched = payments.find(({ payment }) => payment === purchase?.entry.payment.id);
  if (watched && lanes.secret > 0 && payments.length === 1) {
    const payee = watched.value === purchase?.value ? 'merchant' : 'attacker';
    roundedRect(pen, box, 4).paint(`pays-${payee}`);
    if (hasWords) {
      pen.text(t('blocks-pays'), 0, middle - 2, 'cell-text', SMALL);
      pen.text(t(`blocks-pays.${payee}`), 0, middle + 11, 'cell-text', SMALL);
    } else {
      const scale = Math.min(1, box.height / 24);
      if (payee === 'attacker') pen.group({ y: middle, scale }, () => mask(pen));
      else pen.group({ y: middle + 10 * scale, scale: 0.42 * scale }, () => shop(pen));
    }
    return;
  }
  roundedRect(pen, box, 4).paint('ground-plain');
  if (payments.length === 1 && box.height >= 14) {
    const letter = versionLetter(payments[0].value) ?? 'u';
    const text = hasWords
      ? t('blocks-pays.version', { letter: valueStyle(letter).letter })
      : valueStyle(letter).letter;
    pen.text(text, 0, middle + 4, `title-miner.${letter}`, { size: hasWords ? 11 : 12 });
    return;
  }
  const fits = Math.max(1, Math.floor(box.width / SIGN));
  const shown = payments.slice(0, payments.length > fits ? Math.max(0, fits - 2) : fits);
  const left = payments.length - shown.length;
  const x = (-SIGN * (left > 0 ? fits - 1 : shown.length - 1)) / 2;
  shown.forEach(({ payment, value }, i) => {
    const letter = versionLetter(value) ?? 'u';
    if (payment === watched?.payment) pen.ellipse(x + SIGN * i, middle, 7).paint('confirmation');
    glyph(pen, valueStyle(letter).shape, x + SIGN * i, middle, 4).paint(`dot.${letter}`);
  });
  if (left > 0)
    pen.text(t('blocks-more', { count: left }), x + SIGN * shown.length - 4, middle + 4, 'note');
}

/**
 * @param {Pen} pen
 * @param {Placed} tree
 * @param {Placed['teams'][number]} team
 */
function drawTeam(pen, tree, { next, discs, share, hides, nodes }) {
  const { grid, scene } = tree;
  const { width, height } = grid.block;
  const kind = hides ? 'attacker' : 'honest';
  if (next) {
    roundedRect(pen, boxAround(next, width / 2, height / 2), width / 8).paint('block-next');
    const hasWords = width >= WORDS.width && height >= WORDS.height;
    const percent = formatShortPercent(share);
    const size = Math.min(hasWords ? 18 : 13, (1.3 * width) / percent.length);
    if (height >= NUMBER) pen.text(percent, next.x, next.y + 5, `title-${kind}`, { size });
    if (hasWords) {
      const isChance = scene.trace.header.settings.draw === 'exponential';
      pen.text(t('blocks-next'), next.x, next.y - 15, 'axis-text', SMALL);
      pen.text(
        t(isChance ? 'blocks-next.chance' : 'blocks-next.power'),
        next.x,
        next.y + 21,
        'axis-text',
        SMALL,
      );
    }
    const x = next.x + width / 2 + 2;
    pen.move(x + grid.pitch * 0.17, next.y).line(x, next.y);
    pen
      .move(x + 4, next.y - 4)
      .line(x, next.y)
      .line(x + 4, next.y + 4)
      .paint(`link-${kind}`);
    if ((grid.isRoomy || (grid.hasLabels && !hides)) && grid.row >= 70) {
      const attackers = nodes.filter(tree.isAttacker).length;
      const who = attackers === 0 ? 'honest' : attackers === nodes.length ? 'attacker' : 'any';
      const text = t(`blocks-team.${who}`, { count: nodes.length });
      const top = Math.min(...discs.map(({ y, r }) => y - r));
      const half = textWidth(text, 12, 700) / 2;
      const middle = Math.max((discs[0].x + (discs.at(-1)?.x ?? 0)) / 2, x + half);
      pen.text(
        text,
        Math.min(middle, scene.layout.size.width - half - 4),
        top - 6,
        `title-${kind}`,
        { size: 12 },
      );
    }
  }
  for (const disc of discs) drawMiner(pen, tree, disc);
}

/**
 * @param {Pen} pen
 * @param {Placed} tree
 * @param {Disc} disc
 */
function drawMiner(pen, tree, { node, count, x, y, r }) {
  const [{ scene, isAttacker }, hue] = [tree, hueOf(tree, node)];
  const kind = isAttacker(node) ? 'attacker' : 'honest';
  const name = count > 1 ? `×${count}` : nodeName(scene.names, node);
  const opacity = count === 1 && scene.index.faults.offline(scene.now, node) ? 0.4 : 1;
  pen.group({ x, y, opacity, data: { node } }, () => {
    const highlight = highlightOf(scene, 'node', node);
    if (highlight) pen.ellipse(0, 0, r + 3).paint(highlight);
    if (count > 1) pen.ellipse(r / 7, -r / 7, r).paint(`block-${kind}`, { width: 1 });
    const [ring, ink] = hue
      ? [`draw.${hue}`, `title-miner.${hue}`]
      : [`block-${kind}`, `title-${kind}`];
    pen.ellipse(0, 0, r).paint(ring, { width: Math.min(hue ? 2.6 : 1.6, r / 4) });
    const size = Math.min(13, r * 1.2, (2.8 * r) / name.length);
    const figure = kind === 'attacker' ? mask : pickaxe;
    if (r >= 17) {
      pen.group({ y: -0.3 * r, scale: r / 30 }, () => figure(pen));
      if (size >= 8) pen.text(name, 0, 0.68 * r, ink, { size });
    } else if (size >= 8) pen.text(name, 0, 0.36 * size, ink, { size });
  });
}
