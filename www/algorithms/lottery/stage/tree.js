// Works out what the block tree shows at a tick, independently of pixel sizes: the row (lane) of
// each block, the blocks that the miners extend, the merchant's payment, and which blocks are
// visible.

import { bisectRight, extent, greatest, group, sort } from 'd3-array';
import { eventsByKind } from '../../../trace/events-by-kind.js';
import { chainOf, GENESIS_POSITION } from '../chain.js';
import { ledgerOf } from '../ledger.js';
import { memoizeLast, memoizeWeak } from '../../../trace/memoize.js';
import { minersOf } from '../miners.js';
import { VERSION } from '../../gossip/payments.js';
import { selectedPayment } from '../../gossip/queries.js';
import { baseSpeed } from '../../../trace/playback-speed.js';
import { isByzantine } from '../../../views/stage/scene.js';

/** @import { Chain } from '../chain.js' */
/** @import { Entry } from '../ledger.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */

/**
 * The merchant's payment that the tree highlights. `block` contains its version A, and `end` is the
 * tip of the branch that confirms it.
 * @typedef {{entry: Entry, block: number | null, end: number}} Purchase
 */
/** @typedef {ReturnType<typeof buildTree>} Tree */

/**
 * During playback, a state of the block tree that would be visible for less than this many real
 * milliseconds is skipped, to avoid flicker.
 */
const FLICKER_MS = 50;
/**
 * When the block tree is too long to show in full, it keeps showing the discarded tip of the latest
 * reorganisation that dropped at least this many blocks.
 */
const DEEP_REORGANISATION_MIN = 4;

/**
 * Assigns each block to a horizontal lane. Public lanes are numbered 0, 1, 2, and secret lanes -1,
 * -2. A block stays in its parent's lane if that is free, and never changes lanes when later blocks
 * are mined.
 */
export const assignLanes = memoizeLast((/** @type {Run} */ run) => {
  const { blocks } = chainOf(run);
  /** @type {number[]} */
  const lanes = [];
  const byHeight = group(blocks, ({ height }) => height);
  for (const { position, parent, height, secretUntil } of blocks) {
    const usedLanes = (byHeight.get(height) ?? []).map((other) => lanes[other.position]);
    lanes[position] = freeLane(lanes[parent] ?? 0, secretUntil !== null, usedLanes);
  }
  const [lowest = 0, highest = 0] = extent([0, ...lanes]);
  return {
    publicLanes: highest + 1,
    secret: Math.abs(lowest),
    byHeight,
    of: (/** @type {number} */ position) => lanes[position] ?? 0,
  };
});

/**
 * @param {number} preferredLane
 * @param {boolean} secret
 * @param {number[]} usedLanes
 */
function freeLane(preferredLane, secret, usedLanes) {
  if (preferredLane < 0 === secret && !usedLanes.includes(preferredLane)) return preferredLane;
  let lane = secret ? -1 : 0;
  while (usedLanes.includes(lane)) lane += secret ? -1 : 1;
  return lane;
}

/** The ticks at which a block is mined or a chain changes. */
const treeChangeTicks = memoizeWeak((/** @type {Run} */ { trace }) =>
  Array.from(
    eventsByKind(trace).events('mine', 'head', 'reorganise'),
    (event) => trace.events.time[event],
  ),
);

/**
 * The tick at which to draw the tree. During playback it lags slightly, so that changes in quick
 * succession appear together.
 * @param {Scene} scene
 * @returns {number}
 */
export function debouncedTreeTick({ run, now, isPaused, storyTick }) {
  if (isPaused) return now;
  const ticks = treeChangeTicks(run);
  const flickerTicks = FLICKER_MS * baseSpeed(run.trace);
  let shown = now;
  for (
    let i = bisectRight(ticks, now) - 1;
    ticks[i + 1] - ticks[i] < flickerTicks && ticks[i] > 0;
    i--
  ) {
    if (now - ticks[i] > 3 * flickerTicks) return now;
    shown = ticks[i] - 1;
  }
  return Math.max(shown, storyTick);
}

/**
 * The state of the block tree at the scene's playhead.
 * @param {Scene} scene
 */
export function buildTree(scene) {
  const chain = chainOf(scene);
  const lanes = assignLanes(scene.run);
  const mined = chain.blocks.slice(0, chain.countMinedUntil(scene.now));
  const { ids, tip, isMining, isSecret, publicTip } = minersOf(scene.run);
  const tipsOf = (/** @type {number[]} */ nodes) =>
    nodes.filter((node) => isMining(scene.now, node)).map((node) => tip(scene.now, node));
  /** The blocks that miners extend, the highest first. */
  const minedTips = sort(
    new Set(tipsOf(ids)),
    (a, b) => chain.heightOf(b) - chain.heightOf(a) || a - b,
  );
  const publicHead = publicTip(scene.now);
  const tips = [...minedTips, publicHead];
  /** In a tie, each chain that an honest miner extends is a longest one. */
  const longestTips = new Set(
    [publicHead, ...tipsOf(ids.filter((node) => !isByzantine(scene, node)))].filter(
      (one) => chain.heightOf(one) === chain.heightOf(publicHead) && !isSecret(scene.now, one),
    ),
  );
  const purchase = choosePurchase(scene);
  const highest = greatest(mined, (block) => block.height)?.position ?? GENESIS_POSITION;
  return {
    chain,
    lanes,
    mined,
    minedTips,
    purchase,
    publicHead,
    /**
     * Whether miners are on different branches. A miner that only lacks the newest blocks is on the
     * same branch, so this stays false while a block travels. A secret chain is a branch of its own.
     */
    isForked: minedTips.some(
      (tip) => isSecret(scene.now, tip) || !chain.isAncestorOrSelf(tip, tips[0]),
    ),
    topHeight: chain.heightOf(highest),
    /** The miner that was chosen or drawn as the latest winner, if any. */
    winner: mined.findLast(
      (block) => block.winEvent !== null || (block.tick > 0 && !block.isHeadStart),
    )?.miner,
    /** The blocks that must stay visible, the most important first. */
    pinned: [
      tips[0],
      purchase?.block ?? publicHead,
      ...tips,
      ...pinnedBlocks(scene, purchase),
      highest,
    ],
    isSecret: (/** @type {number} */ position) => isSecret(scene.now, position),
    isInLongest: (/** @type {number} */ position) =>
      scene.hasAnswers && [...longestTips].some((tip) => chain.isAncestorOrSelf(position, tip)),
    isStale: (/** @type {number} */ position) =>
      scene.hasAnswers &&
      chain.heightOf(position) <= chain.heightOf(publicHead) &&
      !tips.some((tip) => chain.isAncestorOrSelf(position, tip)),
  };
}

/**
 * Chooses the payment to the merchant that the block tree highlights: the one that the user chose,
 * or else one that was reversed after the goods were shipped, or else the first for which the
 * merchant still waits, or else the last.
 * @param {Scene} scene
 * @returns {Purchase | null}
 */
function choosePurchase(scene) {
  const { now } = scene;
  const ledger = ledgerOf(scene);
  const followed = selectedPayment(scene);
  const chain = chainOf(scene);
  const entries = ledger?.entries(now) ?? [];
  const entry =
    entries.find(({ payment }) => payment.id === followed?.id) ??
    entries.find(({ isReversed }) => isReversed) ??
    entries.find(({ shipment, isDiverted }) => !shipment && !isDiverted) ??
    entries.at(-1);
  if (!entry) return null;
  const end = entry.head;
  const placement = chain.depthIn(entry.payment.id, end);
  return { entry, block: placement?.value === VERSION.a ? placement.block : null, end };
}

/**
 * More blocks to keep visible: that with the rival version of the merchant's payment, the tips of
 * the payment's branch and of the branch that replaced it, and the tip of the last long orphaned
 * branch.
 * @param {Scene} scene
 * @param {Purchase | null} purchase
 */
function pinnedBlocks(scene, purchase) {
  const { reorganisations, placements } = chainOf(scene);
  const deepReorganisation = reorganisations.findLast(
    ({ tick, depth }) => tick <= scene.now && depth >= DEEP_REORGANISATION_MIN,
  );
  const rival =
    purchase && placements(purchase.entry.payment.id).find(({ value }) => value === VERSION.b);
  const winner = reorganisations.find(({ old }) => old === purchase?.end);
  const blocks = [rival?.block, purchase?.end, winner?.head, deepReorganisation?.old];
  return blocks.flatMap((one) => one ?? []);
}

/**
 * Assigns columns to the visible block heights. A gap for hidden heights takes half a column.
 * @param {Iterable<number>} heights
 * @returns {Map<number, number>} the column of each height, in ascending order
 */
function assignColumns(heights) {
  const sorted = sort(new Set(heights));
  let column = -1;
  return new Map(
    sorted.map((height, i) => {
      column += height === (sorted[i - 1] ?? -1) + 1 ? 1 : 1.5;
      return [height, column];
    }),
  );
}

/**
 * Chooses which blocks to show in a tree with `capacity` columns. The `pinned` blocks have
 * priority, followed by the most recent ones. Whenever a block is shown, so is the block at which
 * its branch forks off.
 * @param {Tree} tree
 * @param {number} capacity
 * @returns {{ shown: number[], columns: Map<number, number> }} `shown` lists the chosen blocks in
 *   the order in which they were mined
 */
export function selectVisibleBlocks({ chain, lanes, mined, pinned }, capacity) {
  /** @type {Set<number>} */
  const shown = new Set();
  /** @type {Set<number>} */
  const heights = new Set();
  const leadsToShown = (/** @type {number} */ position) =>
    [...shown].some((other) => chain.isAncestorOrSelf(position, other));
  /** @param {number} position */
  function add(position) {
    if (position >= mined.length || shown.has(position)) return;
    let fork = position;
    while (shown.size > 0 && !leadsToShown(fork)) fork = mined[fork].parent;
    const added = [position, fork];
    const columns = assignColumns([...heights, ...added.map(chain.heightOf)]);
    if (Math.max(...columns.values()) + 1 > capacity) return;
    for (const one of added) {
      shown.add(one);
      heights.add(chain.heightOf(one));
    }
  }
  /** @param {number} height */
  const addAll = (height) =>
    height === 0
      ? add(GENESIS_POSITION)
      : lanes.byHeight.get(height)?.forEach((one) => add(one.position));
  pinned.forEach(add);
  // Where only one block height is hidden between two visible ones, show that height first, if
  // there is room.
  for (const height of [-1, ...heights]) if (heights.has(height + 2)) addAll(height + 1);
  const top = Math.max(...heights);
  for (let height = top; height > top - capacity; height--) addAll(height);
  heights.forEach(addAll);
  return { shown: sort(shown), columns: assignColumns(heights) };
}
