// Why a node of a vote holds its value: the votes that it counted, and what came of them. The
// result is read from the trace.

import { t } from '../../i18n/index.js';
import { neighboursOf } from '../../trace/run.js';
import { UNSURE } from '../../trace/votes.js';
import { sentences } from '../../ui/events.js';
import { nodesText } from '../../ui/names.js';
import { valueText } from '../../ui/values.js';
import { byValue, lastEvent, liesText, votesText } from '../../views/details/reason.js';
import { heardBy, hearingText } from './field/hearing.js';
import { lastTurn } from './turns.js';

/** @import { Header } from '../../pkg/types.js' */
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
 * @param {Run} run
 * @param {number} node
 */
const inputText = ({ trace: { header } }, node) =>
  t('reason-input', { value: valueText(header, header.inputs[node]) });

/**
 * What the rule of the run has made of the votes.
 * @param {Header} header
 * @param {Turn} turn
 */
function resultText(header, { outcome, most, total, before, after }) {
  const { rule, tie } = header.settings;
  const was = valueText(header, before);
  const is = valueText(header, after);
  return sentences(
    outcome === 'winner' && t('reason-rule', { rule, value: is, count: most, all: total }),
    outcome === 'too-few' && t('reason-rule.too-few', { rule }),
    outcome === 'tie' && t(`reason-tie.${tie}`),
    t(before === after ? 'reason-vote.keeps' : 'reason-vote.changes', { was, is }),
  );
}

/**
 * The last vote of a node up to a tick.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
function lastVote(run, tick, node) {
  const { header } = run.trace;
  const turn = lastTurn(run, tick, node);
  if (!turn) return sentences(inputText(run, node), t('reason-vote.not-yet'));
  const neighbours = neighboursOf(header, node);
  const silent = turn.missing.map((i) => neighbours[i]);
  const votes = turn.heard.map((id) => voteIn(run, id));
  const { from, round } = run.trace.messages;
  const outdated = turn.heard.filter((id) => round[id] < turn.round).map((id) => from[id]);
  return sentences(
    t('reason-vote', { round: turn.round, count: votes.length, votes: votesText(header, votes) }),
    votes.length > 0 &&
      silent.length > 0 &&
      t('reason-vote.silent', { who: nodesText(header, silent) }),
    outdated.length > 0 && t('reason-vote.old', { who: nodesText(header, outdated) }),
    turn.total > votes.length && t('reason-vote.own', { value: valueText(header, turn.before) }),
    resultText(header, turn),
    liesText(run, turn.heard),
  );
}

/**
 * The last change of a node's value in a run without messages. It is not known what a faulty
 * neighbour said.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
function lastChange(run, tick, node) {
  const { header } = run.trace;
  const turn = lastTurn(run, tick, node);
  if (!turn)
    return sentences(
      inputText(run, node),
      t('reason-vote.unchanged'),
      hearingText(run, tick, node),
    );
  const { round } = turn;
  const heard = heardBy(run, turn.tick - 1, node);
  const votes = heard.flatMap(({ from, value }) => (value === null ? [] : { from, value }));
  const unknown = heard.filter(({ value }) => value === null).map(({ from }) => from);
  return sentences(
    votes.length > 0
      ? t('reason-vote', { round, count: votes.length, votes: votesText(header, votes) })
      : t('reason-vote.last-change', { round }),
    unknown.length > 0 && t('reason-vote.unknown', { who: nodesText(header, unknown) }),
    resultText(header, turn),
    t('reason-vote.since'),
  );
}

/**
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
function majorityReason(run, tick, node) {
  const { trace, index } = run;
  const stable = Number(trace.header.settings.stable);
  return sentences(
    trace.header.has_messages ? lastVote(run, tick, node) : lastChange(run, tick, node),
    index.decision(tick, node) !== null && t('reason-vote.decided', { stable }),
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
  if (last === undefined || events.round[last] === 0) return sentences(inputText(run, node), open);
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

/**
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 * @returns {string}
 */
export const reasonOf = (run, tick, node) =>
  run.trace.header.algorithm === 'ben-or'
    ? benOrReason(run, tick, node)
    : majorityReason(run, tick, node);
