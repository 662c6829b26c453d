// Provides the closing sentences of a vote's Story, which point out how the result depends on the
// model's assumptions.

import { mode } from 'd3-array';
import { t } from '../../i18n/index.js';
import { eventsByKind } from '../../trace/events-by-kind.js';
import { valueText } from '../../ui/values.js';

/** @import { Run } from '../../trace/run.js' */

/**
 * Returns a sentence that points out when the winner of a sampled vote was not the most common
 * initial value. The verdicts do not mention this, because any initial value is a valid result.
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
 * Returns a sentence that explains agreement on a ring. A node's two neighbours either agree or
 * tie, so agreement may be due to the tie-breaking rule rather than to majorities.
 * @param {Run} run
 */
export function ringText({ trace: { header } }) {
  const { graph, edges, sample, own_vote, rule, tie } = header.settings;
  const hasTwoVotes = graph === 'ring' && !edges && header.n > 2 && !sample && own_vote === 'off';
  return hasTwoVotes && rule === 'plurality' && tie === 'first' && t('story-ring');
}

/**
 * Returns a warning for a run that was stopped as soon as the nodes agreed. Faulty nodes might have
 * undone the agreement if the run had continued.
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
  eventsByKind(trace).has('crash', 'offline', 'lose', 'withhold') &&
  t('story-last-vote');
