// The tables that gossip and lotteries add to a trace: payments, blocks, and the versions of
// payments in messages. `crate/algorithms/src/gossip/trace_tables.rs` writes them.

import { readTables } from '../../trace/decode.js';
import { memoizeWeak } from '../../trace/memoize.js';

/** @import { Column, Trace } from '../../trace/decode.js' */

/**
 * The versions of payments in messages and blocks: those of a message are contents[start..start +
 * count).
 * @typedef {{length: number, payment: Column, value: Column}} Versions
 */
/**
 * The payments that clients made. `versions` is 1 or 2; the client itself records the last one.
 * @typedef {{length: number, tick: Column, id: Column, client: Column, counter: Column,
 *   versions: Column, amount_a: Column, balance_a: Column, amount_b: Column, balance_b: Column}} Payments
 */
/**
 * @typedef {{length: number, tick: Column, id: Column, parent: Column, height: Column, miner:
 *   Column, payments: Column, count: Column}} Blocks
 */
/**
 * The characters of both hashes of every payment.
 * @typedef {{length: number, letter: Column}} Hashes
 */
/**
 * The facts of a lottery. A row holds from its tick on; `lottery/facts.rs` documents the columns.
 * @typedef {Table<'tick' | 'node' | 'millionths'>} Powers each miner's share of the power
 * @typedef {Table<'tick' | 'node' | 'head' | 'mines_on' | 'relay' | 'replaced'>} Tips
 * @typedef {Table<'tick' | 'payment' | 'value' | 'paid' | 'head'>} Sales
 * @typedef {Table<'block' | 'message' | 'invalid'>} Secrets the blocks that were mined in secret,
 *   each with the message that has published it
 */
/**
 * @template {string} Name
 * @typedef {{length: number} & Record<Name, Column>} Table
 */
/**
 * @typedef {{contents: Versions, payments: Payments, blocks: Blocks, block_payments: Versions,
 *   hashes: Hashes, powers: Powers, tips: Tips, sales: Sales, secrets: Secrets}} Tables
 */

const COLUMNS = {
  contents: ['payment', 'value'],
  payments: [
    'tick',
    'id',
    'client',
    'counter',
    'versions',
    'amount_a',
    'balance_a',
    'amount_b',
    'balance_b',
  ],
  blocks: ['tick', 'id', 'parent', 'height', 'miner', 'payments', 'count'],
  block_payments: ['payment', 'value'],
  hashes: ['letter'],
  powers: ['tick', 'node', 'millionths'],
  tips: ['tick', 'node', 'head', 'mines_on', 'relay', 'replaced'],
  sales: ['tick', 'payment', 'value', 'paid', 'head'],
  secrets: ['block', 'message', 'invalid'],
};

/** @type {(trace: Trace) => Tables} */
export const tablesOf = memoizeWeak((/** @type {Trace} */ trace) => readTables(trace, COLUMNS));
