// Looks up what the trace records about the miners of a lottery: their shares of the hash power,
// the block that each mines on, and which blocks are secret or belong to the attacker.

import { range } from 'd3-array';
import { lastUpTo, rowsByNode } from '../../trace/binary-search.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { chainOf, GENESIS } from './chain.js';

/** @import { Block } from './chain.js' */
/** @import { Run } from '../../trace/run.js' */

/**
 * @typedef {object} Miners
 * @property {number[]} ids
 * @property {(tick: number, node: number) => number} share a miner's share of the hash power, from
 *   0 to 1
 * @property {(tick: number, node: number) => number} tip the block that a miner is extending
 * @property {(tick: number, node: number) => boolean} isMining whether a miner has hash power and
 *   has not crashed
 * @property {(tick: number, node: number) => boolean} isRelay whether another member of the miner's
 *   pool mines on its behalf
 * @property {Map<number, number>} secrets for the position of each secretly mined block, the tick
 *   of its publication, or Infinity if it stays secret
 * @property {(tick: number, position: number) => boolean} isSecret
 * @property {Map<number, number>} chosen for the id of each block whose winner the schedule chose,
 *   the event `win`
 * @property {(block: Block) => boolean} isOfAttacker whether the block's miner was an attacker when
 *   mining it
 * @property {(block: Block) => boolean} isHeadStart whether this is the free block that a
 *   double-spending attacker gets when it starts
 * @property {(tick: number, secretAt?: number) => number} publicTip the tip of the longest
 *   public chain; on a tie, the newest on which somebody builds
 */

const MILLION = 1e6;

/** @type {(run: Run) => Miners} builds the queries about a run's miners; cached per run */
export const minersOf = memoizeWeak(({ trace, index: { faults } }) => {
  const { n, clients, settings } = trace.header;
  const { powers, tips, secrets: table } = trace;
  const chain = chainOf({ trace });
  const { positionOf, tipRow } = chain;
  const powerRows = rowsByNode(powers, n);
  /** @type {Miners['secrets']} */
  const secrets = new Map();
  table.block.forEach((id, row) => {
    const published = trace.messages.queued[table.message[row]] ?? Infinity;
    // A miner that crashes while it sends does not get to record the block of its head start.
    const position = positionOf(id);
    if (position !== null) secrets.set(position, published);
  });
  // An attacker that becomes honest mines on its secret chain, and its new blocks are part of it.
  for (const { position, parent, tick } of chain.blocks) {
    const published = secrets.get(parent) ?? -Infinity;
    if (tick <= published && !secrets.has(position)) secrets.set(position, published);
  }
  /** @type {(tick: number, node: number) => number} -1 for a miner that has had no power so far */
  const powerRow = (tick, node) => lastUpTo(powerRows, node, powers.tick, tick) ?? -1;
  /** @type {Miners['share']} */
  const share = (tick, node) => (powers.millionths[powerRow(tick, node)] ?? 0) / MILLION;
  /** @type {Miners['isSecret']} */
  const isSecret = (tick, position) => tick < (secrets.get(position) ?? -Infinity);
  // The block of a chosen winner is mined in the next event.
  const wins = faults.all.filter(({ kind }) => kind === 'win');
  const chosen = new Map(wins.map(({ event }) => [trace.events.about[event + 1], event]));
  const turns = faults.all.filter(({ kind }) => kind === 'corrupt' || kind === 'restore');
  /** @type {Miners['isOfAttacker']} */
  function isOfAttacker({ id, tick, miner }) {
    // Within a tick, a random win comes before the entries of the schedule (except at tick 0).
    const win = chosen.get(id);
    if (win === undefined) return faults.faulty(Math.max(0, tick - 1), miner);
    const turn = turns.findLast(({ node, event }) => node === miner && event < win);
    return turn ? turn.kind === 'corrupt' : faults.faulty(-1, miner);
  }
  const candidates = chain.blocks.toSorted((one, other) => one.height - other.height);
  const ids = range(n - clients);
  /** @type {Miners['tip']} */
  const tip = (tick, node) => positionOf(tips.mines_on[tipRow(tick, node)]) ?? GENESIS;
  /** @type {Miners['isMining']} */
  const isMining = (tick, node) => share(tick, node) > 0 && !faults.crashed(tick, node);
  /** @type {Miners['publicTip']} */
  function publicTip(tick, secretAt = tick) {
    const isPublic = (/** @type {Block} */ block) =>
      block.tick <= tick && !isSecret(secretAt, block.position);
    const newest = candidates.findLast(isPublic);
    if (!newest) return GENESIS;
    const tied = candidates.filter((block) => block.height === newest.height && isPublic(block));
    const isFollowed = (/** @type {Block} */ { position }) =>
      ids.some((id) => isMining(tick, id) && chain.isAncestorOrSelf(position, tip(tick, id)));
    return ((tied.length > 1 && tied.findLast(isFollowed)) || newest).position;
  }
  return {
    ids,
    share,
    tip,
    isMining,
    isRelay: (tick, node) => powers.relay[powerRow(tick, node)] === 1,
    secrets,
    isSecret,
    chosen,
    isOfAttacker,
    isHeadStart: ({ id, tick, miner }) =>
      !chosen.has(id) &&
      settings.strategy === 'private' &&
      (tick === 0 || faults.crashed(tick - 1, miner)),
    publicTip,
  };
});
