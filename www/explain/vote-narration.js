// Chooses what to narrate of a vote at t: a decision or an agreement that was just reached, the
// peer whose turn it is, a round that just ended, or else what all peers send. It depends only on
// the run and t.

import { upperBound } from '../trace/binary-search.js';
import { oncePer } from '../trace/memoize.js';
import { valueName } from '../trace/votes.js';
import { factsOf } from './event-facts.js';
import { lastHeard } from '../trace/last-heard.js';

/** @import { Run } from '../trace/run.js' */
/** @import { Facts } from './event-facts.js' */
/** @import { Count, Turn } from '../i18n/en/votes.js' */
/** @import { VoteHistory } from '../trace/votes.js' */

/**
 * @typedef {{ kind: 'event', facts: Facts, decided: number, loyal: number }
 *   | { kind: 'turn', turn: Turn, who: 'loyal' | 'faulty' | 'client' }
 *   | { kind: 'over', round: number, changed: number, counts: Count[] }
 *   | { kind: 'values', counts: Count[] } | { kind: 'relays' }
 *   | { kind: 'proposals', counts: Count[] }} VoteNarration
 */

/** How many rows back an event still counts as current. */
const REACH = 400;
/** The result of a round is narrated for this share of the next round. */
const OVER = 0.3;

/** @param {Run} run @returns {VoteHistory} */
const votesOf = ({ index }) => /** @type {VoteHistory} */ (index.votes);

/** @param {Run} run @param {number[]} counts @returns {Count[]} */
export function withLetters({ trace }, counts) {
  return counts.map((count, value) => ({ letter: trace.header.values[value], count }));
}

/** By round, when its first proposal departs. */
const firstProposals = oncePer((/** @type {Run} */ { trace: { messages } }) => {
  const { round, phase, departed, length } = messages;
  /** @type {number[]} */
  const first = [];
  for (let id = 0; id < length; id++) {
    if (phase[id] === 2) first[round[id]] = Math.min(departed[id], first[round[id]] ?? Infinity);
  }
  return first;
});

/** The round that the timeline shows, and the newest phase of it.
 * @param {Run} run @param {number} t @returns {{ round: number, phase: number | null }} from 1; no
 *   phase where rounds have one */
export function stageAt(run, t) {
  const votes = votesOf(run);
  const round = Math.min(votes.roundAt(t) + 1, votes.rounds);
  if (votes.phases === 1) return { round, phase: null };
  return { round, phase: firstProposals(run)[round] <= t ? 2 : 1 };
}

/** @param {Run} run @param {number} t @returns {number | null} the last message that was sent */
function newest({ trace }, t) {
  const { rows, header } = trace;
  const depart = header.kinds.indexOf('depart');
  const end = upperBound(rows.time, t);
  for (let row = end - 1; row >= Math.max(end - REACH, 0); row--) {
    if (rows.kind[row] === depart) return rows.message[row];
  }
  return null;
}

/**
 * A decision or unanimity in the last quarter of a round.
 * @param {Run} run
 * @param {number} t
 * @param {number} span
 * @param {boolean} hideTraitors
 * @returns {VoteNarration | null}
 */
function event(run, t, span, hideTraitors) {
  const { rows, header } = run.trace;
  const told = ['decide', 'unanimous'].map((kind) => header.kinds.indexOf(kind));
  const end = upperBound(rows.time, t);
  const loyal = votesOf(run).deciders;
  for (let row = end - 1; row >= 0 && rows.time[row] > t - span; row--) {
    if (!told.includes(rows.kind[row])) continue;
    if (header.bad.includes(rows.node[row])) continue;
    const decided = loyal.filter((id) => run.index.decision(t, id) !== null).length;
    return { kind: 'event', facts: factsOf(run, row, hideTraitors), decided, loyal: loyal.length };
  }
  return null;
}

/**
 * The peer whose turn it is, if only one sends to its neighbours.
 * @param {Run} run
 * @param {number} t
 * @returns {VoteNarration | null}
 */
function turn(run, t) {
  const { messages, header } = run.trace;
  const votes = votesOf(run);
  const id = newest(run, t);
  if (id === null || votes.complete || messages.round[id] < 2) return null;
  const node = messages.from[id];
  const others = run.index
    .inFlight(messages.departed[id])
    .some((other) => messages.from[other] !== node);
  if (others) return null;
  const at = messages.departed[id];
  const name = (/** @type {number} */ tick) => valueName(header, votes.held(tick, node)) ?? 'u';
  const who =
    node >= votes.peers ? 'client' : run.index.interventions.traitor(at, node) ? 'faulty' : 'loyal';
  const heard = lastHeard(run, at, node).counts;
  return { kind: 'turn', who, turn: { node, before: name(at - 1), now: name(at), heard } };
}

/**
 * @param {Run} run
 * @param {number} round
 * @returns {Count[]} the proposals of honest peers in this round
 */
function proposalsOf(run, round) {
  const votes = votesOf(run);
  const said = votes.loyal.map((id) => valueName(run.trace.header, votes.proposal(round, id)));
  return [...run.trace.header.values, 'u'].map((letter) => ({
    letter,
    count: said.filter((one) => one === letter).length,
  }));
}

/**
 * @param {Run} run
 * @param {number} t
 * @param {boolean} hideTraitors
 * @returns {VoteNarration}
 */
export function voteNarrationAt(run, t, hideTraitors) {
  const votes = votesOf(run);
  const over = votes.roundAt(t);
  const length = Math.max(1, votes.endOf(1));
  const happened = event(run, t, length / 4, hideTraitors) ?? turn(run, t);
  if (happened) return happened;
  const { round, phase } = stageAt(run, t);
  if (run.trace.header.traits.relays && round > 1) return { kind: 'relays' };
  if (phase === 2) return { kind: 'proposals', counts: proposalsOf(run, round) };
  const counts = withLetters(run, votes.counts(t));
  const next = votes.endOf(over + 1) - votes.endOf(over);
  if (over > 0 && t - votes.endOf(over) < OVER * next) {
    const changed = votes.loyal.filter(
      (id) => votes.heldAfter(over, id) !== votes.heldAfter(over - 1, id),
    ).length;
    return { kind: 'over', round: over, changed, counts };
  }
  return { kind: 'values', counts };
}
