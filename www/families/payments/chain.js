// The blocks of a run as a tree: in which block the chain of each node ends at a tick, and how
// deep a payment is. A block is named by its position in the order of mining.
// The genesis block is in no table and has the position -1.

import { upperBound, groupItems, groupBy, lastUpTo } from '../../trace/binary-search.js';
import { memoizeLast } from '../../trace/memoize.js';
import { tablesOf } from './tables.js';

/** @import { Trace } from '../../trace/decode.js' */
/** @import { EventsByKind } from '../../trace/events-by-kind.js' */

/** The position of the genesis block, which is also its id in the tables. */
export const GENESIS = -1;
export const GENESIS_ID = 2 ** 32 - 2;

/**
 * @typedef {Object} Block
 * @property {number} position
 * @property {number} id
 * @property {number} parent  a position
 * @property {number[]} children  positions
 * @property {number} height  0 for the genesis block
 * @property {number} miner
 * @property {number} tick
 * @property {import('./messages.js').Version[]} payments
 */
/** @typedef {{block: number, value: number}} Placement  a block that contains a payment */
/**
 * `depth` is 1 in the last block.
 * @typedef {{block: number, value: number, depth: number}} Depth
 */
/**
 * @typedef {{tick: number, node: number, left: number}} Reorganisation  how many blocks
 *   of its chain a node replaced
 */
/**
 * @typedef {Object} Chain
 * @property {Block[]} blocks     in the order of mining
 * @property {(tick: number) => number} minedBy  the number of blocks mined up to the tick
 * @property {(id: number) => number | null} positionOf  the position of a block, by its id
 * @property {(tick: number, node: number) => number} head  the last block of the chain of a node
 * @property {(node: number) => Uint32Array} headEvents  the events that changed it
 * @property {(tick: number) => number} best  the last block of the chain that most nodes have;
 *   among equals, the highest
 * @property {(block: number, head: number) => boolean} within  whether the chain that ends in
 *   `head` contains a block
 * @property {(position: number) => number} heightOf  of the genesis block too
 * @property {(payment: number) => Placement[]} placements  of any version, in the order of mining
 * @property {(payment: number, head: number) => Depth | null} depthIn  how deep the first placement
 *   of a payment is in the chain that ends in a head
 * @property {Reorganisation[]} reorganisations  by time
 */

/**
 * @param {Trace} trace
 * @param {EventsByKind} kinds
 * @returns {Chain | null}  null if nobody mines
 */
export function chainOf(trace, kinds) {
  const { header, events } = trace;
  // The chain of a node changes when it grows or when blocks are replaced; one kind of event says
  // which.
  const headList = kinds.events('head', 'reorganise');
  if (tablesOf(trace).blocks.length === 0 && headList.length === 0) return null;
  const nodeCount = header.n - header.clients;
  const { blocks, roots, positions } = growTree(trace);
  const within = ancestry(blocks, roots);
  const byNode = groupItems(headList, events.node, header.n);
  const headAt = (/** @type {number} */ event) => positions.get(events.about[event]) ?? GENESIS;
  /** @type {Chain['head']} */
  const head = (tick, node) => {
    const event = lastUpTo(byNode, node, events.time, tick);
    return event === undefined ? GENESIS : headAt(event);
  };
  const heightOf = (/** @type {number} */ position) => blocks[position]?.height ?? 0;
  const heads = (/** @type {number} */ tick) =>
    groupBy(Array(nodeCount).keys(), (node) => head(tick, node));
  const best = memoizeLast((/** @type {number} */ tick) => mostOf(heads(tick), heightOf));
  const ticks = blocks.map((block) => block.tick);
  const minedBy = (/** @type {number} */ tick) => upperBound(ticks, tick);
  const placements = placementsOf(blocks);
  const paid = (/** @type {number} */ payment) => placements.get(payment) ?? [];
  return {
    blocks,
    head,
    best,
    heightOf,
    within,
    minedBy,
    positionOf: (id) => (id === GENESIS_ID ? GENESIS : (positions.get(id) ?? null)),
    headEvents: (node) => byNode.items.subarray(byNode.start[node], byNode.start[node + 1]),
    placements: paid,
    depthIn: (payment, end) => {
      const found = paid(payment).find(({ block }) => within(block, end));
      return found ? { ...found, depth: heightOf(end) - heightOf(found.block) + 1 } : null;
    },
    reorganisations: Array.from(kinds.events('reorganise'), (event) => ({
      tick: events.time[event],
      node: events.node[event],
      left: events.round[event],
    })),
  };
}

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
 * Numbers the blocks in the order of a depth-first walk. The descendants of a block are one
 * interval of these numbers, so a block is in a chain exactly if its interval contains the last
 * block.
 * @param {Block[]} blocks
 * @param {number[]} roots
 * @returns {Chain['within']}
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
