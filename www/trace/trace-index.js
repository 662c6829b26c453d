// Answers questions about a run at a tick. The index is built once for a trace. After that each
// answer takes a few binary searches, so every frame can draw the picture again while the reader
// drags the playhead.

import { chainOf } from '../families/payments/chain.js';
import { faultsOf } from './faults.js';
import { itemsOf } from '../families/payments/payments.js';
import { ledgerOf } from '../families/payments/ledger.js';
import { knowledge } from './knowledge.js';
import { indexMessages } from './messages.js';
import { network } from '../families/payments/network.js';
import { byKind } from './rows-by-kind.js';
import { timeline } from './timeline.js';
import { voteHistory } from './votes.js';

/** @import { Trace } from './decode.js' */
/** @import { Faults } from './faults.js' */
/** @import { InTransit, Provenance } from './messages.js' */
/** @import { Knowledge } from './knowledge.js' */
/** @import { Network } from '../families/payments/network.js' */
/** @import { Timeline } from './timeline.js' */
/** @import { VoteHistory } from './votes.js' */
/** @import { Items } from '../families/payments/payments.js' */
/** @import { Chain } from '../families/payments/chain.js' */
/** @import { Ledger } from '../families/payments/ledger.js' */

/**
 * The parts that only some runs have: votes of peers, items that are passed on, blocks, a
 * merchant's ledger, and who is online and listens to whom.
 * @typedef {{votes: VoteHistory | null, items: Items | null, chain: Chain | null,
 *   ledger: Ledger | null, network: Network | null}} Parts
 */
/** @typedef {InTransit & Knowledge & Timeline & Provenance & Parts
 *   & {faults: Faults}} Index */

/**
 * @param {Trace} trace
 * @returns {Index}
 */
export function indexTrace(trace) {
  const steps = build(trace);
  let step = steps.next();
  while (!step.done) step = steps.next();
  return step.value;
}

/** Fewer rows are indexed in one step, because a pause would take longer than the work. */
const ROWS_AT_ONCE = 20_000;

/**
 * The same in steps, so that the page can react in between if there are many rows; a step takes
 * about 10 ms for 325,000 rows.
 * @param {Trace} trace
 * @param {() => Promise<unknown>} pause  lets the page react
 * @returns {Promise<Index>}
 */
export async function indexInSlices(trace, pause) {
  if (trace.rows.length < ROWS_AT_ONCE) return indexTrace(trace);
  const steps = build(trace);
  let step = steps.next();
  while (!step.done) {
    await pause();
    step = steps.next();
  }
  return step.value;
}

/**
 * @param {Trace} trace
 * @returns {Generator<void, Index, void>}  yields between two steps
 */
function* build(trace) {
  const { commander, payments } = trace.header;
  const kinds = byKind(trace);
  yield;
  const messages = indexMessages(trace, kinds);
  yield;
  const votes = commander === null && !payments ? voteHistory(trace, kinds) : null;
  yield;
  const nodes = knowledge(trace, kinds, votes);
  yield;
  const items = itemsOf(trace, kinds);
  yield;
  const chain = chainOf(trace, kinds);
  const net = payments && items ? network(trace, kinds, items) : null;
  yield;
  return {
    ...messages,
    ...nodes,
    ...timeline(trace, kinds, messages.lies),
    votes,
    items,
    chain,
    network: net,
    ledger: ledgerOf(trace, kinds, items, chain),
    faults: faultsOf(trace, kinds),
  };
}
