// Queries about a gossip network at a tick: who listens to whom, what is waiting in each inbox, and
// which messages have failed to arrive. All answers come from the events of the trace.

import { group, range } from 'd3-array';
import { indexIntervals, bisectRightBy } from '../../trace/binary-search.js';

/** @import { Trace } from '../../trace/decode.js' */
/** @import { EventsByKind } from '../../trace/events-by-kind.js' */

/**
 * @typedef {Object} Links
 * @property {boolean} isRecorded  whether the trace records who listens to whom
 * @property {(tick: number, one: number, two: number) => number} directions  0 if neither listens
 *   to the other, 1 if one does, 2 if both do
 */
/**
 * @typedef {Object} Network
 * @property {number[]} correct the ids of the nodes that are never faulty, without the clients
 * @property {Links} links
 * @property {(tick: number) => Map<number, number[]>} inboxes for each node, the messages that have
 *   arrived there but have not been processed yet
 * @property {(tick: number, span: number) => number[]} undelivered the ids of the events in which a
 *   message failed to arrive, during the `span` ticks up to and including `tick`
 */

/**
 * The kinds of event for messages that failed to arrive.
 * @type {import('../../pkg/types.js').EventName[]}
 */
const UNDELIVERED_KINDS = ['lose', 'refuse', 'miss', 'reject'];

/**
 * Builds the network queries for a trace.
 * @param {Trace} trace
 * @param {EventsByKind} kinds
 * @returns {Network}
 */
export function buildNetworkQueries(trace, kinds) {
  const { header } = trace;
  const faulty = new Set(header.faulty);
  const failures = kinds.events(...UNDELIVERED_KINDS);
  const countFailuresUntil = (/** @type {number} */ tick) =>
    bisectRightBy(failures, trace.events.time, tick);
  return {
    correct: range(header.n - header.clients).filter((id) => !faulty.has(id)),
    links: buildLinks(trace, kinds),
    inboxes: buildInboxQuery(trace),
    undelivered: (tick, span) => [
      ...failures.subarray(countFailuresUntil(tick - span), countFailuresUntil(tick)),
    ],
  };
}

/**
 * @param {Trace} trace
 * @param {EventsByKind} kinds
 * @returns {Links}
 */
function buildLinks({ header, events }, kinds) {
  const changes = kinds.events('link', 'unlink');
  const link = header.kinds.indexOf('link');
  const byPair = group(changes, (event) => events.node[event] * header.n + events.peer[event]);
  /**
   * @param {number} tick
   * @param {number} node
   * @param {number} peer
   */
  const isListening = (tick, node, peer) => {
    const pair = byPair.get(node * header.n + peer) ?? [];
    const count = bisectRightBy(pair, events.time, tick);
    return count > 0 && events.kind[pair[count - 1]] === link;
  };
  return {
    isRecorded: changes.length > 0,
    directions: (tick, one, two) =>
      Number(isListening(tick, one, two)) + Number(isListening(tick, two, one)),
  };
}

/**
 * Builds the inbox query. A message is in the inbox from its arrival until the receiver has
 * processed it.
 * @param {Trace} trace
 * @returns {Network['inboxes']}
 */
function buildInboxQuery({ messages, header }) {
  const { arrived, handled, to, outcome } = messages;
  const delivered = header.outcomes.indexOf('delivered');
  const pending = Uint32Array.from(handled.keys())
    .filter((id) => outcome[id] === delivered && handled[id] > arrived[id])
    .sort((one, other) => arrived[one] - arrived[other]);
  const waiting = indexIntervals(pending, arrived, handled);
  return (tick) => group(waiting(tick), (id) => to[id]);
}
