// Looks up what the core states about the miners of a lottery: their shares of the hash power, on
// which block each of them mines, and which blocks are still secret.

import { lastUpTo, rowsByNode } from '../../trace/binary-search.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { GENESIS } from './chain.js';
import { readersOf } from './readers.js';
import { tablesOf } from './tables.js';

/** @import { Chain } from './chain.js' */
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
 * @property {(tick: number, node: number) => boolean} hides whether it keeps its blocks secret
 * @property {(tick: number, node: number) => boolean} isRelay another member of its pool mines for it
 * @property {Map<number, Secret>} secrets by position
 * @property {(tick: number, position: number) => boolean} isSecret
 */

const MILLION = 1e6;

/** @type {(run: Run) => Miners} of a run with blocks */
export const minersOf = memoizeWeak(({ trace }) => {
  const { n, clients } = trace.header;
  const { powers, tips, secrets: table } = tablesOf(trace);
  const { positionOf, tipRow } = /** @type {Chain} */ (readersOf({ trace }).chain);
  const powerRows = rowsByNode(powers, n);
  /** @type {Miners['secrets']} */
  const secrets = new Map();
  table.block.forEach((id, row) => {
    const published = trace.messages.queued[table.message[row]] ?? Infinity;
    secrets.set(Number(positionOf(id)), { published, isInvalid: table.invalid[row] === 1 });
  });
  return {
    ids: [...Array(n - clients).keys()],
    share(tick, node) {
      const row = lastUpTo(powerRows, node, powers.tick, tick);
      return row === undefined ? 0 : powers.millionths[row] / MILLION;
    },
    tip: (tick, node) => positionOf(tips.mines_on[tipRow(tick, node)]) ?? GENESIS,
    hides: (tick, node) => tips.keeps_secrets[tipRow(tick, node)] === 1,
    isRelay: (tick, node) => tips.relay[tipRow(tick, node)] === 1,
    secrets,
    isSecret: (tick, position) => tick < (secrets.get(position)?.published ?? 0),
  };
});
