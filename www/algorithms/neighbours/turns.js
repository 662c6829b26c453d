// Queries about the turns of a majority vote. In a turn, one node counts the votes that it has
// heard and updates its value. The core records turns in the trace
// (crate/algorithms/src/neighbours/trace_tables.rs). A trace without messages omits the individual
// votes, as well as the turns that change nothing.

import { groups, rollup } from 'd3-array';
import { t } from '../../i18n/index.js';
import { groupItems, itemsUpTo, lastUpTo, rowsByNode } from '../../trace/binary-search.js';
import { emptyCellValue } from '../../trace/decode.js';
import { eventsByKind } from '../../trace/events-by-kind.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { valueName } from '../../trace/votes.js';
import { sentenceAbout } from '../../ui/names.js';
import { valueText } from '../../ui/values.js';

/** @import { Trace } from '../../trace/decode.js' */
/** @import { Run } from '../../trace/run.js' */

/**
 * @typedef {object} Turn
 * @property {number} tick
 * @property {number} round the round, as counted by the outside observer
 * @property {number[]} asked in a sampled vote, the neighbour of each draw, in ascending order. A
 *   neighbour can occur several times. Empty in other votes, and if noise replaced the count
 * @property {number[]} heard the messages whose votes were counted, ordered by sender
 * @property {number} before the node's value before the turn
 * @property {number} after
 * @property {(typeof OUTCOMES)[number]} outcome
 * @property {number} most the votes for the most common value
 * @property {number} total all votes
 */

/** The symbol shown for a liar that has sent different values to different neighbours. */
export const MIXED_VALUES_SYMBOL = '≠';

const OUTCOMES = /** @type {const} */ (['no-votes', 'winner', 'tie', 'too-few', 'noise']);

const turnsByNode = memoizeWeak((/** @type {Trace} */ { turns, header }) =>
  rowsByNode(turns, header.n),
);

/**
 * The number of finished rounds at a tick. A last round that was cut off by a time or message limit
 * does not count.
 * @param {Run} run
 * @param {number} tick
 */
export function countFinishedRounds({ index: { votes }, report: { limit } }, tick) {
  const isCutShort = limit && limit.code !== 'rounds';
  return Math.min(votes.completedRounds(tick), votes.roundCount - (isCutShort ? 1 : 0));
}

/**
 * Describes a moment by its round and turn. If the vote has faults scheduled at specific times,
 * returns null so that the moment is shown in milliseconds too.
 * @type {NonNullable<import('../../store/algorithm-ui.js').Clock['timeText']>}
 */
export function turnText(run, tick) {
  const { n, turn_ticks: turnTicks, has_timed_faults: hasTimedFaults } = run.trace.header;
  if (hasTimedFaults) return null;
  const round = run.index.votes.roundContaining(tick);
  if (!turnTicks) return t('story-moment', { round });
  if (tick < turnTicks) return t('story-moment', { round: 0 });
  // The run ends where another turn would begin.
  const turn = Math.min(Math.floor(tick / turnTicks) - n * (round - 1), n);
  return t('neighbours-turn', { round, turn });
}

/**
 * Returns a node's most recent turn at the given tick.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 * @returns {Turn | null} null if the node has not counted any votes yet
 */
export function lastTurn({ trace, index }, tick, node) {
  const { turns, ballots, asked } = trace;
  const row = lastUpTo(turnsByNode(trace), node, turns.tick, tick);
  if (row === undefined) return null;
  const messageIds = ballots.message.subarray(turns.ballots[row], turns.ballots[row + 1]);
  const first = turns.asked[row];
  const outcome = OUTCOMES[turns.outcome[row]];
  const drawnNodes =
    outcome === 'noise' ? [] : [...asked.node.subarray(first, turns.asked[row + 1])];
  return {
    tick: turns.tick[row],
    round: index.votes.roundContaining(turns.tick[row]) || 1,
    asked: drawnNodes.flatMap((node, i) => Array(asked.times[first + i]).fill(node)),
    heard: [...messageIds].filter((id) => id !== emptyCellValue(messageIds)),
    before: turns.before[row],
    after: turns.after[row],
    outcome,
    most: turns.most[row],
    total: turns.total[row],
  };
}

/** The messages that have arrived, by receiver and sender. */
const arrivalsByLink = memoizeWeak((/** @type {Trace} */ trace) => {
  const { n } = trace.header;
  const { from, to } = trace.messages;
  const links = Uint32Array.from(to, (receiver, id) => receiver * n + from[id]);
  return groupItems(eventsByKind(trace).messages('arrive'), links, n * n);
});

/**
 * Returns the votes that a node would count at a tick: the latest one from each neighbour.
 *
 * If all nodes vote at once, a vote disappears after the tick at which it is counted. Otherwise old
 * votes would appear next to new values, and a cycle would look stable. As an exception, the votes
 * remain at the end of a run that is stuck in a fixed point.
 * @param {Run} run a vote without `sample`, whose trace has messages
 * @param {number} tick
 * @param {number} node
 * @returns {{ own: number | null, messageFrom: (sender: number) => number }} `own` is the node's
 *   own value. `messageFrom` returns the id of a neighbour's message, or -1 if there is none
 */
export function votesToCount(run, tick, node) {
  const { header, messages } = run.trace;
  const turn = header.settings.update === 'sync' && lastTurn(run, tick, node);
  const isCounting =
    turn && (tick < header.ticks ? turn.tick === tick : run.report.measures.stuck_period === 1);
  return {
    own: isCounting ? turn.before : run.index.votes.heldValue(tick, node),
    messageFrom(sender) {
      if (isCounting) return turn.heard.find((id) => messages.from[id] === sender) ?? -1;
      const link = node * header.n + sender;
      const id = lastUpTo(arrivalsByLink(run.trace), link, messages.arrived, tick) ?? -1;
      return turn && (messages.arrived[id] < turn.tick || turn.heard.includes(id)) ? -1 : id;
    },
  };
}

/**
 * Counts how often each neighbour was sampled. Returns a map from node id to count.
 * @param {number[]} asked
 */
export const countDraws = (asked) => rollup(asked, ({ length }) => length, Number);

/**
 * Returns the reason why a counted vote may differ from its sender's current value: `lie`,
 * `altered` or `outdated`. Returns null if there is nothing wrong with the vote.
 * @param {Run} run
 * @param {Turn} turn
 * @param {number} id a message
 */
export function findFlaw({ trace: { messages }, index }, turn, id) {
  if (index.carriesFalseValue(id)) return index.isLie(id) ? 'lie' : 'altered';
  const currentValue = index.votes.heldValue(turn.tick - 1, messages.from[id]);
  return messages.value[id] === currentValue ? null : 'outdated';
}

/**
 * Returns notes on a node's turn, such as "Node 2 lied." They mention the node's own
 * vote, false or outdated votes, senders that were down, a tie, or too few votes.
 * @param {Run} run
 * @param {Turn} turn
 */
export function turnNotes(run, turn) {
  const { header, messages } = run.trace;
  const { tie, rule, own_vote } = header.settings;
  const flaws = groups(turn.heard, (id) => findFlaw(run, turn, id)).map(([flaw, ids]) => {
    const senders = ids.map((id) => messages.from[id]);
    return flaw && sentenceAbout(header, `neighbours-flaw.${flaw}`, senders);
  });
  // Look for senders that were down one tick before the node counted the votes. At the end of the
  // run use the recorded tick itself, because later counts are recorded with the tick of the last
  // event.
  const before = turn.tick < header.ticks ? turn.tick - 1 : turn.tick;
  const offlineSenders = turn.heard
    .map((id) => messages.from[id])
    .filter((node) => run.index.faults.isOffline(before, node));
  return [
    // The majority among all has no such setting, and always counts the own vote.
    own_vote !== 'off' && t('reason-vote.own', { value: valueText(header, turn.before) }),
    ...flaws,
    sentenceAbout(header, 'neighbours-down', offlineSenders),
    turn.outcome === 'tie' && t(`neighbours-tie.${tie}`),
    turn.outcome === 'too-few' && t('neighbours-too-few', { rule }),
  ].flatMap((note) => note || []);
}

/** The messages of each sender, excluding duplicated and injected ones. */
const messagesBySender = memoizeWeak((/** @type {Run} */ { trace, index }) => {
  const messageIds = eventsByKind(trace)
    .messages('send')
    .filter((id) => !index.faults.isDuplicateOrInjected(id));
  return groupItems(messageIds, trace.messages.from, trace.header.n);
});

/**
 * Returns the values that a node sent most recently, as of a tick. For a liar, the stage shows
 * these instead of the node's own value.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 * @returns {string[]} the names of the values, in alphabetical order
 */
export function lastSentValues(run, tick, node) {
  const { header, messages } = run.trace;
  const ids = itemsUpTo(messagesBySender(run), node, messages.queued, tick);
  const latest = ids.filter((id) => messages.queued[id] === messages.queued[ids[ids.length - 1]]);
  const values = new Set(Array.from(latest, (id) => messages.value[id]));
  return [...values].flatMap((value) => valueName(header, value) ?? []).sort();
}

/**
 * Returns the value if the list has only one, or `MIXED_VALUES_SYMBOL` if it has several.
 * @param {string[]} values
 */
export const symbolFor = (values) => (values.length > 1 ? MIXED_VALUES_SYMBOL : values.at(0));

/**
 * Returns the values to show on a liar: the one or two values that it last sent, or
 * `MIXED_VALUES_SYMBOL` if it sent more than two.
 * @param {{ run: Run, now: number }} scene
 * @param {number} node
 */
export function shownLies({ run, now }, node) {
  const values = lastSentValues(run, now, node);
  return values.length > 2 ? [MIXED_VALUES_SYMBOL] : values;
}
