// What the block tree shows at a moment, without any sizes: the lane of each block, the miners by
// the block that they extend, the payment that the merchant waits for, and the heights that matter.

import { groupBy, upperBound } from '../../../trace/binary-search.js';
import { GENESIS } from '../chain.js';
import { memoizeLast, memoizeWeak } from '../../../trace/memoize.js';
import { minersOf } from '../miners.js';
import { followedIn, readersOf } from '../readers.js';
import { playbackSpeedAt } from '../../../trace/playback-speed.js';
import { faultOf, isCrashed, sum } from '../../../views/stage/scene.js';

/** @import { Chain } from '../chain.js' */
/** @import { Entry } from '../ledger.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */

/**
 * Miners that extend the same block.
 * @typedef {{tip: number, share: number, hides: boolean, isPublic: boolean}} Team `hides` if one of
 *   them keeps its blocks secret, and `isPublic` if one does not
 */
/**
 * The payment that is shown, the block that has it, and the end of the branch that confirms it.
 * @typedef {{entry: Entry, value: number | null, block: number | null, end: number}} Purchase
 */
/** @typedef {ReturnType<typeof treeOf>} Tree */

/** While the run plays, a state that lasts fewer milliseconds is skipped: it would only flicker. */
const FLICKER_MS = 50;
/** A reorganisation of so many blocks stays in the picture. */
const DEEP = 4;

/** @param {Scene} scene */
export const chainIn = (scene) => /** @type {Chain} */ (readersOf(scene).chain);

/**
 * Public lanes count from 0 upwards, those of secret blocks from -1 downwards. A block continues
 * the lane of its parent if it can. Its lane does not depend on later blocks.
 */
export const lanesOf = memoizeLast((/** @type {Run} */ run) => {
  const { blocks } = /** @type {Chain} */ (readersOf(run).chain);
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
  const chain = chainIn(scene);
  const lanes = lanesOf(scene.run);
  const mined = chain.blocks.slice(0, chain.countMinedUntil(scene.now));
  const top = mined.reduce((most, { height }) => Math.max(most, height), 0);
  const teams = teamsOf(scene);
  const honest = teams.find(({ isPublic }) => isPublic)?.tip ?? chain.best(scene.now);
  const { isSecret } = minersOf(scene.run);
  const purchase = purchaseOf(scene);
  return {
    lanes,
    mined,
    teams,
    purchase,
    /** The last block of the longest public chain that somebody extends. */
    best: honest,
    /** The heights that must stay visible, the most important first. */
    heights: [top, ...pinnedHeights(scene, teams, purchase, lanes.secret === 0)],
    isSecret: (/** @type {number} */ position) => isSecret(scene.now, position),
    isStale: (/** @type {number} */ position) =>
      chain.heightOf(position) <= chain.heightOf(honest) &&
      !chain.isAncestorOrSelf(position, honest) &&
      !teams.some(({ tip }) => chain.isAncestorOrSelf(position, tip)),
    isAttacker: (/** @type {number} */ node) => faultOf(scene, node) === 'byzantine',
  };
}

/**
 * @param {Scene} scene
 * @returns {Team[]} the highest first
 */
function teamsOf(scene) {
  const { now } = scene;
  const chain = chainIn(scene);
  const miners = minersOf(scene.run);
  const active = miners.ids.filter((node) => !isCrashed(scene, node) && !miners.isRelay(now, node));
  const total = sum(active.map((node) => miners.share(now, node))) || 1;
  const hides = (/** @type {number} */ node) => miners.hides(now, node);
  return Array.from(
    groupBy(active, (node) => miners.tip(now, node)),
    ([tip, nodes]) => ({
      tip,
      share: sum(nodes.map((node) => miners.share(now, node))) / total,
      hides: nodes.some(hides),
      isPublic: !nodes.every(hides),
    }),
  ).sort((a, b) => chain.heightOf(b.tip) - chain.heightOf(a.tip) || a.tip - b.tip);
}

/**
 * The followed payment; else one that is lost, the next to be shipped, or the last.
 * @param {Scene} scene
 * @returns {Purchase | null}
 */
function purchaseOf(scene) {
  const { now } = scene;
  const { ledger } = readersOf(scene);
  const followed = followedIn(scene);
  const chain = chainIn(scene);
  const entries = ledger?.entries(now) ?? [];
  const entry =
    entries.find(({ payment }) => payment.id === followed?.id) ??
    entries.find(({ unpaid }) => unpaid) ??
    entries.find(({ shipped }) => !shipped) ??
    entries.at(-1);
  if (!entry) return null;
  const end = entry.head;
  const found = chain.depthIn(entry.payment.id, end);
  const value = entry.shipped?.value ?? found?.value ?? entry.seen?.value ?? null;
  return { entry, value, block: found?.block ?? null, end };
}

/**
 * @param {Scene} scene
 * @param {Team[]} teams
 * @param {Purchase | null} purchase
 * @param {boolean} hasNoSecrets no block of the run is secret
 */
function pinnedHeights(scene, teams, purchase, hasNoSecrets) {
  const { blocks, heightOf, isAncestorOrSelf, reorganisations, placements, countMinedUntil } =
    chainIn(scene);
  const heights = teams.map(({ tip }) => heightOf(tip));
  let fork = teams[0]?.tip ?? GENESIS;
  while (!teams.every(({ tip }) => isAncestorOrSelf(fork, tip))) fork = blocks[fork].parent;
  if (purchase && purchase.block !== null) {
    const first = heightOf(purchase.block);
    const rivals = placements(purchase.entry.payment.id).filter(
      ({ block, value }) => value !== purchase.value && block < countMinedUntil(scene.now),
    );
    const shipped = first + (readersOf(scene).ledger?.confirmations ?? 1) - 1;
    heights.push(first, ...rivals.slice(0, 1).map(({ block }) => heightOf(block)));
    if (purchase.entry.unpaid) heights.push(heightOf(purchase.end), heightOf(purchase.end) + 1);
    heights.push(Math.min(shipped, heightOf(purchase.end)), hasNoSecrets ? first : first - 1);
  }
  heights.push(heightOf(fork) + 1, heightOf(fork));
  const deep =
    hasNoSecrets &&
    reorganisations.findLast(({ tick, depth }) => tick <= scene.now && depth >= DEEP);
  if (!deep) return heights;
  const last = heightOf(deep.old);
  return [...heights, last - deep.depth + 1, last - deep.depth, last, last + 1];
}

/**
 * Chooses the heights that fit into some columns: the important ones, then the latest. Where
 * heights are left out, a gap takes half a column. If there is space, no gap hides a single height.
 * @param {number[]} important the top height, then other heights by descending priority
 * @param {number} capacity
 * @returns {Map<number, number>} the column of each height, in ascending order
 */
export function columnsOf(important, capacity) {
  const [top] = important;
  const latest = Array.from({ length: Math.min(top, Math.ceil(capacity)) }, (_, i) => top - 1 - i);
  /** @param {number[]} heights */
  const place = (heights) => {
    const sorted = [...new Set(heights)].sort((a, b) => a - b);
    let column = -1;
    return sorted.map((height, i) => {
      column += height === (sorted[i - 1] ?? -1) + 1 ? 1 : 1.5;
      return /** @type {[number, number]} */ ([height, column]);
    });
  };
  if (top + 1 <= capacity) return new Map(place([top, ...latest]));
  const chosen = [top];
  const add = (/** @type {number[]} */ ...more) => {
    if ((place([...chosen, ...more]).at(-1)?.[1] ?? 0) + 1 <= capacity) chosen.push(...more);
  };
  for (const height of important) add(Math.min(height, top));
  for (const height of chosen.filter((one) => chosen.includes(one + 2))) add(height + 1);
  for (const height of latest) add(height, chosen.includes(height - 2) ? height - 1 : height);
  return new Map(place(chosen));
}
