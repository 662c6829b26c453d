// Provides the building blocks for the "reason" at the top of the "Details" tab: a few sentences
// that explain why a node has its value. A reason uses the markup of `coloredText`, and states only
// facts that are in the trace.

import { groups, sort } from 'd3-array';
import { t } from '../../i18n/index.js';
import { eventKind, readCell } from '../../trace/decode.js';
import { truncate } from '../../trace/fields.js';
import { changesUpTo } from '../../trace/node-state.js';
import { readEvent, eventText, joinSentences } from '../../ui/events.js';
import { nodesPhrase, sentenceAbout, timeText } from '../../ui/names.js';
import { valueText } from '../../ui/values.js';

/** @import { Header } from '../../pkg/types.js' */
/** @import { Run } from '../../trace/run.js' */

/** @typedef {{ from: number, value: number }} Vote */

/** The names of timers and fields are truncated to this many characters. */
export const NAME_LENGTH_MAX = 32;

/**
 * Groups votes by the value that they are for.
 * @template {Pick<Vote, 'value'>} T
 * @param {T[]} votes
 * @returns {[number, T[]][]} pairs of a value and its votes, with the largest group first
 */
export const groupByValue = (votes) =>
  sort(
    groups(votes, ({ value }) => value),
    ([, group]) => -group.length,
  );

/**
 * Describes who voted for what, such as "node 1 and node 4 say A; node 2 says B".
 * @param {Header} header
 * @param {Vote[]} votes
 * @param {typeof nodesPhrase} [namesOf]
 */
export function votesText(header, votes, namesOf = nodesPhrase) {
  const parts = groupByValue(votes).map(([value, group]) => {
    const senders = group.map(({ from }) => from);
    const args = { who: namesOf(header, senders), value: valueText(header, value) };
    return t('reason-says', { ...args, count: senders.length });
  });
  return parts.join('; ');
}

/**
 * Returns sentences that name the senders who lied in the given messages, and the senders whose
 * messages were altered or injected by a fault.
 * @param {Run} run
 * @param {number[]} ids
 */
export function liesText({ trace: { header, messages }, index }, ids) {
  /**
   * @param {string} key
   * @param {number[]} messageIds message ids
   */
  function sendersText(key, messageIds) {
    const senders = [...new Set(messageIds.map((id) => messages.from[id]))];
    return sentenceAbout(header, key, senders);
  }
  const alteredIds = ids.filter(index.isAltered);
  return joinSentences(
    sendersText('reason-lies', ids.filter(index.isLie)),
    sendersText('reason-altered', alteredIds),
  );
}

/**
 * Returns a node's last event up to `tick`. Only events of the given kinds count, such as `hold`,
 * `toss` or `decide`.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 * @param {string[]} kinds
 */
export const lastEvent = ({ trace, index }, tick, node, kinds) =>
  index.stateEvents(node, 0, tick).findLast((id) => kinds.includes(eventKind(trace, id)));

/**
 * Describes what triggered an event of a program: an earlier event or a timer. Empty if that is
 * unknown.
 * @param {Run} run
 * @param {number} id an event
 */
function causeText(run, id) {
  const { trace } = run;
  const { tick, node } = readEvent(run, id);
  const cause = readCell(trace.events.cause, id);
  if (cause !== null) return t('reason-program.cause', { event: eventText(run, cause) });
  const firedTimers = changesUpTo(trace, tick, node).filter(
    (change) => change.kind === 'timer_fired' && change.tick === tick,
  );
  if (firedTimers.length !== 1) return '';
  return t('reason-program.timer', { name: truncate(firedTimers[0].name, NAME_LENGTH_MAX) });
}

/**
 * Explains how a node in a Python program got its value. The trace does not record the program's
 * logic, so the text says only when this happened and which event the node was handling.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
export function programReason(run, tick, node) {
  const { header, events } = run.trace;
  const decision = lastEvent(run, tick, node, ['decide']);
  const id = decision ?? lastEvent(run, tick, node, ['hold']);
  const isUndecided = decision === undefined && run.index.votes.deciders.includes(node);
  const undecidedText = isUndecided && t('reason-undecided');
  if (id === undefined) return joinSentences(undecidedText);
  const args = { value: valueText(header, events.value[id]), time: timeText(events.time[id]) };
  if (id !== decision && events.round[id] === 0)
    return joinSentences(t('reason-input', args), undecidedText);
  const valueSentence = t(
    id === decision ? 'reason-program.decides' : 'reason-program.takes',
    args,
  );
  return joinSentences(valueSentence, causeText(run, id), undecidedText);
}
