// Answers queries about runs in lockstep, in which all generals are always in the same round. The
// messages of a round leave at its first tick, which is also the tick at which the previous round
// ends.

/** @import { Header } from '../pkg/types.js' */

/**
 * Returns true if the run is in lockstep, which means that all messages of a round leave together.
 * @param {Header} header
 */
export const isLockstep = ({ settings }) => settings.messengers === 'lockstep';

/**
 * Returns true if a run is in lockstep and has neither timed faults nor a time limit. In such a run
 * only the rounds matter, so the page shows no times in milliseconds.
 * @param {Header} header
 */
export const hasOnlyRounds = (header) =>
  isLockstep(header) && !header.has_timed_faults && !header.settings.until;

/**
 * Returns the round that is in progress at a tick. The tick at which the last round ends and the
 * generals decide still belongs to that round.
 * @param {Header} header
 * @param {number} tick
 * @returns {import('../pkg/types.js').RoundSpan | undefined} undefined if the run is not in
 *   lockstep, or the last round is over
 */
export const lockstepRound = (header, tick) =>
  isLockstep(header)
    ? header.round_spans.findLast(({ from, to }) => from <= tick && tick <= to)
    : undefined;
