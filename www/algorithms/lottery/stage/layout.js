// The layout of the lottery's stage: the merchant and the block tree, and a strip of miners below
// them. In the tree, height increases from left to right, and each branch has its own lane.

import { range } from 'd3-array';
import { clamp } from '../../../trace/clamp.js';
import { eventsByKind } from '../../../trace/events-by-kind.js';
import { nonClientCount } from '../../../trace/client-commands.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { baseSpeed } from '../../../trace/playback-speed.js';
import { arrangeAsSquares } from '../../../views/stage/dots/arrangements.js';
import { bentRoute, cacheRoutes, straightRoute } from '../../../views/stage/route.js';
import { ledgerOf } from '../ledger.js';
import { selectVisibleBlocks, assignLanes, debouncedTreeTick, buildTree } from './tree.js';

/** @import { Box, Point, Size } from '../../../draw/pen.js' */
/** @import { Frame, Scene } from '../../../views/stage/scene.js' */
/** @import { Tree } from './tree.js' */

/** @typedef {Frame<ReturnType<typeof layOut>>} LotteryFrame */
/** @typedef {ReturnType<typeof placeTree>} PlacedTree */
/**
 * The arrangement of the miners. `panel` is the space below each miner of a row: three lines for
 * its dice, title and block.
 * @typedef {{ form: 'row' | 'dots', nodes: Point[], r: number,
 *   panel: { width: number, line: number } }} MinerLayout
 */

/** With more miners than this, they are drawn as dots. */
const ROW_MINERS_MAX = 8;
/** With more dots than this, they are arranged in a grid and their messages are not drawn. */
const RING_DOTS_MAX = 40;
/** From this width of the stage on, in px, the tree has more columns and longer labels. */
const WIDE_WIDTH_MIN = 540;
/** The least height of the miners' strip, in px. */
const MINER_STRIP_HEIGHT_MIN = 104;
/** The fraction of the stage's height that the miners get. */
const MINERS_HEIGHT_SHARE = 0.32;
/** The ranges of the heights of the whole chain's strip and of the bars, in px. */
const SUMMARY_HEIGHTS = { strip: { min: 55, max: 75 }, bars: { min: 31, max: 45 } };
/** Below this height above the miners, the summaries have their least heights. In px. */
const TALL_AREA_MIN = 300;
/** A summary is omitted if it leaves less than this for the tree, in px. Payments need more room. */
const TREE_HEIGHT_MIN = { usual: 100, merchant: 190 };
/**
 * Sizes in px: the height of a label line, and the long and short widths of a label after
 * a chain tip.
 */
const LABEL_SIZE = { line: 17, long: 110, short: 24 };
const MESSAGE_GLYPHS_MAX = 60;
/** How long the columns take to slide after a new block, in real milliseconds at speed 1x. */
const SLIDE_MS = 300;

/**
 * @param {number} count
 * @param {Size} area
 * @returns {MinerLayout}
 */
function layOutMinerRow(count, { width, height }) {
  const pitch = (width - 12) / count;
  const line = clamp(height / 7, 17, 28);
  const r = Math.min(0.36 * pitch, height / 8, 30);
  const y = height - 3 * line - r - 8;
  const nodes = range(count).map((id) => ({ x: 6 + pitch * (id + 0.5), y }));
  return { form: 'row', nodes, r, panel: { width: pitch - 4, line } };
}

/**
 * @param {number} count
 * @param {Size} area
 * @returns {MinerLayout}
 */
function layOutMinerDots(count, { width, height }) {
  const common = { form: /** @type {const} */ ('dots'), panel: { width: 0, line: 0 } };
  if (count > RING_DOTS_MAX) {
    const { nodes, r } = arrangeAsSquares(count, {
      x: 10,
      y: 2,
      width: width - 20,
      height: height - 14,
    });
    return { ...common, nodes, r: 0.8 * r };
  }
  // Use two arcs with even horizontal spacing, because the ends of an ellipse would be crowded.
  const columns = Math.ceil(count / 2);
  const r = Math.min(18, height / 9, (0.38 * width) / columns);
  const nodes = range(count).map((id) => {
    const side = id < columns ? 1 : -1;
    const across = (2 * (id % columns)) / (columns - 1) - 1;
    const rise = (height / 2 - r - 10) * (1 - 0.6 * across ** 2);
    return { x: width / 2 + side * across * (width / 2 - r - 16), y: height / 2 - side * rise };
  });
  return { ...common, nodes, r };
}

/**
 * The route between two miners of a row is an arc above it. A longer arc is higher.
 * @param {Point} one
 * @param {Point} other
 * @param {MinerLayout} miners
 */
function arcRoute(one, other, { nodes, r }) {
  const y = one.y - r;
  const share = Math.abs(other.x - one.x) / (nodes[nodes.length - 1].x - nodes[0].x || 1);
  const rise = Math.sqrt(share) * (nodes[0].y - r - 8);
  return bentRoute(
    { x: one.x, y },
    { x: (one.x + other.x) / 2, y: y - 2 * rise },
    { x: other.x, y },
  );
}

/**
 * How far along a row a message gets on a cut link: until just before the first wall.
 * @param {Scene} scene
 * @param {number} id
 * @returns {number | undefined} undefined for a client's message, which comes from outside the row
 */
function wallFraction({ trace: { header, messages }, index }, id) {
  const from = messages.from[id];
  const to = messages.to[id];
  if (Math.max(from, to) >= nonClientCount(header)) return undefined;
  const step = Math.sign(to - from);
  const miners = range(from + step, to + step, step);
  const passed = miners.findIndex((miner) =>
    index.faults.isCut(messages.departed[id], from, miner),
  );
  return (passed + 0.35) / miners.length;
}

/**
 * Lays out the miners and the grid of the block tree.
 * @param {Scene} scene
 * @param {Size} size
 */
export function layOut(scene, size) {
  const { header } = scene.trace;
  const count = nonClientCount(header);
  // The miners' height ignores attackers and the course of the run, so the dice stay in place.
  const height = Math.max(size.height * MINERS_HEIGHT_SHARE, MINER_STRIP_HEIGHT_MIN);
  const miners = (count > ROW_MINERS_MAX ? layOutMinerDots : layOutMinerRow)(count, {
    ...size,
    height,
  });
  const { form, r } = miners;
  const top = size.height - height;
  // The client is not drawn. Its payments come in from beyond the right edge.
  const client = { x: size.width + 3 * r, y: top };
  const nodes = [
    ...miners.nodes.map(({ x, y }) => ({ x, y: top + y })),
    ...Array(header.clients).fill(client),
  ];
  return {
    ...miners,
    size,
    nodes,
    grid: layOutGrid(scene, { ...size, height: top }),
    outline: { rx: r, ry: r },
    route: cacheRoutes(nodes, (from, to) =>
      form === 'row' && from.y === to.y
        ? arcRoute(from, to, miners)
        : straightRoute(from, to, r - 6, client, 0),
    ),
    cutFraction: (/** @type {number} */ id) =>
      form === 'row' ? wallFraction(scene, id) : undefined,
    nodesOnly: count > RING_DOTS_MAX,
    figuresMax: form === 'dots' ? 0 : MESSAGE_GLYPHS_MAX,
  };
}

/**
 * The columns of the block tree. `pitch` is their distance, and `capacity` their number.
 * @param {Scene} scene
 * @param {number} width
 * @param {number} columnsMax blocks shrink until a wide tree has this many columns
 */
function layOutColumns({ run }, width, columnsMax = 8.5) {
  const isWide = width >= WIDE_WIDTH_MIN;
  const margin = isWide ? 20 : 10;
  const length = width - 2 * margin - (isWide ? LABEL_SIZE.long : LABEL_SIZE.short);
  // A short chain gets larger blocks.
  const columns = Math.min(assignLanes(run).byHeight.size + 1, isWide ? columnsMax : 6.5);
  const pitch = clamp(length / columns, 45, 130);
  return { isWide, margin, pitch, capacity: Math.max(2, (length + 1) / pitch) };
}

/**
 * The summaries that a run needs at some time (see whole-chain.js), from the bottom to the top.
 * @param {Scene} scene
 * @param {number} width
 * @param {number} [columnsMax]
 */
export function wantedSummaries(scene, width, columnsMax) {
  const { secret, byHeight } = assignLanes(scene.run);
  // A share of the whole chain can only be compared with a power that has never changed.
  const isSteady = eventsByKind(scene.trace).events('corrupt', 'restore', 'crash').length === 0;
  const isWanted = {
    bars: secret > 0 && isSteady && !ledgerOf(scene),
    strip: byHeight.size + 1 > layOutColumns(scene, width, columnsMax).capacity,
  };
  return /** @type {const} */ (['bars', 'strip'])
    .filter((name) => scene.hasAnswers && isWanted[name])
    .map((name) => ({ name, ...SUMMARY_HEIGHTS[name] }));
}

/**
 * Computes the dimensions for drawing the block tree, such as the size of a block and the distance
 * between columns. They stay the same throughout a run.
 * @param {Scene} scene
 * @param {Size} area the part of the stage above the miners
 * @param {number} [columnsMax]
 */
export function layOutGrid(scene, area, columnsMax) {
  const { width } = area;
  const { publicLanes, secret } = assignLanes(scene.run);
  const { isWide, margin, pitch, capacity } = layOutColumns(scene, width, columnsMax);
  const side = 0.78 * pitch;
  /** The height of the merchant's row. */
  const merchant = ledgerOf(scene) ? clamp(0.17 * area.height, 28, isWide ? 60 : 36) : 8;
  /** @type {{ strip?: Box, bars?: Box }} */
  const summaries = {};
  let { height } = area;
  for (const { name, min, max } of wantedSummaries(scene, width, columnsMax)) {
    const room = area.height < TALL_AREA_MIN ? min : max;
    if (height - room < TREE_HEIGHT_MIN[ledgerOf(scene) ? 'merchant' : 'usual']) break;
    height -= room;
    summaries[name] = { x: margin, y: height, width: width - 2 * margin, height: room };
  }
  const freeHeight = Math.max(20, height - merchant - (secret > 0 ? LABEL_SIZE.line : 0));
  const lanes = publicLanes + secret;
  const row = Math.min(freeHeight / lanes, side + 4 * LABEL_SIZE.line);
  const top = merchant + (freeHeight - lanes * row) / 2;
  /** The room between two lanes, for labels. */
  const laneGap = Math.min(0.36 * row, 2 * LABEL_SIZE.line);
  /**
   * The y coordinate of a lane, the row in which one branch is drawn. If there are secret branches,
   * the public lanes are in reverse order, so that the main chain is next to the secret ones.
   * @param {number} lane
   */
  const y = (lane) => top + row * (0.5 + (secret > 0 ? publicLanes - 1 - lane : lane));
  const block = { width: side, height: Math.min(row - laneGap, Math.max(side, 64)) };
  return { ...summaries, size: { width, height }, merchant, margin, pitch, block, y, capacity };
}

/**
 * Chooses the blocks that the block tree shows, and the column of each block height. During
 * playback, when a new block changes the columns, they slide smoothly to their new positions.
 * @param {Scene} scene
 * @param {Tree} tree
 * @param {number} capacity
 * @param {number} now
 */
function foldAndSlide(scene, tree, capacity, now) {
  const folded = selectVisibleBlocks(tree, capacity);
  const { columns } = folded;
  const since = tree.mined.at(-1)?.tick ?? 0;
  const slideLeft = 1 - (now - since) / (SLIDE_MS * baseSpeed(scene.trace));
  if (scene.isPaused || slideLeft <= 0 || since === 0) return folded;
  const before = selectVisibleBlocks(buildTree({ ...scene, now: since - 1 }), capacity).columns;
  let shift = 0;
  for (const [height, column] of columns) {
    shift = (before.get(height) ?? column + shift) - column;
    columns.set(height, column + shift * slideLeft * slideLeft);
  }
  return folded;
}

/** The block tree of a frame, with the position of every visible block; cached per frame. */
export const placeTree = memoizeWeak((/** @type {LotteryFrame} */ frame) => {
  const scene = { ...frame, now: debouncedTreeTick(frame) };
  const tree = buildTree(scene);
  const { grid } = frame.layout;
  const { shown, columns } = foldAndSlide(scene, tree, grid.capacity, frame.now);
  const { block, pitch } = grid;
  /**
   * @param {number} position
   * @returns {Point}
   */
  const at = (position) => ({
    x: grid.margin + block.width / 2 + pitch * (columns.get(tree.chain.heightOf(position)) ?? NaN),
    y: grid.y(tree.lanes.of(position)),
  });
  /** The centre of each visible block, by position. */
  const blocks = new Map(shown.map((position) => [position, at(position)]));
  return { ...tree, scene, grid, blocks };
});
