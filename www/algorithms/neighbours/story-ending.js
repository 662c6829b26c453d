// Sentences for the end of a vote's Story: what further rounds would bring, and the choices of the
// model on which the result depends.

import { mode } from 'd3-array';
import { t } from '../../i18n/index.js';
import { eventsByKind } from '../../trace/events-by-kind.js';
import { listNeighbours } from '../../trace/run.js';
import { nodePhrase } from '../../ui/names.js';
import { valueText } from '../../ui/values.js';
import { countFinishedRounds } from './turns.js';

/** @import { Run } from '../../trace/run.js' */

/**
 * What a node of a sampled vote does if it draws only neighbours with one other value. Null if a
 * vote can be lost or late, or a node can stop, because then nothing is predicted.
 * @param {Run['trace']['header']} header
 */
function predictReaction({ settings }) {
  const { sample, own_vote, rule, tie, stop, schedule, loss, churn, network } = settings;
  const isUnreliable = schedule || Number(loss) || Number(churn) || network !== 'ideal';
  if (!sample || stop !== 'agreed' || isUnreliable) return null;
  if (sample !== '1' || own_vote === 'off') return 'follows';
  if (rule !== 'plurality' || tie === 'own') return 'keeps';
  return tie === 'first' ? 'follows' : 'varies';
}

/**
 * Explains why a sampled vote without faults can never reach agreement, if no draw matters any
 * more. The core looks for cycles only in votes without draws.
 * @param {Run} run
 */
export function deadlockText(run) {
  const { header } = run.trace;
  const reaction = predictReaction(header);
  if (!reaction || header.faulty.length > 0) return '';
  const round = countFinishedRounds(run, Infinity);
  const values = header.inputs.map((_, node) => run.index.votes.valueAfterRound(round, node));
  if (new Set(values).size < 2) return '';
  if (reaction === 'keeps') return t('story-deadlock.keeps');
  // A complete graph lists no edges. It is bipartite only with two nodes.
  if (header.complete && header.n > 2) return '';
  const edges = header.complete ? [[0, 1]] : header.edges;
  if (edges.every(([a, b]) => values[a] === values[b])) return t('story-deadlock.apart');
  /** @type {typeof values} the value of each node's first neighbour */
  const neighbourValues = [];
  const isForced = edges.every(
    ([a, b]) =>
      (neighbourValues[a] ??= values[b]) === values[b] &&
      (neighbourValues[b] ??= values[a]) === values[a],
  );
  const swaps = isForced && reaction === 'follows' && header.settings.update === 'sync';
  return swaps ? t('story-deadlock.swaps') : '';
}

/**
 * For a vote that has ended in agreement: names a liar that is certain to undo it, because it always
 * tells a neighbour the same other value.
 * @param {Run} run
 */
export function undoneAgreementText({ trace: { header }, index: { votes, faults } }) {
  const { strategy } = header.settings;
  if (!['stubborn', 'split'].includes(strategy) || predictReaction(header) !== 'follows') return '';
  const agreed = votes.heldValue(header.ticks, votes.correctNodes[0]);
  for (const liar of header.faulty) {
    const lie = listNeighbours(header, liar)
      .filter((node) => !faults.isEverFaulty(node))
      .map((node) => (strategy === 'split' ? node % 2 : header.inputs[liar]))
      .find((value) => value !== agreed);
    if (lie !== undefined)
      return t('story-relapse', { node: nodePhrase(header, liar), value: valueText(header, lie) });
  }
  return '';
}

/**
 * For a sampled vote that has ended in agreement: says so if a rarer value has won. Its verdicts do
 * not, because there every starting value is valid.
 * @param {Run} run
 */
export function rarerWinnerText({ trace: { header }, index: { votes } }) {
  if (!header.settings.sample || header.faulty.length > 0) return '';
  const winner = Number(votes.heldValue(header.ticks, 0));
  const leader = mode(header.inputs);
  const count = (/** @type {number} */ value) =>
    header.inputs.filter((one) => one === value).length;
  const names = { one: valueText(header, winner), other: valueText(header, leader) };
  return (
    count(winner) < count(leader) && t('votes-violation.not_most_common', { ...names, faulty: 0 })
  );
}

/**
 * On a ring, two different votes are always a tie. So agreement there can be the work of the tie
 * rule, and not of majorities.
 * @param {Run} run
 */
export function ringText({ trace: { header } }) {
  const { graph, edges, sample, own_vote, rule, tie } = header.settings;
  const hasTwoVotes = graph === 'ring' && !edges && header.n > 2 && !sample && own_vote === 'off';
  return hasTwoVotes && rule === 'plurality' && tie === 'first' && t('story-ring');
}

/**
 * For a vote that has ended in agreement: says that the observer has stopped it despite faulty
 * nodes.
 * @param {Run} run
 */
export const observerText = ({ trace: { header }, report }) =>
  header.settings.stop === 'agreed' &&
  header.faulty.length > 0 &&
  !report.limit &&
  t('story-observer');

/**
 * Explains that a node keeps counting a neighbour's last vote. Only shown if crashes, lost messages
 * or silent liars can keep new votes from arriving.
 * @param {Run} run
 */
export const lastVoteText = ({ trace }) =>
  trace.header.turn_ticks !== undefined &&
  eventsByKind(trace).events('crash', 'offline', 'lose', 'withhold').length > 0 &&
  t('story-last-vote');
