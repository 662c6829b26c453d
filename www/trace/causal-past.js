// Finds why something happened: all events that led to it. Every event names its cause. When a node
// votes or decides, everything that it heard before is a cause too.

import { absent } from './decode.js';

/** @import { Trace } from './decode.js' */
/** @import { Index } from './trace-index.js' */

/**
 * @typedef {Object} CausalPast
 * @property {number} event             the event in question
 * @property {number} node            the node of that event
 * @property {Uint8Array} events        1 for each event of the past, including the event itself
 * @property {Uint8Array} messages    1 for each message of the past
 * @property {Uint8Array} nodes       1 for each node of the past
 * @property {number} count           of messages
 */

/** @type {WeakMap<Trace, CausalPast>}  the last result */
const known = new WeakMap();

/**
 * @param {{trace: Trace, index: Index}} run
 * @param {number | null} event
 * @returns {CausalPast | null}  the same object as long as the event is the same
 */
export function causalPastOf({ trace, index }, event) {
  if (event === null || event >= trace.events.length) return null;
  const found = known.get(trace);
  if (found?.event === event) return found;
  const made = findPast(trace, index, event);
  known.set(trace, made);
  return made;
}

/**
 * The event in which a node decided by the tick, or else that in which its value last changed.
 * @param {{trace: Trace, index: Index}} run
 * @param {number} node
 * @param {number} tick
 * @returns {number | null}  an event
 */
export function decisionEvent({ trace: { header, events }, index }, node, tick) {
  const kind = (/** @type {number} */ event) => header.kinds[events.kind[event]];
  const all = index.nodeEvents(node, 0, tick);
  const decided = all.findLast((event) => kind(event) === 'decide');
  if (decided !== undefined) return decided;
  const held = all.findLast((event) => kind(event) === 'hold');
  return held !== undefined && events.round[held] > 0 ? held : null;
}

/** @param {Trace} trace @param {Index} index @param {number} event @returns {CausalPast} */
function findPast(trace, index, event) {
  const { header, events, messages } = trace;
  const none = absent(events.cause);
  const past = {
    event,
    node: events.node[event],
    events: new Uint8Array(events.length),
    count: 0,
    messages: new Uint8Array(messages.length),
    nodes: new Uint8Array(header.n),
  };
  const receiptsOf = receiptsBefore(trace, index);
  const open = [event];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    if (past.events[next]) continue;
    past.events[next] = 1;
    if (events.node[next] < header.n) past.nodes[events.node[next]] = 1;
    const message = events.message[next];
    if (message < messages.length && !past.messages[message]) {
      past.messages[message] = 1;
      past.count++;
    }
    if (events.cause[next] !== none) open.push(events.cause[next]);
    for (const heard of receiptsOf(next)) open.push(heard);
  }
  return past;
}

/**
 * A node passes a message on because of one other message, which its cause names. A node that votes
 * or decides uses everything that it heard. Each receipt is returned only once.
 * @param {Trace} trace
 * @param {Index} index
 * @returns {(event: number) => Iterable<number>}  what the node of this event received earlier
 */
function receiptsBefore({ header, events, hops }, index) {
  const relays = hops.length > 0;
  const own = new Set(['decide', 'hold', 'toss'].map((kind) => header.kinds.indexOf(kind)));
  const sends = new Set(['send', 'withhold'].map((kind) => header.kinds.indexOf(kind)));
  const silent = header.kinds.indexOf('silence');
  const given = new Uint32Array(header.n);
  return (event) => {
    const kind = events.kind[event];
    const node = events.node[event];
    if (node >= header.n || !(own.has(kind) || (sends.has(kind) && !relays))) return [];
    const heard = index.arrivals(events.time[event], node);
    const from = given[node];
    let to = heard.length;
    while (to > from && heard[to - 1] > event) to--;
    given[node] = Math.max(to, from);
    const silences = index
      .nodeEvents(node, 0, events.time[event])
      .filter((mark) => events.kind[mark] === silent && mark < event);
    return [...heard.subarray(from, Math.max(to, from)), ...silences];
  };
}
