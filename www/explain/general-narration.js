// Chooses the event to narrate at t: a decision before a lie, a lie before an honest message, and
// the latest of equals. It depends only on the run and t.

import { upperBound } from '../trace/binary-search.js';
import { factsOf } from './event-facts.js';

/** @import { Run } from '../trace/run.js' */
/** @import { Facts } from './event-facts.js' */

/** How many rows back an event still counts as current: fewer in a short run, whose every message
 * is worth a sentence. */
const REACH = 24;
const REACH_SHARE = 1 / 16;

/** @param {Facts} facts @returns {number} its importance */
function weight(facts) {
  if (facts.kind === 'decide') return facts.peer === null && facts.message === null ? 5 : 4;
  if (facts.kind === 'lose' || facts.kind === 'cut' || facts.kind === 'withhold') return 4;
  if (facts.lie) return facts.kind === 'depart' ? 3 : 2;
  if (facts.kind === 'arrive') return 1.5;
  return facts.kind === 'depart' ? 1 : 0;
}

/**
 * @param {Run} run
 * @param {number} t
 * @param {boolean} [hideTraitors] do not show which messages are lies
 * @returns {Facts | null} null if nothing has happened yet
 */
export function eventToNarrate(run, t, hideTraitors = false) {
  const { time, length } = run.trace.rows;
  const end = upperBound(time, t);
  const reach = Math.min(REACH, Math.ceil(length * REACH_SHARE));
  /** @type {Facts | null} */
  let best = null;
  for (let row = end - 1; row >= Math.max(end - reach, 0); row--) {
    const facts = factsOf(run, row, hideTraitors);
    if (best === null || weight(facts) > weight(best)) best = facts;
  }
  return best;
}

/**
 * @param {Run} run @param {number} t
 * @returns {number} the round that the timeline shows at t
 */
export function roundAt({ index }, t) {
  const bands = index.roundBands();
  return (bands.find(({ to }) => t <= to) ?? bands.at(-1))?.round ?? 1;
}
