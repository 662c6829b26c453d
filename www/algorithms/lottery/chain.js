// Builds the block tree of a run, and provides queries for each node's chain tip at a tick and for
// the confirmation depth of a payment. Blocks are identified by their position in the order of
// mining. The genesis block is not in the trace's tables, and has the position -1.

import { bisectRight, group, range, sort } from 'd3-array';
import { lastUpTo, rowsByNode } from '../../trace/binary-search.js';
import { readCell } from '../../trace/decode.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { earlierFirst } from '../../trace/time.js';

/** @import { Trace } from '../../trace/decode.js' */

/** The position of the genesis block. Its id in the tables is `GENESIS_ID`. */
export const GENESIS_POSITION = -1;
const GENESIS_ID = 2 ** 32 - 2;
const LETTERS = 'abcdefghijklmnopqrstuvwxyz';

/**
 * @typedef {Object} Block
 * @property {number} position
 * @property {number} id
 * @property {number} parent the position of the parent block
 * @property {number} height  0 for the genesis block
 * @property {number} miner
 * @property {number} tick
 * @property {boolean} isByAttacker whether the miner was an attacker when it mined the block
 * @property {boolean} isHeadStart whether this is one of the free blocks that a double spender starts
 *   with
 * @property {number | null} winEvent the event `win`, if the schedule chose the block's winner
 * @property {number | null} secretUntil if the block was mined in secret, the tick of its
 *   publication, or Infinity if it stays secret
 * @property {import('../gossip/messages.js').PaymentVersion[]} payments
 */
/** @typedef {{block: number, value: number}} Placement  a block that contains a payment */
/**
 * Where a payment is in a chain. `depth` is its number of confirmations: 1 if it is in the tip.
 * @typedef {{block: number, value: number, depth: number}} ConfirmedPlacement
 */
/**
 * A chain reorganisation: a node switched its tip from block `old` to block `head`, discarding
 * `depth` blocks.
 * @typedef {{tick: number, node: number, old: number, head: number, depth: number}} Reorganisation
 */
/**
 * @typedef {Object} Chain
 * @property {Block[]} blocks     in the order of mining
 * @property {(tick: number) => number} countMinedUntil  the number of blocks mined up to the tick
 * @property {(id: number) => number | null} positionOf  the position of a block, by its id
 * @property {(tick: number, node: number) => number} head the tip of a node's chain
 * @property {(tick: number, node: number) => number} tipRow the row for a node's tip in the trace
 *   table `tips`, or -1
 * @property {(block: number, head: number) => boolean} isAncestorOrSelf  whether the chain that ends in
 *   `head` contains a block
 * @property {(head: number) => Block[]} blocksUpTo the chain that ends in `head`, from height 1
 * @property {(position: number) => number} heightOf the height of a block; 0 for the genesis block
 * @property {(position: number) => string} nameOf a block's label: its height, plus a letter if
 *   several blocks share that height (3a, 3b)
 * @property {(payment: number) => Placement[]} placements the blocks that contain any version of a
 *   payment, in the order of mining
 * @property {(payment: number, head: number) => ConfirmedPlacement | null} depthIn the block that
 *   contains a payment in the chain ending in `head`, with its number of confirmations; null if
 *   that chain lacks the payment
 * @property {Reorganisation[]} reorganisations every switch of a node to another branch, in
 *   chronological order
 */

/**
 * The block tree of a run or scene; cached per trace.
 * @param {{ trace: Trace }} run
 * @returns {Chain}
 */
export const chainOf = ({ trace }) => buildChain(trace);

/** @type {(trace: Trace) => Chain} */
const buildChain = memoizeWeak((trace) => {
  const { header, tips } = trace;

  const { blocks, positions } = readBlocks(trace);
  const isAncestorOrSelf = buildAncestorTest(blocks);
  const rows = rowsByNode(tips, header.n);
  const headIn = (/** @type {number} */ row) => positions.get(tips.head[row]) ?? GENESIS_POSITION;
  /** @type {Chain['tipRow']} */
  const tipRow = (tick, node) => lastUpTo(rows, node, tips.tick, tick) ?? -1;
  const heightOf = (/** @type {number} */ position) => blocks[position]?.height ?? 0;

  const ticks = blocks.map((block) => block.tick);
  const letters = assignLetters(blocks);
  const placements = group(
    blocks.flatMap(({ position, payments }) =>
      payments.map((version) => ({ ...version, block: position })),
    ),
    ({ payment }) => payment,
  );
  const placementsOf = (/** @type {number} */ payment) => placements.get(payment) ?? [];
  return {
    blocks,
    head: (tick, node) => headIn(tipRow(tick, node)),
    blocksUpTo(head) {
      const chain = [];
      for (let block = blocks[head]; block; block = blocks[block.parent]) chain.push(block);
      return chain.reverse();
    },
    heightOf,
    nameOf: (position) => heightOf(position) + (letters[position] ?? ''),
    isAncestorOrSelf,
    countMinedUntil: (tick) => bisectRight(ticks, tick),
    positionOf: (id) => (id === GENESIS_ID ? GENESIS_POSITION : (positions.get(id) ?? null)),
    tipRow,
    placements: placementsOf,
    depthIn: (payment, end) => {
      const placement = placementsOf(payment).find(({ block }) => isAncestorOrSelf(block, end));
      return placement
        ? { ...placement, depth: heightOf(end) - heightOf(placement.block) + 1 }
        : null;
    },
    reorganisations: Array.from(
      rows.items.filter((row) => tips.replaced[row] > 0),
      (row) => ({
        tick: tips.tick[row],
        node: tips.node[row],
        // A node's rows in `tips` are consecutive, so the previous row has its previous tip.
        old: headIn(row - 1),
        head: headIn(row),
        depth: tips.replaced[row],
      }),
    ).sort(earlierFirst),
  };
});

/**
 * @param {Trace} trace
 * @returns {{blocks: Block[], positions: Map<number, number>}}
 */
function readBlocks({ blocks: table, block_payments: payments, messages }) {
  const order = sort(
    range(table.length),
    (blockRow) => table.tick[blockRow],
    (blockRow) => table.height[blockRow],
  );
  const positions = new Map(order.map((blockRow, position) => [table.id[blockRow], position]));
  const blocks = order.map((blockRow, position) => {
    const from = table.payments[blockRow];
    const parent = positions.get(table.parent[blockRow]) ?? GENESIS_POSITION;
    return {
      position,
      id: table.id[blockRow],
      parent: parent < position ? parent : GENESIS_POSITION,
      height: table.height[blockRow],
      miner: table.miner[blockRow],
      tick: table.tick[blockRow],
      isByAttacker: table.attacker[blockRow] === 1,
      isHeadStart: table.head_start[blockRow] === 1,
      winEvent: readCell(table.win, blockRow),
      secretUntil: table.secret[blockRow]
        ? (messages.queued[table.publication[blockRow]] ?? Infinity)
        : null,
      payments: range(from, from + table.count[blockRow]).map((row) => ({
        payment: payments.payment[row],
        value: payments.value[row],
      })),
    };
  });
  return { blocks, positions };
}

/**
 * Assigns the letters that tell apart blocks of the same height. A block inherits its parent's
 * letter if that is still free at its height, and otherwise takes the first free one. A block
 * without rivals gets no letter.
 * @param {Block[]} blocks
 * @returns {string[]} the letters by position. After z comes aa
 */
function assignLetters(blocks) {
  /** @type {(index: number) => string} */
  const letterAt = (index) =>
    index < 0
      ? ''
      : letterAt(Math.floor(index / LETTERS.length) - 1) + LETTERS[index % LETTERS.length];
  /** @type {string[]} */
  const letters = [];
  for (const rivals of group(blocks, (block) => block.height).values()) {
    const usedLetters = new Set(['']);
    let next = 0;
    for (const { position, parent } of rivals) {
      let letter = letters[parent] ?? '';
      while (usedLetters.has(letter)) letter = letterAt(next++);
      usedLetters.add(letter);
      letters[position] = rivals.length > 1 ? letter : '';
    }
  }
  return letters;
}

/**
 * Builds a constant-time ancestor test. It numbers the blocks in depth-first order, so that a
 * block's descendants form an interval. A block is then in a chain exactly if its interval contains
 * the tip.
 * @param {Block[]} blocks
 * @returns {Chain['isAncestorOrSelf']}
 */
function buildAncestorTest(blocks) {
  const intervals = range(blocks.length + 1).map(() => ({ start: 0, size: 1 }));
  const intervalOf = (/** @type {number} */ position) => intervals[position - GENESIS_POSITION];
  // A parent comes before its children. So the first pass can place each interval within its
  // parent's, and the second can make the starts absolute.
  for (const { position, parent } of blocks.toReversed()) {
    intervalOf(position).start = intervalOf(parent).size;
    intervalOf(parent).size += intervalOf(position).size;
  }
  for (const { position, parent } of blocks) intervalOf(position).start += intervalOf(parent).start;
  return (block, head) => {
    const { start, size } = intervalOf(block);
    const offset = intervalOf(head).start - start;
    return offset >= 0 && offset < size;
  };
}
