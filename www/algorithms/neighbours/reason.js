// Explains in the "Details" tab why a node holds its value. The explanation describes the votes
// that the node counted and their result, as recorded in the trace.

import { groups } from 'd3-array';
import { formatList, t } from '../../i18n/index.js';
import { listNeighbours } from '../../trace/run.js';
import { runningHonestNodes } from '../../trace/votes.js';
import { joinSentences } from '../../ui/events.js';
import { nodesPhrase, sentenceAbout } from '../../ui/names.js';
import { valueText } from '../../ui/values.js';
import { votesText } from '../../views/details/reason.js';
import { lastTurn, turnNotes, countDraws, votesToCount } from './turns.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Vote } from '../../views/details/reason.js' */
/** @import { Turn } from './turns.js' */

/**
 * A message as a vote: its sender and its value.
 * @param {Run} run
 * @param {number} id a message
 * @returns {Vote}
 */
const messageAsVote = ({ trace: { messages } }, id) => ({
  from: messages.from[id],
  value: messages.value[id],
});

/**
 * Names the neighbours that a node drew, such as "node 1 twice and node 4 once".
 * @param {Run} run
 * @param {Turn} turn
 */
function askedText({ trace: { header } }, { asked }) {
  const counts = countDraws(asked);
  if (counts.size === asked.length) return nodesPhrase(header, asked);
  const parts = groups(counts.keys(), (node) => counts.get(node)).map(([times, nodes]) =>
    t('reason-vote.times', { who: nodesPhrase(header, nodes), times }),
  );
  return formatList(parts);
}

/**
 * Describes whom a node asked in a turn, the votes that it counted, and whose votes it lacked.
 * @param {Run} run
 * @param {number} node
 * @param {Turn} turn
 */
function countedText(run, node, turn) {
  const { header } = run.trace;
  const isSampled = turn.asked.length > 0;
  const votes = turn.heard.map((id) => messageAsVote(run, id));
  const args = { round: turn.round, isSampled, asked: askedText(run, turn), count: votes.length };
  if (!header.has_messages) return t('reason-vote.last-change', args);
  const expectedVoters = isSampled ? [...new Set(turn.asked)] : listNeighbours(header, node);
  const silentNeighbours = expectedVoters.filter((id) => votes.every(({ from }) => from !== id));
  return joinSentences(
    t(isSampled ? 'reason-vote.sampled' : 'reason-vote', {
      ...args,
      votes: votesText(header, votes),
    }),
    votes.length > 0 && sentenceAbout(header, 'reason-vote.silent', silentNeighbours),
  );
}

/**
 * Whether a node sends its initial value, whatever its own count of the votes says.
 * @type {(run: Run, tick: number, node: number) => boolean}
 */
export const isStubborn = ({ trace, index }, tick, node) =>
  trace.header.settings.strategy === 'stubborn' && index.faults.isByzantine(tick, node);

/**
 * Explains a node's value by describing the last round in which it counted votes. A trace without
 * messages records only the rounds in which the value changed, so the last of those is used.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
export function explainValue(run, tick, node) {
  const { header } = run.trace;
  if (isStubborn(run, tick, node)) return t('reason-vote.stubborn');
  const turn = lastTurn(run, tick, node);
  const decidedText = run.index.decision(tick, node) !== null && t('reason-vote.decided');
  const input = valueText(header, header.inputs[node]);
  if (!turn) return joinSentences(t('reason-vote.unchanged', { input }), decidedText);
  const { outcome, most: count, total: all, before, after } = turn;
  const [was, is] = [before, after].map((value) => valueText(header, value));
  return joinSentences(
    ...(outcome === 'noise'
      ? [t(`reason-vote.${header.has_messages ? 'noise' : 'last-noise'}`, { round: turn.round })]
      : [countedText(run, node, turn), ...turnNotes(run, turn)]),
    outcome === 'winner' && t('reason-rule', { rule: header.settings.rule, value: is, count, all }),
    t(before === after ? 'reason-vote.keeps' : 'reason-vote.changes', { was, is }),
    decidedText,
  );
}

/**
 * Describes a node's surroundings for screen readers: its neighbours, and the votes that it has
 * received and would count now.
 * @param {Run} run a vote without `sample`, whose trace has messages
 * @param {number} tick
 * @param {number} node
 */
export function surroundingsText(run, tick, node) {
  const { header } = run.trace;
  const neighbours = listNeighbours(header, node);
  const ids = neighbours.map(votesToCount(run, tick, node).messageFrom).filter((id) => id >= 0);
  const votes = ids.map((id) => messageAsVote(run, id));
  const isVoter =
    runningHonestNodes(run, tick).includes(node) && run.index.decision(tick, node) === null;
  return joinSentences(
    sentenceAbout(header, 'reason-neighbours', neighbours),
    isVoter &&
      votes.length > 0 &&
      t('reason-neighbours.votes', { votes: votesText(header, votes) }),
  );
}
