// Explains why a node of Ben-Or holds its value: the proposals that it counted, and what followed.

import { t } from '../../i18n/index.js';
import { NO_PROPOSAL } from '../../trace/votes.js';
import { joinSentences } from '../../ui/events.js';
import { valueText } from '../../ui/values.js';
import { groupByValue, lastEvent, liesText } from '../../views/details/reason.js';
import { voteIn } from '../neighbours/reason.js';

/** @import { Run } from '../../trace/run.js' */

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
  // The trace has no messages from a node to itself, so add the node's own proposal if the others
  // fall short of the quorum.
  const { variant, miss, f } = header.settings;
  const awaited = header.n - Number(variant === 'course' ? miss : f);
  const own = { from: node, value: run.index.votes.proposal(round, node) ?? events.value[event] };
  return { ids, votes: votes.length < awaited ? [...votes, own] : votes };
}

/**
 * Explains a node's value by the round in which it decided, or else by the last round in which it
 * adopted a value or tossed a coin.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
export function reasonOf(run, tick, node) {
  const { header, events } = run.trace;
  const decision = lastEvent(run, tick, node, ['decide']);
  const last = decision ?? lastEvent(run, tick, node, ['hold', 'toss']);
  const open = decision === undefined && t('reason-undecided');
  if (last === undefined || events.round[last] === 0)
    return joinSentences(
      t('reason-input', { value: valueText(header, header.inputs[node]) }),
      open,
    );
  const round = events.round[last];
  const { ids, votes } = proposalsBefore(run, last);
  const parts = groupByValue(votes).map(([value, { length: count }]) =>
    value === NO_PROPOSAL
      ? t('reason-proposals.empty', { count })
      : t('reason-proposals.value', { count, value: valueText(header, value) }),
  );
  const hasTossed = run.index.votes.toss(round, node) !== null;
  const result = decision !== undefined ? 'decides' : hasTossed ? 'tosses' : 'adopts';
  return joinSentences(
    t('reason-proposals', { round, proposals: parts.join('; ') }),
    t(`reason-proposals.${result}`, { value: valueText(header, events.value[last]) }),
    liesText(run, ids),
    open,
  );
}
