// Why a node of a vote holds its value: the votes that it counted, and what came of them. The
// result is read from the trace.

import { t } from '../../i18n/index.js';
import { changesOf, hasStates } from '../../trace/node-state.js';
import { neighboursOf } from '../../trace/run.js';
import { UNSURE } from '../../trace/votes.js';
import { sentences } from '../../ui/events.js';
import { nodesText } from '../../ui/names.js';
import { valueText } from '../../ui/values.js';
import { byValue, lastEvent, liesText, votesText } from '../../views/details/reason.js';
import { heardBy, hearingText } from './field/hearing.js';

/** @import { Header } from '../../pkg/types.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Vote } from '../../views/details/reason.js' */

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
 * How the rule of the run judges some votes.
 * @param {Header} header
 * @param {Vote[]} votes
 */
function ruleText(header, votes) {
  const { rule, tie } = header.settings;
  const [first, second] = byValue(votes);
  if (!first) return '';
  const [count, all] = [first[1].length, votes.length];
  const args = { value: valueText(header, first[0]), count, all };
  if (rule === 'strict') return t('reason-rule.strict', { ...args, isEnough: 2 * count > all });
  if (rule === 'two_thirds')
    return t('reason-rule.two-thirds', { ...args, isEnough: 3 * count >= 2 * all });
  return second?.[1].length === count ? t(`reason-tie.${tie}`) : t('reason-rule', args);
}

/**
 * @param {Run} run
 * @param {number} round
 * @param {number} node
 */
function resultText({ trace: { header }, index }, round, node) {
  const [was, is] = [round - 1, round].map((one) => index.votes.heldAfter(one, node));
  const args = { was: valueText(header, was), is: valueText(header, is) };
  return t(was === is ? 'reason-vote.keeps' : 'reason-vote.changes', args);
}

/**
 * The ticks at which a node has voted, by round. A crash or an early timer moves them, so they
 * come from its state.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
function voteTicks({ trace }, tick, node) {
  /** @type {number[]} */
  const ticks = [];
  for (const change of changesOf(trace, tick, node, 'field')) {
    if (change.name === 'round' && change.json) ticks[Number(change.json)] ??= change.tick;
  }
  return ticks;
}

/**
 * The last vote of a node up to a tick.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
function lastVote(run, tick, node) {
  const { header, events, messages } = run.trace;
  const ticks = voteTicks(run, tick, node);
  const round = ticks.length - 1;
  if (round < 1) return sentences(inputText(run, node), t('reason-vote.not-yet'));
  const isAmongAll = header.algorithm === 'majority';
  const forgets = isAmongAll || header.settings.update === 'sync';
  const since = forgets && round > 1 ? ticks[round - 1] : 0;
  const arrivals = run.index.arrivals(ticks[round] - 1, node);
  const recent = arrivals.filter((event) => events.time[event] >= since);
  const ids = Array.from(recent, (event) => events.message[event]);
  const lastBySender = new Map(ids.map((id) => [messages.from[id], id]));
  const neighbours = neighboursOf(header, node);
  const counted = neighbours.flatMap((from) => lastBySender.get(from) ?? []);
  const silent = neighbours.filter((from) => !lastBySender.has(from));
  const votes = counted.map((id) => voteIn(run, id));
  const own = { from: node, value: run.index.votes.heldAfter(round - 1, node) ?? 0 };
  return sentences(
    t('reason-vote', { round, count: votes.length, votes: votesText(header, votes) }),
    votes.length > 0 &&
      silent.length > 0 &&
      t('reason-vote.silent', { who: nodesText(header, silent) }),
    isAmongAll && t('reason-vote.own', { value: valueText(header, own.value) }),
    ruleText(header, isAmongAll ? [...votes, own] : votes),
    resultText(run, round, node),
    liesText(run, counted),
  );
}

/**
 * The last change of a node's value, for a run that is too large to record each vote. Without
 * messages, it is not known what a faulty neighbour said.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
function lastChange(run, tick, node) {
  const { header, events } = run.trace;
  const change = lastEvent(run, tick, node, ['hold']);
  const hearing = !header.has_messages && hearingText(run, tick, node);
  if (change === undefined || events.round[change] === 0)
    return sentences(inputText(run, node), t('reason-vote.unchanged'), hearing);
  const round = events.round[change];
  const result = resultText(run, round, node);
  if (header.has_messages) return sentences(t('reason-vote.last-change', { round }), result);
  const heard = heardBy(run, events.time[change] - 1, node);
  const votes = heard.flatMap(({ from, value }) => (value === null ? [] : { from, value }));
  const unknown = heard.filter(({ value }) => value === null).map(({ from }) => from);
  return sentences(
    votes.length > 0
      ? t('reason-vote', { round, count: votes.length, votes: votesText(header, votes) })
      : t('reason-vote.last-change', { round }),
    unknown.length > 0
      ? t('reason-vote.unknown', { who: nodesText(header, unknown) })
      : ruleText(header, votes),
    result,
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
  // A node that has decided counts no more votes.
  const last = Math.min(tick, index.decidedAt(node) ?? tick);
  const isRecorded = trace.header.has_messages && hasStates(trace, last);
  const stable = Number(trace.header.settings.stable);
  return sentences(
    isRecorded ? lastVote(run, last, node) : lastChange(run, last, node),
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
  const [node, round] = [events.node[event], events.round[event]];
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
