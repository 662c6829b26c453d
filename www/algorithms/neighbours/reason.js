// Why a node of a vote holds its value: the votes that it counted, and what came of them. The
// result is read from the trace.

import { t } from '../../i18n/index.js';
import { neighboursOf } from '../../trace/run.js';
import { UNSURE } from '../../trace/votes.js';
import { sentences } from '../../ui/events.js';
import { nodesText } from '../../ui/names.js';
import { valueText } from '../../ui/values.js';
import { byValue, lastEvent, liesText, votesText } from '../../views/details/reason.js';
import { isBenOr } from './stage-choice.js';
import { lastTurn, notesOn } from './turns.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Vote } from '../../views/details/reason.js' */
/** @import { Turn } from './turns.js' */

/**
 * @param {Run} run
 * @param {number} id a message
 * @returns {Vote}
 */
const voteIn = ({ trace: { messages } }, id) => ({
  from: messages.from[id],
  value: messages.value[id],
});

/**
 * The votes that a node has counted in a turn.
 * @param {Run} run
 * @param {number} node
 * @param {Turn} turn
 */
function countedText(run, node, turn) {
  const { header } = run.trace;
  const votes = turn.heard.map((id) => voteIn(run, id));
  const silent = neighboursOf(header, node).filter((id) => votes.every(({ from }) => from !== id));
  return sentences(
    t('reason-vote', { round: turn.round, count: votes.length, votes: votesText(header, votes) }),
    votes.length > 0 &&
      silent.length > 0 &&
      t('reason-vote.silent', { who: nodesText(header, silent) }),
    turn.total > votes.length && t('reason-vote.own', { value: valueText(header, turn.before) }),
  );
}

/**
 * The last turn of a node. A run without messages has only the turns that change a value.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
function majorityReason(run, tick, node) {
  const { header } = run.trace;
  const turn = lastTurn(run, tick, node);
  const decided = run.index.decision(tick, node) !== null && t('reason-vote.decided');
  const input = valueText(header, header.inputs[node]);
  if (!turn) return sentences(t('reason-vote.unchanged', { input }), decided);
  const { round, outcome, most: count, total: all, before, after } = turn;
  const [was, is] = [before, after].map((value) => valueText(header, value));
  return sentences(
    header.has_messages ? countedText(run, node, turn) : t('reason-vote.last-change', { round }),
    ...notesOn(run, turn),
    outcome === 'winner' && t('reason-rule', { rule: header.settings.rule, value: is, count, all }),
    t(before === after ? 'reason-vote.keeps' : 'reason-vote.changes', { was, is }),
    decided,
  );
}

/**
 * The proposals that a node of Ben-Or has counted before an event: the first of each sender.
 * @param {Run} run
 * @param {number} event
 */
function proposalsBefore(run, event) {
  const { header, events, messages } = run.trace;
  const node = events.node[event];
  const round = events.round[event];
  const before = run.index.arrivals(events.time[event], node).filter((one) => one < event);
  const all = Array.from(before, (one) => events.message[one]).filter(
    (id) => messages.round[id] === round && messages.phase[id] === 2,
  );
  const ids = [...new Map(all.toReversed().map((id) => [messages.from[id], id])).values()];
  const votes = ids.map((id) => voteIn(run, id));
  // The trace has no message from a node to itself. It was counted if the others were too few.
  const { variant, miss, f } = header.settings;
  const awaited = header.n - Number(variant === 'course' ? miss : f);
  const own = { from: node, value: run.index.votes.proposal(round, node) ?? events.value[event] };
  return { ids, votes: votes.length < awaited ? [...votes, own] : votes };
}

/**
 * The round of Ben-Or in which a node decided, or else last took a value or tossed a coin.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
function benOrReason(run, tick, node) {
  const { header, events } = run.trace;
  const decision = lastEvent(run, tick, node, ['decide']);
  const last = decision ?? lastEvent(run, tick, node, ['hold', 'toss']);
  const open = decision === undefined && t('reason-undecided');
  if (last === undefined || events.round[last] === 0)
    return sentences(t('reason-input', { value: valueText(header, header.inputs[node]) }), open);
  const round = events.round[last];
  const { ids, votes } = proposalsBefore(run, last);
  const parts = byValue(votes).map(([value, { length: count }]) =>
    value === UNSURE
      ? t('reason-proposals.empty', { count })
      : t('reason-proposals.value', { count, value: valueText(header, value) }),
  );
  const hasTossed = run.index.votes.toss(round, node) !== null;
  const result = decision !== undefined ? 'decides' : hasTossed ? 'tosses' : 'adopts';
  return sentences(
    t('reason-proposals', { round, proposals: parts.join('; ') }),
    t(`reason-proposals.${result}`, { value: valueText(header, events.value[last]) }),
    liesText(run, ids),
    open,
  );
}

/** @type {(run: Run, tick: number, node: number) => string} */
export const reasonOf = (run, tick, node) =>
  (isBenOr(run) ? benOrReason : majorityReason)(run, tick, node);
