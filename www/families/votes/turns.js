// Looks up the turns of a majority vote: when a node has counted votes, which ones, and with what
// result. The core states them: crate/algorithms/src/votes/neighbours/turns.rs. A run without
// messages has only the turns that change a value, and no ballots.

import { itemsUpTo, lastUpTo, rowsByNode } from '../../trace/binary-search.js';
import { present, readTables } from '../../trace/decode.js';
import { memoizeWeak } from '../../trace/memoize.js';

/** @import { Trace } from '../../trace/decode.js' */
/** @import { Run } from '../../trace/run.js' */

/**
 * @typedef {object} Turn
 * @property {number} tick
 * @property {number} round
 * @property {number[]} heard the messages that count, by sender
 * @property {number[]} missing the neighbours without a vote, as indices into all its neighbours
 * @property {number} before its value
 * @property {number | null} after null while it still collects votes
 * @property {(typeof OUTCOMES)[number]} outcome
 * @property {number} most the votes for the most common value
 * @property {number} total all votes
 */

const COLUMNS = {
  turns: ['tick', 'node', 'round', 'before', 'after', 'outcome', 'most', 'total', 'ballots'],
  ballots: ['message'],
};
const OUTCOMES = /** @type {const} */ (['no-votes', 'winner', 'tie', 'too-few']);

const tablesOf = memoizeWeak((/** @type {Trace} */ trace) => {
  const { turns, ballots } = readTables(trace, COLUMNS);
  return { turns, ballots, rows: rowsByNode(turns, trace.header.n) };
});

/**
 * @param {Trace} trace
 * @param {number | undefined} row
 * @returns {Turn | null}
 */
function turnIn(trace, row) {
  if (row === undefined) return null;
  const { turns, ballots } = tablesOf(trace);
  const own = ballots.message.subarray(turns.ballots[row], turns.ballots[row + 1]);
  const messages = Array.from(own, (_, i) => present(own, i));
  return {
    tick: turns.tick[row],
    round: turns.round[row],
    heard: messages.filter((id) => id !== null),
    missing: [...messages.keys()].filter((i) => messages[i] === null),
    before: turns.before[row],
    after: turns.after[row],
    outcome: OUTCOMES[turns.outcome[row]],
    most: turns.most[row],
    total: turns.total[row],
  };
}

/**
 * The last turn of a node up to a tick; null before the first.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
export function lastTurn({ trace }, tick, node) {
  const { turns, rows } = tablesOf(trace);
  return turnIn(trace, lastUpTo(rows, node, turns.tick, tick));
}

/**
 * The round of `lastTurn`, or 0. It is faster.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 * @returns {number}
 */
export function lastRound({ trace }, tick, node) {
  const { turns, rows } = tablesOf(trace);
  return turns.round[lastUpTo(rows, node, turns.tick, tick) ?? -1] ?? 0;
}

/**
 * The first turn of a node after a tick; null after the last.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
export function nextTurn({ trace }, tick, node) {
  const { turns, rows } = tablesOf(trace);
  const past = itemsUpTo(rows, node, turns.tick, tick);
  return turnIn(trace, itemsUpTo(rows, node, turns.tick, Infinity)[past.length]);
}

/**
 * The turn that the stage shows: the last one. Where all vote at once, it is the next one as soon as
 * a message for it has arrived.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 * @returns {Turn | null}
 */
export function turnAt(run, tick, node) {
  const { header, messages } = run.trace;
  const next = header.settings.update === 'sync' ? nextTurn(run, tick, node) : null;
  const heard = next?.heard.filter((id) => messages.arrived[id] <= tick);
  return next && heard?.length ? { ...next, heard, after: null } : lastTurn(run, tick, node);
}
