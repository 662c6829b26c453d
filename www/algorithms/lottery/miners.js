// Looks up what the core states about the miners of a lottery: their shares of the hash power, on
// which block each of them mines, and which blocks are still secret or are the attacker's.

import { lastUpTo, rowsByNode } from '../../trace/binary-search.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { chainOf, GENESIS } from './chain.js';
import { tablesOf } from '../gossip/tables.js';

/** @import { Block } from './chain.js' */
/** @import { Run } from '../../trace/run.js' */

/**
 * A block that was mined in secret. `published` is a tick, and infinite if it stays secret.
 * @typedef {{ published: number, isInvalid: boolean }} Secret
 */
/**
 * @typedef {object} Miners
 * @property {number[]} ids
 * @property {(tick: number, node: number) => number} share of the hash power, from 0 to 1
 * @property {(tick: number, node: number) => number} tip the block that it extends
 * @property {(tick: number, node: number) => boolean} isMining it has power and has not crashed
 * @property {(tick: number, node: number) => boolean} isRelay another member of its pool mines for it
 * @property {Map<number, Secret>} secrets by position
 * @property {(tick: number, position: number) => boolean} isSecret
 * @property {(block: Block) => boolean} isOfAttacker its miner was an attacker when it mined it
 * @property {(block: Block) => boolean} isHeadStart an attacker that spends twice gets this block
 *   without a draw when it starts, which a crash may delay
 * @property {(tick: number, secretAt?: number) => number} publicTip the last block of the longest
 *   valid chain that is not secret; of equally long chains the newest
 */

const MILLION = 1e6;

/** @type {(run: Run) => Miners} of a run with blocks */
export const minersOf = memoizeWeak(({ trace, index: { faults } }) => {
  const { n, clients, settings } = trace.header;
  const { powers, tips, secrets: table } = tablesOf(trace);
  const chain = chainOf({ trace });
  const { positionOf, tipRow } = chain;
  const powerRows = rowsByNode(powers, n);
  /** @type {Miners['secrets']} */
  const secrets = new Map();
  table.block.forEach((id, row) => {
    const published = trace.messages.queued[table.message[row]] ?? Infinity;
    secrets.set(Number(positionOf(id)), { published, isInvalid: table.invalid[row] === 1 });
  });
  /** @type {Miners['share']} */
  function share(tick, node) {
    const row = lastUpTo(powerRows, node, powers.tick, tick);
    return row === undefined ? 0 : powers.millionths[row] / MILLION;
  }
  /** @type {Miners['isSecret']} */
  const isSecret = (tick, position) => tick < (secrets.get(position)?.published ?? -Infinity);
  const candidates = chain.blocks
    .filter(({ position }) => !secrets.get(position)?.isInvalid)
    .sort((one, other) => one.height - other.height);
  return {
    ids: [...Array(n - clients).keys()],
    share,
    tip: (tick, node) => positionOf(tips.mines_on[tipRow(tick, node)]) ?? GENESIS,
    isMining: (tick, node) => share(tick, node) > 0 && !faults.crashed(tick, node),
    isRelay: (tick, node) => tips.relay[tipRow(tick, node)] === 1 && share(tick, node) === 0,
    secrets,
    isSecret,
    // Within a tick, miners win before the schedule acts. Only the start is different.
    isOfAttacker: ({ tick, miner }) => faults.faulty(Math.max(0, tick - 1), miner),
    isHeadStart: ({ tick, miner }) =>
      settings.strategy === 'private' && (tick === 0 || faults.crashed(tick - 1, miner)),
    publicTip: (tick, secretAt = tick) =>
      candidates.findLast((block) => block.tick <= tick && !isSecret(secretAt, block.position))
        ?.position ?? GENESIS,
  };
});
