// Looks up the verdict on a property at a tick. The core has put each change into the trace.

import { upperBound } from './binary-search.js';

/** @import { Trace } from './decode.js' */
/** @import { VerdictEvent } from '../pkg/types.js' */

/** @typedef {Pick<VerdictEvent, 'status' | 'nodes'>} Verdict */
/**
 * The subject is the id of a payment; without one, the verdict is about the whole run.
 * @typedef {(t: number, property: string, subject?: number | null) => Verdict} VerdictAt
 */

/** @type {Verdict} */
export const UNDECIDED = { status: 'undecided', nodes: [] };

/** @param {Trace} trace @returns {VerdictAt} */
export function verdictsOf({ header }) {
  /** @type {Map<string, { times: number[], events: VerdictEvent[] }>} */
  const changes = new Map();
  for (const event of header.verdicts) {
    const key = `${event.property} ${event.subject}`;
    const list = changes.get(key) ?? { times: [], events: [] };
    list.times.push(event.t);
    list.events.push(event);
    changes.set(key, list);
  }
  return (t, property, subject = null) => {
    const list = changes.get(`${property} ${subject}`);
    return list?.events[upperBound(list.times, t) - 1] ?? UNDECIDED;
  };
}
