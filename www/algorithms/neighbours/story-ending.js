// Sentences for the end of a vote's Story, about the choices of the model on which the result depends.

import { mode } from 'd3-array';
import { t } from '../../i18n/index.js';
import { eventsByKind } from '../../trace/events-by-kind.js';
import { valueText } from '../../ui/values.js';

/** @import { Run } from '../../trace/run.js' */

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
