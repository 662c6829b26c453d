// Describes the events of a trace in words. Each kind of event has a translation in events.ftl.
// Some have variants, written as Fluent attributes, for example for runs with rounds.

import { bisectRight, group } from 'd3-array';
import { errorText } from '../i18n/core-texts.js';
import { capitalize, hasTranslation, mostSpecificKey, t } from '../i18n/index.js';
import { eventKind, readCell } from '../trace/decode.js';
import {
  truncate,
  readMessageFields,
  fieldsText,
  programMessageKind,
  valueFieldText,
} from '../trace/fields.js';
import { memoizeWeak } from '../trace/memoize.js';
import { finalOutcome } from '../trace/messages.js';
import { sentValue, valueName } from '../trace/votes.js';
import { nodePhraseFor, nodePhrase, nodesPhrase, timeText } from './names.js';
import { valueMarkup } from './values.js';
import { tickOf } from '../trace/time.js';

/** @import { Run } from '../trace/run.js' */
/** @import { Arguments } from '../i18n/index.js' */
/** @typedef {ReturnType<typeof readEvent>} RunEvent */
/**
 * What an algorithm's UI adds to the description of an event.
 * @typedef {object} EventWording
 * @property {(string | false)[]} [variants] the names of the variants (Fluent attributes) of the
 *   event's UI text that apply, the most specific first
 * @property {Arguments} [args] additional arguments for the event's UI text
 * @property {boolean} [hasFields] true if the event's UI text already describes the message's
 *   fields, so they are not appended
 */

/** A message's fields are truncated to this many characters in a description. */
const FIELDS_LENGTH_MAX = 200;

/**
 * Reads one event of the trace into an object. `letter` is the name of the value that is sent or
 * decided, and `held` is the name of the value that an honest sender would have sent.
 * @param {Run} run
 * @param {number} event
 */
export function readEvent({ trace, index }, event) {
  const { header, events, messages } = trace;
  const message = readCell(events.message, event);
  const messageCell = (/** @type {'value' | 'held' | 'about'} */ column) =>
    message === null ? null : readCell(messages[column], message);
  const deviates = message !== null && index.deviates(message);
  const kind = eventKind(trace, event);
  // For a lie, take the value from the message, because the schedule may alter the message after
  // its send event was recorded. An `alter` event shows the value that it set.
  const usesFinalValue = deviates && kind !== 'alter';
  const value = (usesFinalValue ? null : readCell(events.value, event)) ?? messageCell('value');
  return {
    id: event,
    kind,
    tick: events.time[event],
    node: events.node[event],
    peer: readCell(events.peer, event),
    message,
    about: readCell(events.about, event) ?? messageCell('about'),
    letter: valueName(header, value),
    held: valueName(header, messageCell('held')),
    lie: deviates && index.isLie(message),
  };
}

/**
 * @param {Run['trace']} trace
 * @param {number} message
 */
const shortFieldsText = (trace, message) =>
  truncate(fieldsText(readMessageFields(trace, message)), FIELDS_LENGTH_MAX);

/**
 * The name of a program's message in a description: its kind, or its fields if it has neither a
 * kind nor a value.
 * @param {Run['trace']} trace
 * @param {number} message
 */
function programMessageName(trace, message) {
  const kind = programMessageKind(trace, message);
  if (kind || !trace.header.program || valueFieldText(trace, message)) return kind;
  const letter = sentValue(trace, message) ?? 'u';
  return letter === 'u' ? shortFieldsText(trace, message) : '';
}

/**
 * @param {Run} run
 * @param {RunEvent} event
 * @param {EventWording} [algorithmWording]
 * @returns {string[]} the names of the variants (Fluent attributes) of the event's UI text that
 *   apply, the most specific first
 */
function applicableVariants({ trace, index }, { id, node, peer, message }, algorithmWording) {
  return [
    index.faults.detail(id)?.payload && 'payload',
    message !== null && programMessageName(trace, message) && 'named',
    message !== null && index.faults.isDuplicateOrInjected(message) && 'extra',
    ...(algorithmWording?.variants ?? []),
    trace.events.round[id] === 0 && 'start',
    index.votes.hasRounds && 'round',
    (peer === null || peer === node) && 'alone',
  ].flatMap((variant) => variant || []);
}

/**
 * A sentence that lists who signed a message.
 * @param {Run} run
 * @param {number} message
 * @returns {string} empty if nobody signed it
 */
export function signersText({ trace, index }, message) {
  const names = index.signers(message).map(nodePhraseFor(trace.header));
  if (names.length === 0) return '';
  const signers = names.reduce((earlier, next) => t('event-signed.chain', { earlier, next }));
  return t('event-signed', { signers });
}

/**
 * Returns the arguments that the UI text of any event can use, such as the names of its node and
 * its value.
 * @param {Run} run
 * @param {RunEvent} event
 */
function translationArguments(run, event) {
  const { trace, index } = run;
  const { id, kind, node, peer, message, held } = event;
  const name = nodePhraseFor(trace.header);
  const letter = kind === 'withhold' ? held : event.letter;
  const data = ['send', 'depart', 'arrive'].includes(kind) && valueFieldText(trace, message);
  const value = valueMarkup(trace.header, data ? `${letter?.[0] ?? 'u'}:${data}` : letter);
  const detail = index.faults.detail(id);
  return {
    node: name(node),
    peer: peer === null || peer === node ? t('event-itself') : name(peer),
    sender: message === null ? null : name(trace.messages.from[message]),
    kind: message === null ? '' : programMessageName(trace, message),
    letter: letter ?? 'u',
    value,
    held: valueMarkup(trace.header, held),
    changed: letter !== held,
    round: (kind === 'decide' && index.votes.decisionRound(node)) || trace.events.round[id],
    side: detail && nodesPhrase(trace.header, detail.side),
    payload: detail?.payload,
  };
}

/**
 * Describes an event in words. The result contains value markup for `coloredText`.
 * @param {Run} run
 * @param {number} at the index of the event in the trace
 */
export function eventText(run, at) {
  const event = readEvent(run, at);
  const algorithmWording = run.ui.eventWording?.(run, event);
  const variants = applicableVariants(run, event, algorithmWording);
  /** @type {Arguments} */
  const args = { ...translationArguments(run, event), ...algorithmWording?.args };
  /** @param {string} name */
  function format(name) {
    const id = mostSpecificKey(run.trace.header, name);
    return t(variants.map((variant) => `${id}.${variant}`).find(hasTranslation) ?? id, args);
  }
  args.content = args.kind ? format('event-content') : args.value;
  args.message = format('event-message');

  const { kind, message, lie: isLie } = event;
  const sentence = format(`event-${kind}`);
  if (message === null || !['send', 'depart', 'arrive'].includes(kind)) return sentence;
  const fields = algorithmWording?.hasFields ? '' : shortFieldsText(run.trace, message);
  return joinSentences(
    sentence,
    isLie && t('event-lie', args),
    kind === 'arrive' && finalOutcome(run.trace, message) === 'late' && t('details-outcome.late'),
    signersText(run, message),
    fields && fields !== args.kind && t('event-fields', { fields }),
  );
}

/**
 * Joins sentences with spaces, skipping falsy ones.
 * @param {...(string | false | null | undefined)} parts
 */
export const joinSentences = (...parts) => parts.filter(Boolean).join(' ');

/**
 * Maps each event to the lines that programs printed with it. Printing is not an event, so that it
 * does not affect the digest. A line is attached to its node's first event at the same tick, or
 * else to the last event up to that tick.
 */
const printedByEvent = memoizeWeak((/** @type {Run} */ { trace: { events }, report }) =>
  group(report.output?.printed ?? [], (line) => {
    const first = bisectRight(events.time, tickOf(line) - 1);
    const end = bisectRight(events.time, tickOf(line));
    const offset = events.node.subarray(first, end).indexOf(line.node);
    return offset < 0 ? Math.max(end - 1, 0) : first + offset;
  }),
);

/**
 * Describes an event, followed by any lines that Python programs printed during it.
 * @param {Run} run
 * @param {number} event
 */
export function eventTextWithOutput(run, event) {
  const name = nodePhraseFor(run.trace.header);
  const printed = printedByEvent(run).get(event) ?? [];
  return joinSentences(
    eventText(run, event),
    ...printed.map(({ node, text }) => t('event-printed', { node: name(node), text })),
  );
}

/**
 * Describes the error that ended a Python program, and says when and on which node it occurred.
 * @param {Run} run
 * @returns {string} empty if there was no error
 */
export function programFailureText({ report, trace }) {
  const failure = report.output?.error;
  if (!failure) return '';
  const node = capitalize(nodePhrase(trace.header, failure.node));
  const time = timeText(tickOf(failure));
  return `${t('notice-program-failed', { node, time })} ${errorText(failure.error)}`;
}
