// The blocks of a run as a tree: in which block the chain of each node ends at a tick, and how
// deep a payment is. A block is named by its position in the order of mining.
// The genesis block is in no table and has the position -1.

import { upperBound, groupBy, lastUpTo, rowsByNode } from '../../trace/binary-search.js';
import { memoizeLast, memoizeWeak } from '../../trace/memoize.js';
import { earlierFirst } from '../../trace/time.js';
import { tablesOf } from '../gossip/tables.js';

/** @import { Trace } from '../../trace/decode.js' */

/** The position of the genesis block. Its id in the tables is `GENESIS_ID`. */
export const GENESIS = -1;
const GENESIS_ID = 2 ** 32 - 2;
const LETTERS = 'abcdefghijklmnopqrstuvwxyz';

/**
 * @typedef {Object} Block
 * @property {number} position
 * @property {number} id
 * @property {number} parent  a position
 * @property {number[]} children  positions
 * @property {number} height  0 for the genesis block
 * @property {number} miner
 * @property {number} tick
 * @property {import('../gossip/messages.js').Version[]} payments
 */
/** @typedef {{block: number, value: number}} Placement  a block that contains a payment */
/**
 * `depth` is 1 in the last block.
 * @typedef {{block: number, value: number, depth: number}} Depth
 */
/**
 * A node has changed from the chain that ends in `old` to that of `head`, and gave up `depth` blocks.
 * @typedef {{tick: number, node: number, old: number, head: number, depth: number}} Reorganisation
 */
/**
 * @typedef {Object} Chain
 * @property {Block[]} blocks     in the order of mining
 * @property {(tick: number) => number} countMinedUntil  the number of blocks mined up to the tick
 * @property {(id: number) => number | null} positionOf  the position of a block, by its id
 * @property {(tick: number, node: number) => number} head  the last block of the chain of a node
 * @property {(tick: number, node: number) => number} tipRow  its row in the table `tips`, or -1
 * @property {(tick: number) => number} best  the last block of the chain that most correct nodes
 *   have; among equals, the highest
 * @property {(block: number, head: number) => boolean} isAncestorOrSelf  whether the chain that ends in
 *   `head` contains a block
 * @property {(position: number) => number} heightOf  of the genesis block too
 * @property {(position: number) => string} nameOf  its height, with a letter if the run has several
 *   blocks of that height: 3a, 3b
 * @property {(payment: number) => Placement[]} placements  of any version, in the order of mining
 * @property {(payment: number, head: number) => Depth | null} depthIn  how deep the first placement
 *   of a payment is in the chain that ends in a head
 * @property {Reorganisation[]} reorganisations  by time
 */

/**
 * @param {{ trace: Trace }} run or a scene
 * @returns {Chain}
 */
export const chainOf = ({ trace }) => buildChain(trace);

/** @type {(trace: Trace) => Chain} */
const buildChain = memoizeWeak((trace) => {
  const { header } = trace;
  const { tips } = tablesOf(trace);
  const miners = [...Array(header.n - header.clients).keys()];
  const correct = miners.filter((node) => !header.faulty.includes(node));
  const { blocks, roots, positions } = growTree(trace);
  const isAncestorOrSelf = ancestry(blocks, roots);
  const rows = rowsByNode(tips, header.n);
  const headIn = (/** @type {number} */ row) => positions.get(tips.head[row]) ?? GENESIS;
  /** @type {Chain['tipRow']} */
  const tipRow = (tick, node) => lastUpTo(rows, node, tips.tick, tick) ?? -1;
  /** @type {Chain['head']} */
  const head = (tick, node) => headIn(tipRow(tick, node));
  const heightOf = (/** @type {number} */ position) => blocks[position]?.height ?? 0;
  const heads = (/** @type {number} */ tick) =>
    groupBy(correct.length > 0 ? correct : miners, (node) => head(tick, node));
  const best = memoizeLast((/** @type {number} */ tick) => mostOf(heads(tick), heightOf));
  const ticks = blocks.map((block) => block.tick);
  const countMinedUntil = (/** @type {number} */ tick) => upperBound(ticks, tick);
  const letters = lettersOf(blocks);
  const placements = placementsOf(blocks);
  const paid = (/** @type {number} */ payment) => placements.get(payment) ?? [];
  return {
    blocks,
    head,
    best,
    heightOf,
    nameOf: (position) => heightOf(position) + (letters[position] ?? ''),
    isAncestorOrSelf,
    countMinedUntil,
    positionOf: (id) => (id === GENESIS_ID ? GENESIS : (positions.get(id) ?? null)),
    tipRow,
    placements: paid,
    depthIn: (payment, end) => {
      const found = paid(payment).find(({ block }) => isAncestorOrSelf(block, end));
      return found ? { ...found, depth: heightOf(end) - heightOf(found.block) + 1 } : null;
    },
    reorganisations: Array.from(
      rows.items.filter((row) => tips.replaced[row] > 0),
      (row) => ({
        tick: tips.tick[row],
        node: tips.node[row],
        // The rows of a node follow each other.
        old: headIn(row - 1),
        head: headIn(row),
        depth: tips.replaced[row],
      }),
    ).sort(earlierFirst),
  };
});

/**
 * @param {Trace} trace
 * @returns {{blocks: Block[], roots: number[], positions: Map<number, number>}}
 */
function growTree(trace) {
  const { blocks: table, block_payments: payments } = tablesOf(trace);
  const order = Array.from({ length: table.length }, (_, i) => i).sort(
    (a, b) => table.tick[a] - table.tick[b] || table.height[a] - table.height[b] || a - b,
  );
  const positions = new Map(order.map((entry, position) => [table.id[entry], position]));
  const blocks = order.map((entry, position) => {
    const from = table.count[entry] > 0 ? table.payments[entry] : 0;
    const parent = positions.get(table.parent[entry]) ?? GENESIS;
    return {
      position,
      id: table.id[entry],
      parent: parent < position ? parent : GENESIS,
      children: /** @type {number[]} */ ([]),
      height: table.height[entry],
      miner: table.miner[entry],
      tick: table.tick[entry],
      payments: Array.from({ length: table.count[entry] }, (_, i) => ({
        payment: payments.payment[from + i],
        value: payments.value[from + i],
      })),
    };
  });
  /** @type {number[]} */
  const roots = [];
  for (const { position, parent } of blocks) {
    (parent === GENESIS ? roots : blocks[parent].children).push(position);
  }
  return { blocks, roots, positions };
}

/**
 * A block takes its parent's letter, unless an earlier block of its height has it. Then it takes
 * the first free one. The only block of a height has no letter.
 * @param {Block[]} blocks
 * @returns {string[]} the letters by position. After z comes aa
 */
function lettersOf(blocks) {
  /** @type {(index: number) => string} */
  const letterAt = (index) =>
    index < 0
      ? ''
      : letterAt(Math.floor(index / LETTERS.length) - 1) + LETTERS[index % LETTERS.length];
  /** @type {string[]} */
  const letters = [];
  for (const rivals of groupBy(blocks, (block) => block.height).values()) {
    const taken = new Set(['']);
    let next = 0;
    for (const { position, parent } of rivals) {
      let letter = letters[parent] ?? '';
      while (taken.has(letter)) letter = letterAt(next++);
      taken.add(letter);
      letters[position] = rivals.length > 1 ? letter : '';
    }
  }
  return letters;
}

/**
 * Numbers the blocks in the order of a depth-first walk. The descendants of a block are one
 * interval of these numbers, so a block is in a chain exactly if its interval contains the last
 * block.
 * @param {Block[]} blocks
 * @param {number[]} roots
 * @returns {Chain['isAncestorOrSelf']}
 */
function ancestry(blocks, roots) {
  const enter = new Uint32Array(blocks.length);
  const leave = new Uint32Array(blocks.length);
  let clock = 0;
  const path = roots.toReversed().map((position) => ({ position, done: false }));
  for (let step = path.pop(); step; step = path.pop()) {
    if (step.done) {
      leave[step.position] = clock;
      continue;
    }
    enter[step.position] = clock++;
    path.push({ position: step.position, done: true });
    for (const position of blocks[step.position].children.toReversed())
      path.push({ position, done: false });
  }
  return (block, head) =>
    block === GENESIS ||
    (head !== GENESIS && enter[block] <= enter[head] && enter[head] < leave[block]);
}

/**
 * @param {Map<number, number[]>} heads
 * @param {(position: number) => number} heightOf
 */
function mostOf(heads, heightOf) {
  let best = GENESIS;
  let most = -1;
  for (const [position, { length }] of heads) {
    const higher = length === most && heightOf(position) > heightOf(best);
    if (length > most || higher) [best, most] = [position, length];
  }
  return best;
}

/**
 * @param {Block[]} blocks
 * @returns {Map<number, Placement[]>} by payment
 */
function placementsOf(blocks) {
  /** @type {Map<number, Placement[]>} */
  const found = new Map();
  for (const { position, payments } of blocks) {
    for (const { payment, value } of payments) {
      const there = found.get(payment);
      if (there) there.push({ block: position, value });
      else found.set(payment, [{ block: position, value }]);
    }
  }
  return found;
}
