// Answers questions about a run at a tick. The index is built once for a trace. After that each
// answer takes a few binary searches, so every frame can draw the picture again while the reader
// drags the playhead.

import { upperBound } from './binary-search.js';
import { chainOf } from './chain.js';
import { interventionsOf } from './interventions.js';
import { itemsOf } from './items.js';
import { ledgerOf } from './ledger.js';
import { nodeEventsOf } from './node-events.js';
import { knowledge } from './knowledge.js';
import { networkHeaderOf } from './network-header.js';
import { inTransit } from './in-transit.js';
import { network } from './network.js';
import { networkTimeline } from './network-timeline.js';
import { byKind } from './rows-by-kind.js';
import { timeline } from './timeline.js';
import { trafficOf } from './traffic.js';
import { verdictsOf } from './verdicts.js';
import { voteHistory } from './votes.js';

/** @import { Trace } from './decode.js' */
/** @import { Interventions } from './interventions.js' */
/** @import { NodeEvents } from './node-events.js' */
/** @import { InTransit } from './in-transit.js' */
/** @import { Knowledge } from './knowledge.js' */
/** @import { Network } from './network.js' */
/** @import { Timeline } from './timeline.js' */
/** @import { VerdictAt } from './verdicts.js' */
/** @import { VoteHistory } from './votes.js' */
/** @import { Items } from './items.js' */
/** @import { Chain } from './chain.js' */
/** @import { Ledger } from './ledger.js' */
/** @import { Traffic } from './traffic.js' */

/**
 * @typedef {Object} Messages
 * @property {(id: number) => boolean} isLie  whether it differs from what its sender held, and the
 *   sender itself changed it
 * @property {Uint32Array} lies  all lies, by departure
 * @property {(id: number) => number[]} path  who passed it on, from the commander to its sender;
 *   for a vote only its sender
 * @property {(id: number) => number[]} signers  who signed it, in the order of signing
 */
/**
 * The parts that only some runs have: votes of peers, items that are passed on, blocks, a
 * merchant's ledger, several types of messages, and who is online and listens to whom.
 * @typedef {{votes: VoteHistory | null, items: Items | null, chain: Chain | null,
 *   ledger: Ledger | null, traffic: Traffic | null, network: Network | null}} Parts
 */
/** @typedef {InTransit & Knowledge & Timeline & Messages & Parts
 *   & {nodeEvents: NodeEvents, interventions: Interventions, verdict: VerdictAt}} Index */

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

/** So many rows are indexed sooner than a pause is over. */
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
  const kinds = byKind(trace);
  yield;
  const where = inTransit(trace, kinds);
  yield;
  const about = networkHeaderOf(trace.header);
  const votes = trace.header.commander === null && !about ? voteHistory(trace, kinds) : null;
  yield;
  const known = knowledge(trace, kinds, votes);
  yield;
  const items = itemsOf(trace, kinds);
  yield;
  const chain = chainOf(trace, kinds);
  const net = about ? network(trace, kinds, about, items) : null;
  yield;
  const parts = {
    votes,
    items,
    chain,
    network: net,
    ledger: ledgerOf(trace, kinds, items, chain),
    traffic: trafficOf(trace),
  };
  const interventions = interventionsOf(trace, kinds);
  const lies = liesOf(trace, kinds.messages(net ? 'send' : 'depart'), kinds.messages('alter'));
  yield;
  const times = net ? networkTimeline(trace, kinds, net) : timeline(trace, kinds, lies.lies, votes);
  return {
    ...lies,
    ...where,
    ...known,
    ...parts,
    nodeEvents: nodeEventsOf(trace, kinds),
    interventions,
    verdict: verdictsOf(trace),
    ...times,
  };
}

/**
 * @param {Trace} trace
 * @param {Uint32Array} left  messages, by departure
 * @param {Uint32Array} forged  messages that an intervention changed
 * @returns {Messages}
 */
function liesOf({ header, messages, hops, signatures }, left, forged) {
  const { value, held, outcome, path, round, from } = messages;
  const silent = header.outcomes.indexOf('withheld');
  const isLie = (/** @type {number} */ id) =>
    outcome[id] !== silent && value[id] !== held[id] && !forged.includes(id);
  return {
    isLie,
    lies: left.filter(isLie),
    path: (id) =>
      header.commander === null
        ? [from[id]]
        : Array.from(hops.node.subarray(path[id], path[id] + round[id])),
    signers: (id) =>
      outcome[id] === silent
        ? []
        : Array.from(
            signatures.node.subarray(
              upperBound(signatures.message, id - 1),
              upperBound(signatures.message, id),
            ),
          ),
  };
}
