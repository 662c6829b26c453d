// What the block tree shows at a moment, without any sizes: the lane of each block, the miners by
// the block that they extend, the payment that the merchant waits for, and the blocks that fit.

import { groupBy, upperBound } from '../../../trace/binary-search.js';
import { chainOf, GENESIS } from '../chain.js';
import { ledgerOf } from '../ledger.js';
import { memoizeLast, memoizeWeak } from '../../../trace/memoize.js';
import { minersOf } from '../miners.js';
import { VERSION } from '../../gossip/payments.js';
import { chosenIn } from '../../gossip/queries.js';
import { playbackSpeedAt } from '../../../trace/playback-speed.js';
import { faultOf, sum } from '../../../views/stage/scene.js';

/** @import { Chain } from '../chain.js' */
/** @import { Entry } from '../ledger.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */

/** @typedef {{tip: number, share: number}} Team the miners that extend the same block */
/**
 * The payment that is shown, the block that has it, and the end of the branch that confirms it.
 * @typedef {{entry: Entry, value: number, block: number | null, end: number}} Purchase
 */
/** @typedef {ReturnType<typeof treeOf>} Tree */

/** While the run plays, a state that lasts fewer milliseconds is skipped: it would only flicker. */
const FLICKER_MS = 50;
/** A reorganisation of so many blocks stays in the picture. */
const DEEP = 4;

/**
 * Public lanes count from 0 upwards, those of secret blocks from -1 downwards. A block continues
 * the lane of its parent if it can. Its lane does not depend on later blocks.
 */
export const lanesOf = memoizeLast((/** @type {Run} */ run) => {
  const { blocks } = chainOf(run);
  const { secrets } = minersOf(run);
  /** @type {number[]} */
  const lanes = [];
  const byHeight = groupBy(blocks, ({ height }) => height);
  const count = { publicLanes: 1, secret: 0 };
  for (const { position, parent, height } of blocks) {
    const secret = secrets.has(position);
    const taken = (byHeight.get(height) ?? []).map((other) => lanes[other.position]);
    const lane = freeLane(lanes[parent] ?? 0, secret, (one) => !taken.includes(one));
    lanes[position] = lane;
    count.publicLanes = Math.max(count.publicLanes, lane + 1);
    count.secret = Math.max(count.secret, -lane);
  }
  return { ...count, byHeight, of: (/** @type {number} */ position) => lanes[position] ?? 0 };
});

/**
 * @param {number} wanted
 * @param {boolean} secret
 * @param {(lane: number) => boolean} isFree
 */
function freeLane(wanted, secret, isFree) {
  if (wanted < 0 === secret && isFree(wanted)) return wanted;
  let lane = secret ? -1 : 0;
  while (!isFree(lane)) lane += secret ? -1 : 1;
  return lane;
}

/** The ticks at which a block is mined or a chain changes. */
const changesOf = memoizeWeak((/** @type {Run} */ { trace: { header, events } }) => {
  const kinds = ['mine', 'head', 'reorganise'].map((kind) => header.kinds.indexOf(kind));
  return events.time.filter((_, event) => kinds.includes(events.kind[event]));
});

/**
 * While the run plays, changes that follow each other quickly appear together.
 * @param {Scene} scene
 * @returns {number} the tick to show
 */
export function steadyTick({ run, now, paused, remarkedAt }) {
  if (paused) return now;
  const ticks = changesOf(run);
  const brief = FLICKER_MS * playbackSpeedAt(run.trace, now);
  let shown = now;
  for (let i = upperBound(ticks, now) - 1; ticks[i + 1] - ticks[i] < brief && ticks[i] > 0; i--) {
    if (now - ticks[i] > 3 * brief) return now;
    shown = ticks[i] - 1;
  }
  return Math.max(shown, remarkedAt);
}

/** @param {Scene} scene */
export function treeOf(scene) {
  const chain = chainOf(scene);
  const lanes = lanesOf(scene.run);
  const mined = chain.blocks.slice(0, chain.countMinedUntil(scene.now));
  const teams = teamsOf(scene);
  const { isSecret, publicTip } = minersOf(scene.run);
  const best = publicTip(scene.now);
  const tips = [...teams.map(({ tip }) => tip), best];
  const purchase = purchaseOf(scene);
  const highest = mined.reduce(
    (top, { position, height }) => (height > chain.heightOf(top) ? position : top),
    GENESIS,
  );
  return {
    chain,
    lanes,
    mined,
    teams,
    purchase,
    best,
    /** The blocks that must stay visible, the most important first. */
    pinned: [...tips, ...pinnedBlocks(scene, purchase), highest],
    isSecret: (/** @type {number} */ position) => isSecret(scene.now, position),
    isStale: (/** @type {number} */ position) =>
      scene.hasAnswers &&
      chain.heightOf(position) <= chain.heightOf(best) &&
      !tips.some((tip) => chain.isAncestorOrSelf(position, tip)),
    isAttacker: (/** @type {number} */ node) => faultOf(scene, node) === 'byzantine',
  };
}

/**
 * @param {Scene} scene
 * @returns {Team[]} the highest first
 */
function teamsOf(scene) {
  const { now } = scene;
  const chain = chainOf(scene);
  const miners = minersOf(scene.run);
  const active = miners.ids.filter((node) => miners.isMining(now, node));
  const powerOf = (/** @type {number[]} */ nodes) =>
    sum(nodes.map((node) => miners.share(now, node)));
  const total = powerOf(active);
  return Array.from(
    groupBy(active, (node) => miners.tip(now, node)),
    ([tip, nodes]) => ({ tip, share: powerOf(nodes) / total }),
  ).sort((a, b) => chain.heightOf(b.tip) - chain.heightOf(a.tip) || a.tip - b.tip);
}

/**
 * The followed payment; else one that is lost, the next to be shipped, or the last.
 * @param {Scene} scene
 * @returns {Purchase | null}
 */
function purchaseOf(scene) {
  const { now } = scene;
  const ledger = ledgerOf(scene);
  const followed = chosenIn(scene);
  const chain = chainOf(scene);
  const entries = ledger?.entries(now) ?? [];
  const entry =
    entries.find(({ payment }) => payment.id === followed?.id) ??
    entries.find(({ unpaid }) => unpaid) ??
    entries.find(({ shipped }) => !shipped) ??
    entries.at(-1);
  if (!entry) return null;
  const end = entry.head;
  const found = chain.depthIn(entry.payment.id, end);
  const value = entry.shipped?.value ?? found?.value ?? entry.seen?.value ?? VERSION.a;
  return { entry, value, block: found?.block ?? null, end };
}

/**
 * The blocks with both versions of the merchant's payment, the end of its branch and of the branch
 * that has replaced it, and the end of the last long branch that was given up.
 * @param {Scene} scene
 * @param {Purchase | null} purchase
 */
function pinnedBlocks(scene, purchase) {
  const { reorganisations, placements } = chainOf(scene);
  const deep = reorganisations.findLast(({ tick, depth }) => tick <= scene.now && depth >= DEEP);
  const rival =
    purchase && placements(purchase.entry.payment.id).find(({ value }) => value !== purchase.value);
  const winner = reorganisations.find(({ old }) => old === purchase?.end);
  const blocks = [purchase?.block, rival?.block, purchase?.end, winner?.head, deep?.old];
  return blocks.flatMap((one) => one ?? []);
}

/**
 * Where heights are left out, a gap takes half a column.
 * @param {number[]} heights
 * @returns {Map<number, number>} the column of each height, in ascending order
 */
function columnsOf(heights) {
  const sorted = [...new Set(heights)].sort((a, b) => a - b);
  let column = -1;
  return new Map(
    sorted.map((height, i) => {
      column += height === (sorted[i - 1] ?? -1) + 1 ? 1 : 1.5;
      return [height, column];
    }),
  );
}

/**
 * Chooses the blocks that fit into some columns: the pinned ones, then the latest. A block is shown
 * only together with the block at which its branch leaves the others.
 * @param {Tree} tree
 * @param {number} capacity
 * @returns {{ shown: number[], columns: Map<number, number> }} the blocks in the order of mining
 */
export function fold({ chain, lanes, mined, pinned }, capacity) {
  /** @type {Set<number>} */
  const shown = new Set();
  /** @type {Set<number>} */
  const heights = new Set();
  /** The shown blocks and their ancestors. */
  const reached = new Set([GENESIS]);
  /** @param {number} position */
  function add(position) {
    if (position >= mined.length) return;
    const branch = [];
    let fork = position;
    for (; !reached.has(fork); fork = mined[fork].parent) branch.push(fork);
    const added = shown.size > 0 ? [position, fork] : [position];
    const columns = columnsOf([...heights, ...added.map(chain.heightOf)]);
    if (Math.max(...columns.values()) + 1 > capacity) return;
    for (const one of branch) reached.add(one);
    for (const one of added) {
      shown.add(one);
      heights.add(chain.heightOf(one));
    }
  }
  /** @param {number} height */
  const addAll = (height) =>
    height === 0 ? add(GENESIS) : lanes.byHeight.get(height)?.forEach((one) => add(one.position));
  pinned.forEach(add);
  // If there is room, no gap hides a single height.
  for (const height of [-1, ...heights]) if (heights.has(height + 2)) addAll(height + 1);
  const top = Math.max(...heights);
  for (let height = top; height > top - capacity; height--) addAll(height);
  heights.forEach(addAll);
  return { shown: [...shown].sort((a, b) => a - b), columns: columnsOf([...heights]) };
}
