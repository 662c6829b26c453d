// What each general heard from the commander and what it passed on about that: the messages of the
// first two rounds, found once for each run.

import { oncePer } from '../trace/memoize.js';

/** @import { Trace } from '../trace/decode.js' */

/** @typedef {{ order: (number | null)[], relays: number[][] }} FirstReports by node: message ids */

/** @param {Trace} trace @returns {FirstReports} */
function find({ header, messages }) {
  /** @type {FirstReports} */
  const reports = {
    order: new Array(header.n).fill(null),
    relays: Array.from({ length: header.n }, () => []),
  };
  for (let id = 0; id < messages.length; id++) {
    const { [id]: round } = messages.round;
    const from = messages.from[id];
    if (round === 1) reports.order[messages.to[id]] = id;
    if (round === (from === header.commander ? 1 : 2)) reports.relays[from].push(id);
  }
  return reports;
}

export const firstReportsOf = oncePer(find);

/**
 * @param {Trace} trace
 * @param {number} t
 * @param {number} node
 * @returns {number | null} the value
 */
export function orderReceived(trace, t, node) {
  const id = firstReportsOf(trace).order[node];
  const { messages, header } = trace;
  const came =
    id !== null &&
    messages.arrived[id] <= t &&
    header.outcomes[messages.outcome[id]] === 'delivered';
  return came ? messages.value[id] : null;
}

/** @param {Trace} trace @param {number} t @returns {Set<number>} the values received up to then */
export function relayedValues({ messages, header }, t, ids = /** @type {number[]} */ ([])) {
  const silent = header.outcomes.indexOf('withheld');
  const spoken = ids.filter((id) => messages.queued[id] <= t && messages.outcome[id] !== silent);
  return new Set(spoken.map((id) => messages.value[id]));
}
