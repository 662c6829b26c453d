// Answers queries about what each node has received and decided up to a tick. Events are grouped by
// node and sorted by time, and their counts are stored as prefix sums, so a query needs only binary
// searches.

import { readCell } from './decode.js';
import { bisectRightBy, groupItems, itemsUpTo, indexPrefixSums } from './binary-search.js';

/** @import { Trace } from './decode.js' */
/** @import { EventsByKind } from './events-by-kind.js' */

/**
 * @typedef {Object} Knowledge
 * @property {(tick: number, node: number) => number[]} receivedCounts how many messages with each
 *   value a node has received up to the tick, indexed like `header.values`
 * @property {(tick: number, node: number) => Uint32Array} arrivals the events in which a node
 *   accepted a message up to the tick, in order. Late and rejected messages are not among them
 * @property {(tick: number, node: number) => number | null} decision the value that a node has
 *   decided by the tick, as an index into `header.values`; null before its decision
 * @property {(node: number) => number | null} decisionTick the tick at which a node decides; null
 *   if it never does
 * @property {(node: number, from: number, until: number) => Uint32Array} stateEvents the events
 *   with from <= time <= until in which a node takes a value, tosses a coin, decides, misses a
 *   message or mines a block
 */

/**
 * Builds the queries about what each node has received and decided up to a tick. They become part
 * of `run.index`.
 * @param {Trace} trace
 * @param {EventsByKind} kinds
 * @returns {Knowledge}
 */
export function indexKnowledge(trace, kinds) {
  const { header, events } = trace;
  const arrivalsByNode = groupItems(kinds.events('arrive'), events.node, header.n);
  const totals = header.values.map((_, value) =>
    indexPrefixSums(arrivalsByNode, events.time, (event) => Number(events.value[event] === value)),
  );
  const stateEventsByNode = groupItems(
    kinds.events('hold', 'toss', 'decide', 'silence', 'mine'),
    events.node,
    header.n,
  );
  const decideEvents = kinds
    .events('decide')
    .filter((event) => readCell(events.value, event) !== null);
  /** The last event in which each node decides. */
  const decisions = new Map(Array.from(decideEvents, (event) => [events.node[event], event]));
  /** @type {Knowledge['receivedCounts']} */
  const receivedCounts = (tick, node) => totals.map((total) => total(tick, node));
  /** @type {Knowledge['decision']} */
  const decision = (tick, node) => {
    const event = decisions.get(node);
    return event !== undefined && events.time[event] <= tick ? events.value[event] : null;
  };
  return {
    receivedCounts,
    arrivals: (tick, node) => itemsUpTo(arrivalsByNode, node, events.time, tick),
    stateEvents: (node, from, until) => {
      const past = itemsUpTo(stateEventsByNode, node, events.time, until);
      return past.subarray(bisectRightBy(past, events.time, from - 0.5));
    },
    decision,
    decisionTick: (node) => {
      const event = decisions.get(node);
      return event === undefined ? null : events.time[event];
    },
  };
}
