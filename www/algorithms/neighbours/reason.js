// Explains a node's value in a vote, for the tab "Details": the votes that it counted, and the
// result. Both are read from the trace.

import { t } from '../../i18n/index.js';
import { neighboursOf } from '../../trace/run.js';
import { sentences } from '../../ui/events.js';
import { nodesText } from '../../ui/names.js';
import { valueText } from '../../ui/values.js';
import { votesText } from '../../views/details/reason.js';
import { lastTurn, notesOn } from './turns.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Vote } from '../../views/details/reason.js' */
/** @import { Turn } from './turns.js' */

/**
 * A message as a vote: its sender and its value.
 * @param {Run} run
 * @param {number} id a message
 * @returns {Vote}
 */
export const voteIn = ({ trace: { messages } }, id) => ({
  from: messages.from[id],
  value: messages.value[id],
});

/**
 * Describes the votes that a node counted when it updated its value in one round, and which
 * neighbours were silent.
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
  );
}

/**
 * Explains a node's value by the last round in which it counted votes. If the trace has no
 * messages, it records only the rounds in which the node's value changed.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
export function reasonOf(run, tick, node) {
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
