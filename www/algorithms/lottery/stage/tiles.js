// Draws the miners of a network. A miner is a tile that looks like the block that it extends, and is
// pale while it lacks the newest block. Until a contested payment is in its chain, it remains the
// disc that it was in gossip. A miner that does not mine is a disc too.

import { addRoundedRect, drawCenteredText, drawMask } from '../../../draw/glyphs.js';
import { estimateTextWidth } from '../../../draw/pen.js';
import { ORIGIN } from '../../../draw/points.js';
import { boxAround, FONT_SIZE_MIN } from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { isClient } from '../../../trace/client-commands.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { playbackScale } from '../../../trace/playback-speed.js';
import { drawDisc, drawNodes } from '../../../views/stage/dots/nodes.js';
import { discBoxes, discLegend } from '../../../views/stage/dots/renderer.js';
import { legendEntry } from '../../../views/stage/legend.js';
import { isByzantine } from '../../../views/stage/scene.js';
import { chainOf } from '../chain.js';
import { contestedPayment } from '../ledger.js';
import { minersOf } from '../miners.js';
import { blockHue, blockStyles, chainVersion } from './blocks.js';
import { drawDie } from './glyphs.js';
import { placeTree } from './layout.js';
import { heldVersion } from './miners.js';
import { blockSymbol, symbol } from './renderer.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { Layer } from '../../../views/stage/scene.js' */
/** @import { PlacedTree } from './layout.js' */
/** @import { NetworkFrame } from './network.js' */

/** Miners turn pale only if the next block is this far away in real ms, so that they never flash. */
const WAVE_MS_MIN = 1000;
/** The least half width of a tile with two lines of text, in px. */
const TWO_LINES_RADIUS_MIN = 17;

/** When playback at speed 1x reaches each block, in real ms. */
const playingTimes = memoizeWeak((/** @type {Run} */ run) => {
  const { position } = playbackScale(run, run.trace.header.ticks);
  return chainOf(run).blocks.map(({ tick }) => position(tick));
});

/**
 * Whether the miners that lack the newest block are pale.
 * @param {PlacedTree} tree
 */
function showsWave({ scene: { run, hasAnswers, isPaused, speed }, mined: { length } }) {
  const times = playingTimes(run);
  const ms = (times[length] ?? Infinity) - times[length - 1];
  return hasAnswers && (isPaused || ms >= speed * WAVE_MS_MIN);
}

/**
 * How a node looks. `tip` is null for a disc.
 * @param {PlacedTree} tree
 * @param {number} id
 */
function lookOf(tree, id) {
  const { scene, chain, publicHead, isSecret } = tree;
  const { tip: tipOf, isMining } = minersOf(scene.run);
  const tip = tipOf(scene.now, id);
  const isBehind = chain.heightOf(chain.head(scene.now, id)) < chain.heightOf(publicHead);
  const version = chainVersion(tree, tip);
  if (!isMining(scene.now, id) || (contestedPayment(scene) && !version))
    return { tip: null, version: heldVersion({ scene }, id) };
  if (!isBehind || isSecret(tip) || !showsWave(tree))
    return { tip, version, ...blockStyles(tree, tip) };
  return { tip, version, plate: `behind.${blockHue(tree, tip)}`, ink: 'band-text' };
}

/**
 * Draws a node around the pen's origin. A tile names its version too, because block 1a may contain
 * version B. If there is room for only one line, the version takes priority.
 * @param {Pen} pen
 * @param {PlacedTree} tree
 * @param {number} id
 */
function drawTile(pen, tree, id) {
  const { trace, layout } = tree.scene;
  const r = layout.outline.rx;
  if (isClient(trace.header, id)) return drawDisc(pen, r, null, true);
  const look = lookOf(tree, id);
  if (look.tip === null) return drawDisc(pen, r, look.version);
  for (const style of ['surface', look.plate])
    addRoundedRect(pen, boxAround(ORIGIN, r, 0.9 * r), r / 4).paint(style);
  const texts = [tree.chain.nameOf(look.tip)];
  if (look.version) texts.push(valueStyle(look.version).letter);
  const lines = texts.slice(r >= TWO_LINES_RADIUS_MIN ? 0 : -1);
  const size = Math.max(FONT_SIZE_MIN, (lines.length > 1 ? 0.62 : 0.85) * r);
  lines.forEach((text, i) => {
    // Two lines sit a little lower, because the miner's number covers the upper corner.
    const y = lines.length > 1 ? size * (i - 0.38) : 0;
    if (Math.max(size, estimateTextWidth(text, size, 700)) < 2 * r)
      drawCenteredText(pen, text, { x: 0, y }, look.ink, size);
  });
}

/**
 * @param {Pen} pen
 * @param {NetworkFrame} frame
 */
function drawTiles(pen, frame) {
  const tree = placeTree(frame);
  const { nodes, r } = frame.layout;
  drawNodes(pen, frame, {
    showsMasks: true,
    disc: (pen, _, id) => drawTile(pen, tree, id),
    marks(pen, _, id) {
      if (isByzantine(frame, id)) pen.group({ x: r, y: r, scale: r / 22 }, drawMask);
    },
    square(_, id) {
      const look = lookOf(tree, id);
      return look.tip !== null ? look.plate : look.version ? `cell.${look.version}` : 'mark';
    },
  });
  if (tree.winner === undefined) return;
  const { x, y } = nodes[tree.winner];
  pen.group({ x: x - 0.85 * r, y: y + 0.85 * r, scale: 0.8, data: { winner: tree.winner } }, () =>
    drawDie(pen, 'winning'),
  );
}

/** @type {Layer<NetworkFrame>} */
export const tiles = {
  draw: drawTiles,
  obstacles: discBoxes,
  legend(frame) {
    const { trace, layout, hasAnswers } = frame;
    return [
      ...discLegend(frame),
      symbol('tile', blockSymbol('plate.u'), -1),
      hasAnswers && symbol('behind', blockSymbol('behind.u'), -1),
      contestedPayment(frame) !== null &&
        !layout.nodesOnly &&
        symbol('version', (pen) => pen.ellipse(0, 0, 8).paint('plate.u'), -1),
      placeTree(frame).winner !== undefined && symbol('win', (pen) => drawDie(pen, 'winning'), 1),
      trace.header.clients > 0 && legendEntry(t('stage-client'), blockSymbol('mark'), { rank: 2 }),
    ];
  },
};
