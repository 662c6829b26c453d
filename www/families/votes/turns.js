// When a node votes in a majority among neighbours, and what it has heard then. The result is read
// from the trace, not counted again.

import { upperBound } from '../../trace/binary-search.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { latestVotes } from '../../trace/votes.js';

/** @import { Run } from '../../trace/run.js' */

/**
 * @typedef {object} Turn
 * @property {number} round
 * @property {number[]} heard the messages that count, by sender
 * @property {number | null} before its value
 * @property {number | null} after null while it still collects votes
 */

/** For each node, the tick of its vote in each round; the first round has index 0. */
export const turnTicks = memoizeWeak(
  (/** @type {Run} */ { trace: { header, messages }, index }) => {
    const { rounds, endOf, lastChange } = index.votes;
    const isInTurn = header.settings.update === 'in_place';
    // Nodes that vote at once do so one tick before they send again, which ends the round. The last
    // round ends with whatever happened last.
    const last = Array.from({ length: rounds }, (_, i) => endOf(i + 1) - Number(!isInTurn));
    if (!isInTurn && rounds > 0)
      last[rounds - 1] = lastChange > endOf(rounds - 1) ? lastChange : endOf(rounds);
    // Only messages show the turns. Without them, all nodes share one list.
    const hasTurns = isInTurn && header.has_messages;
    const ticks = Array.from({ length: header.n }, () => (hasTurns ? [...last] : last));
    for (let id = 0; hasTurns && id < messages.length; id++) {
      const [own, i] = [ticks[messages.from[id]], messages.round[id] - 2];
      if (i >= 0 && i < rounds && !index.faults.isExtra(id))
        own[i] = Math.min(own[i], messages.queued[id]);
    }
    return ticks;
  },
);

/**
 * The last vote of a node. Where all vote at once, it is the next one as soon as a message for it
 * has arrived.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 * @returns {Turn | null} null before the first
 */
export function turnAt(run, tick, node) {
  const { header, messages } = run.trace;
  const { heldAfter, rounds } = run.index.votes;
  const ticks = turnTicks(run)[node];
  const round = upperBound(ticks, tick);
  const forgets = header.settings.update === 'sync';
  /**
   * @param {number} until
   * @param {number} since
   */
  const heard = (until, since = -1) =>
    latestVotes(run, until, node)
      .filter((id) => !forgets || messages.arrived[id] > since)
      .sort((a, b) => messages.from[a] - messages.from[b]);
  const next = forgets && round < rounds ? heard(tick, ticks[round - 1]) : [];
  const now = heldAfter(round, node);
  if (next.length > 0) return { round: round + 1, heard: next, before: now, after: null };
  if (round === 0) return null;
  const before = heldAfter(round - 1, node);
  return { round, heard: heard(ticks[round - 1], ticks[round - 2]), before, after: now };
}
