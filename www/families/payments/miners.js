// The miners of a lottery: their shares of the hash power, which of their blocks are still secret,
// and on which block each of them mines.

import { groupBy } from '../../trace/binary-search.js';
import { kindOf } from '../../trace/fields.js';
import { GENESIS } from './chain.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { readersOf } from './readers.js';
import { listOf } from '../../trace/scenario.js';

/** @import { Chain } from './chain.js' */
/** @import { Run } from '../../trace/run.js' */

/**
 * @typedef {object} Miners
 * @property {number[]} shares of the hash power, by node; their sum is 1
 * @property {(tick: number, node: number) => boolean} hides whether its strategy keeps blocks
 *   secret
 * @property {(tick: number, position: number) => boolean} isSecret such a miner has not sent the
 *   block
 * @property {(position: number) => number} publishedAt the tick at which a block is first sent;
 *   infinite if it never is
 * @property {(tick: number, node: number) => number} tip the block that it extends
 */

const SECRETIVE = ['private', 'selfish', 'withhold', 'silent'];

/** @type {(run: Run) => Miners} of a run with blocks */
export const minersOf = memoizeWeak(({ trace, index }) => {
  const { settings, n, clients, faulty } = trace.header;
  const chain = /** @type {Chain} */ (readersOf({ trace }).chain);
  const { strategy } = settings;
  const given = listOf(settings.power).map(Number);
  const count = trace.header.byzantine.length;
  /**
   * A single number is the share that the faulty nodes have together.
   * @param {number} id
   */
  function weightOf(id) {
    if (given.length !== 1 || count === 0) return given.length > 1 ? given[id] : 1;
    const isFaulty = trace.header.byzantine.includes(id);
    return isFaulty ? given[0] / count : (1 - given[0]) / (n - clients - count);
  }
  const power = Array.from({ length: n - clients }, (_, id) =>
    settings.leader === 'honest' && faulty.includes(id) ? 0 : weightOf(id),
  );
  const total = power.reduce((sum, one) => sum + one, 0) || 1;
  const sent = firstSent(trace);
  const own = groupBy(chain.blocks, ({ miner }) => miner);
  /** @type {Miners['hides']} */
  const hides = (tick, node) => SECRETIVE.includes(strategy) && index.faults.faulty(tick, node);
  /** @type {Miners['publishedAt']} */
  const publishedAt = (position) => sent.get(chain.blocks[position].id) ?? Infinity;
  /** @type {Miners['isSecret']} */
  const isSecret = (tick, position) => {
    const block = chain.blocks[position];
    return block && hides(block.tick, block.miner) && tick < publishedAt(position);
  };
  /**
   * A private chain is not the chain of its miner until it is published.
   * @type {Miners['tip']}
   */
  function tip(now, node) {
    const head = chain.head(now, node);
    if (strategy !== 'private' || !hides(now, node)) return head;
    const last = own.get(node)?.findLast(({ tick }) => tick <= now);
    if (last ? !isSecret(now, last.position) : !hides(0, node)) return head;
    return last?.position ?? GENESIS;
  }
  return { shares: power.map((one) => one / total), hides, publishedAt, isSecret, tip };
});

/**
 * @param {Run['trace']} trace
 * @returns {Map<number, number>} the tick, by the id of a block
 */
function firstSent(trace) {
  const { length, about, queued, outcome } = trace.messages;
  const withheld = trace.header.outcomes.indexOf('withheld');
  const sent = new Map();
  for (let id = length - 1; id >= 0; id--) {
    if (outcome[id] !== withheld && kindOf(trace, id) === 'block') sent.set(about[id], queued[id]);
  }
  return sent;
}
