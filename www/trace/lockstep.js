// Queries about runs of generals in lockstep, in which all share one current round. The messages of
// a round leave at its first tick, which is also the tick at which the previous round ends.

/** @import { Header } from '../pkg/types.js' */

/**
 * Whether all messages of a round leave together.
 * @param {Header} header
 */
export const isLockstep = ({ settings }) => settings.messengers === 'lockstep';

/**
 * Whether a run is in lockstep without timed faults or a time limit. Only its rounds matter then,
 * so the page shows no milliseconds.
 * @param {Header} header
 */
export const hasOnlyRounds = (header) =>
  isLockstep(header) && !header.has_timed_faults && !header.settings.until;

/**
 * The round at a tick. The last round includes its end, at which the generals decide.
 * @param {Header} header
 * @param {number} tick
 * @returns {import('../pkg/types.js').RoundSpan | undefined} undefined without lockstep, and after
 *   the last round
 */
export const lockstepRound = (header, tick) =>
  isLockstep(header)
    ? header.round_spans.findLast(({ from, to }) => from <= tick && tick <= to)
    : undefined;
