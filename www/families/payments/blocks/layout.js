// Where the parts of the block tree are. Heights run from left to right, branches lie in lanes, and
// the miners stand behind the block that they would find next.

import { boxAround } from '../../../draw/text-layout.js';
import { groupBy } from '../../../trace/binary-search.js';
import { GENESIS } from '../chain.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { minersOf } from '../miners.js';
import { playbackSpeedAt } from '../../../trace/playback-speed.js';
import { clamp } from '../../../trace/clamp.js';
import { straightRoute } from '../../../views/stage/route.js';
import { faultOf, highlightOf, sum } from '../../../views/stage/scene.js';
import { chainIn, columnsOf, steadyTick, treeOf } from './tree.js';
import { readersOf } from '../readers.js';

/** @import { Box, Point, Size } from '../../../draw/pen.js' */
/** @import { Frame, Layout, Scene } from '../../../views/stage/scene.js' */
/** @import { Team, Tree } from './tree.js' */

/** @typedef {ReturnType<typeof placeTree>} Placed */
/**
 * @typedef {Point & {node: number, count: number, r: number}} Disc a miner, or the first of many
 */

/** How long the columns take to move after a new block, in milliseconds at normal speed. */
const SLIDE_MS = 300;
/** In a larger team, the miners that nothing sets apart share one disc. */
const DISCS_MAX = 6;
/** Below this size, there are fewer and smaller texts. */
const ROOMY = { width: 560, height: 420 };
/** From this height on, a double spend on a smaller stage has short labels. */
const LABELS_FROM = 280;

/**
 * The tree moves, so nothing but the size is known in advance.
 * @param {Scene} _scene
 * @param {Size} size
 * @returns {Layout}
 */
export const layOut = (_scene, size) => ({
  size,
  nodes: [],
  outline: { x: 0, y: 0, rx: 0, ry: 0 },
  route: () => straightRoute({ x: 0, y: 0 }, { x: 1, y: 0 }, 0, { x: 0, y: 0 }),
  nodesOnly: true,
  figuresMax: 0,
  legend: null,
});

/**
 * The sizes that are the same during a whole run.
 * @param {Scene} scene
 * @param {Tree['lanes']} lanes
 * @param {Size} size
 */
function gridOf({ trace, index }, { open, secret }, { width, height }) {
  const isRoomy = width >= ROOMY.width && height >= ROOMY.height;
  const margin = isRoomy ? 20 : 10;
  const minersWidth = clamp(width * 0.17, 58, 170);
  // A short chain has larger blocks. It needs room for the genesis block and the next one.
  const heights =
    2 +
    (readersOf({ trace }).chain?.blocks ?? []).reduce(
      (most, { height }) => Math.max(most, height),
      0,
    );
  const fitting = (width - 2 * margin - minersWidth - 1) / heights;
  const pitch = clamp(Math.max(width / 11.7, fitting), 36, 112);
  const hasShop = readersOf({ trace }).ledger !== null;
  const hasAttacker = trace.header.faulty.some(index.faults.everFaulty);
  const isDoubleSpend = hasShop && secret > 0;
  const hasTally = hasAttacker && !isDoubleSpend;
  const hasLabels = isRoomy || (isDoubleSpend && height >= LABELS_FROM);
  const heading = isRoomy ? (hasShop ? 116 : 62) : hasLabels ? 60 : 42;
  const hasDraw = !hasAttacker && (!hasShop || height >= LABELS_FROM);
  const bar = hasDraw ? (isRoomy ? 40 : 22) : 0;
  const above = heading + (bar && bar + (isRoomy ? 60 : hasShop ? 34 : 14));
  const below = (secret === 0 ? 6 : isRoomy ? 52 : 18) + (hasTally ? (isRoomy ? 150 : 48) : 0);
  const between = secret === 0 ? 0 : isRoomy ? 56 : hasLabels ? 0.12 * height : 14;
  const free = Math.max(20, height - above - below - between);
  const row = Math.min(isRoomy ? 132 : 84, free / (open + secret));
  const over = Math.min(hasShop ? (isRoomy ? 32 : 19) : isRoomy ? 26 : 12, row * 0.4);
  const top = above + (free - row * (open + secret)) / 2;
  const block = {
    width: pitch * 0.8,
    height: Math.min(row - over, Math.max(pitch * 1.02, hasLabels ? 48 : 0)),
  };
  /**
   * With secret lanes, the first public lane is next to them.
   * @param {number} lane
   */
  const y = (lane) => {
    const place = lane < 0 ? open - 1 - lane : secret > 0 ? open - 1 - lane : lane;
    return top + row * place + (lane < 0 ? between - over / 2 : 0) + (row + over) / 2;
  };
  const capacity = Math.max(2, (width - 2 * margin - minersWidth) / pitch);
  return {
    isRoomy,
    hasLabels,
    hasTally,
    /** Where the bar of the draw is. Beside an attacker, the tally shows the shares. */
    draw: bar > 0 ? { y: isRoomy ? top - heading - bar : top - bar - 6, height: bar } : null,
    margin,
    minersWidth,
    pitch,
    row,
    over,
    top,
    block,
    capacity,
    y,
  };
}

/**
 * The column of each height. While the run plays, they move from where they were.
 * @param {Scene} scene
 * @param {Tree} tree
 * @param {number} capacity
 * @param {number} now
 */
function slidingColumns(scene, tree, capacity, now) {
  const columns = columnsOf(tree.heights, capacity);
  const since = tree.mined.at(-1)?.tick ?? 0;
  const left = 1 - (now - since) / (SLIDE_MS * playbackSpeedAt(scene.trace, now));
  if (scene.paused || left <= 0 || since === 0) return columns;
  const before = columnsOf(treeOf({ ...scene, now: since - 1 }).heights, capacity);
  let shift = 0;
  for (const [height, column] of columns) {
    shift = (before.get(height) ?? column + shift) - column;
    columns.set(height, column + shift * left * left);
  }
  return columns;
}

/**
 * Fills a box with the miners of a team. The area of a disc grows with its hash power.
 * @param {Scene} scene
 * @param {number[]} team
 * @param {Box} box
 * @returns {Disc[]}
 */
function discsIn(scene, team, { x, y, width, height }) {
  const isAlone = (/** @type {number} */ node) =>
    team.length <= DISCS_MAX || highlightOf(scene, 'node', node) === 'selected';
  const discs = [
    ...groupBy(team, (node) =>
      isAlone(node) ? node : faultOf(scene, node) === 'byzantine',
    ).values(),
  ];
  const shares = discs.map((all) =>
    sum(all.map((node) => minersOf(scene.run).share(scene.now, node))),
  );
  const most = Math.max(...shares) || 1;
  const sideFor = (/** @type {number} */ rows) =>
    Math.min(80, 44 + 110 * most, height / rows, width / Math.ceil(discs.length / rows));
  let rows = 1;
  for (let more = 2; more <= discs.length; more++) if (sideFor(more) > sideFor(rows)) rows = more;
  const side = sideFor(rows);
  return discs.map(([node, ...others], i) => {
    const column = Math.floor(i / rows);
    const inColumn = Math.min(rows, discs.length - column * rows);
    return {
      node,
      count: others.length + 1,
      x: x + side * (column + 0.5),
      y: y + height / 2 + side * ((i % rows) - (inColumn - 1) / 2),
      r: side * 0.46 * Math.max(0.7, Math.sqrt(shares[i] / most)),
    };
  });
}

/** Everything in one picture of the tree, with its place. */
export const placeTree = memoizeWeak((/** @type {Frame} */ frame) => {
  const scene = { ...frame, now: steadyTick(frame) };
  const chain = chainIn(scene);
  const tree = treeOf(scene);
  const grid = gridOf(scene, tree.lanes, frame.layout.size);
  const columns = slidingColumns(scene, tree, grid.capacity, frame.now);
  const { block, pitch } = grid;
  /**
   * @param {number} height
   * @param {number} lane
   * @returns {Point}
   */
  const at = (height, lane) => ({
    x: grid.margin + block.width / 2 + pitch * (columns.get(height) ?? NaN),
    y: grid.y(lane),
  });
  const positionsAt = (/** @type {number} */ height) =>
    height === 0
      ? [GENESIS]
      : (tree.lanes.byHeight.get(height) ?? [])
          .map(({ position }) => position)
          .filter((position) => position < tree.mined.length);
  /** The middle of each block that is shown. */
  const blocks = new Map(
    [...columns.keys()].flatMap((height) =>
      positionsAt(height).map((one) => [one, at(height, tree.lanes.of(one))]),
    ),
  );
  /**
   * Miners without a free lane stand on the lower edge of their block.
   * @param {Team} team
   */
  const placeTeam = (team) => {
    const [tip, height] = [blocks.get(team.tip), chain.heightOf(team.tip) + 1];
    const next = team.lane !== null && columns.has(height) ? at(height, team.lane) : null;
    const [width, high] = [grid.minersWidth - pitch * 0.1, grid.row - (grid.isRoomy ? 20 : 2)];
    const box = next
      ? { x: next.x + pitch * 0.6, y: next.y - high / 2, width, height: high }
      : tip &&
        boxAround(
          { x: tip.x, y: tip.y + block.height / 2 + 2 },
          pitch * 0.48,
          Math.min(16, grid.over * 0.7),
        );
    return { ...team, next, discs: box ? discsIn(scene, team.nodes, box) : [] };
  };
  return { ...tree, scene, chain, grid, columns, blocks, teams: tree.teams.map(placeTeam) };
});
