// The one way to turn an event, a row of the trace, into a sentence. The kind of the event names a
// message of events.ftl, and its circumstances choose a variant of that message.

import { html } from 'lit';
import { has, idFor, t } from '../i18n/index.js';
import { upperBound } from '../trace/binary-search.js';
import { present } from '../trace/decode.js';
import { clipped, fieldsOf, fieldsText, programKindOf, valueFieldOf } from '../trace/fields.js';
import { memoizeWeak } from '../trace/memoize.js';
import { valueName } from '../trace/votes.js';
import { nodeNamesOf, timeText } from './names.js';
import { coloredText, markedValue, shape } from './values.js';
import { tickOf } from '../trace/time.js';

/** @import { Printed } from '../pkg/types.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { Store } from '../store/store.js' */
/** @import { Arguments } from '../i18n/index.js' */
/** @typedef {ReturnType<typeof eventOf>} RunEvent */
/**
 * What a family adds to the sentence about an event.
 * @typedef {object} EventWords
 * @property {(string | false)[]} variants of the sentence that fit, the most specific first
 * @property {Arguments} [args]
 * @property {boolean} [hasFields] the sentence already says what is in the message's fields
 */

/** The most characters of fields in a sentence. */
const FIELDS_MAX = 200;

/** Decodes a row. `letter` names the value that is sent or decided, `held` the one that an honest
 * sender would have sent. @param {Run} run @param {number} row */
export function eventOf({ trace, index }, row) {
  const { header, rows, messages } = trace;
  const message = present(rows.message, row);
  const ofMessage = (/** @type {'value' | 'held' | 'about'} */ column) =>
    message === null ? null : present(messages[column], message);
  return {
    row,
    kind: header.kinds[rows.kind[row]],
    tick: rows.time[row],
    node: rows.node[row],
    peer: present(rows.peer, row),
    message,
    about: present(rows.about, row) ?? ofMessage('about'),
    letter: valueName(header, present(rows.value, row) ?? ofMessage('value')),
    held: valueName(header, ofMessage('held')),
    lie: message !== null && index.isLie(message),
  };
}

/** @param {Run['trace']} trace @param {number} message */
const fieldsIn = (trace, message) => clipped(fieldsText(fieldsOf(trace, message)), FIELDS_MAX);

/** The kind that a program gave to a message. One without a kind or a value goes by its fields.
 * @param {Run['trace']} trace @param {number} message */
function nameOf(trace, message) {
  const kind = programKindOf(trace, message);
  if (kind || !trace.header.program || valueFieldOf(trace, message)) return kind;
  const letter = valueName(trace.header, trace.messages.value[message]) ?? 'u';
  return letter === 'u' ? fieldsIn(trace, message) : '';
}

/** @param {Run} run @param {RunEvent} event @param {EventWords} [own]
 * @returns {string[]} the variants of a sentence that fit, the most specific first */
function variantsOf({ trace, index }, { row, node, peer, message }, own) {
  return [
    index.faults.detail(row)?.payload && 'payload',
    message !== null && nameOf(trace, message) && 'named',
    ...(own?.variants ?? []),
    trace.rows.round[row] === 0 && 'start',
    index.votes.hasRounds && 'round',
    (peer === null || peer === node) && 'alone',
  ].flatMap((variant) => variant || []);
}

/** @param {Run} run @param {number} message @returns {string} empty if nobody signed it */
export function signersText({ trace, index }, message) {
  const names = index.signers(message).map(nodeNamesOf(trace.header).name);
  if (names.length === 0) return '';
  const signers = names.reduce((earlier, next) => t('event-signed.chain', { earlier, next }));
  return t('event-signed', { signers });
}

/** The arguments that every sentence about an event can use.
 * @param {Run} run @param {RunEvent} event */
export function argumentsOf(run, event) {
  const { trace, index } = run;
  const { row, kind, node, peer, message, held } = event;
  const { name } = nodeNamesOf(trace.header);
  const letter = kind === 'withhold' ? held : event.letter;
  const data = ['send', 'depart', 'arrive'].includes(kind) && valueFieldOf(trace, message);
  const value = markedValue(trace.header, data ? `${letter?.[0] ?? 'u'}:${data}` : letter);
  const detail = index.faults.detail(row);
  return {
    node: name(node),
    peer: peer === null || peer === node ? t('event-itself') : name(peer),
    sender: message === null ? null : name(trace.messages.from[message]),
    kind: message === null ? '' : nameOf(trace, message),
    letter: letter ?? 'u',
    value,
    held: markedValue(trace.header, held),
    changed: letter !== held,
    round: (kind === 'decide' && index.votes.decidedIn(node)) || trace.rows.round[row],
    side: detail?.side.map(name).join(', '),
    payload: detail?.payload,
  };
}

/** What happened, with the markup of coloredText. @param {Run} run @param {number} row */
export function eventText(run, row) {
  const event = eventOf(run, row);
  const own = run.family.event?.(run, event);
  const variants = variantsOf(run, event, own);
  /** @type {Arguments} */
  const args = { ...argumentsOf(run, event), ...own?.args };
  /** @param {string} name */
  function format(name) {
    const id = idFor(run.trace.header, name);
    return t(variants.map((variant) => `${id}.${variant}`).find(has) ?? id, args);
  }
  args.content = args.kind ? format('event-content') : args.value;
  args.message = format('event-message');

  const { kind, message, lie } = event;
  const sentence = format(`event-${kind}`);
  if (message === null || (kind !== 'send' && kind !== 'arrive')) return sentence;
  const fields = own?.hasFields ? '' : fieldsIn(run.trace, message);
  return sentences(
    sentence,
    lie && format('event-lie'),
    signersText(run, message),
    fields && fields !== args.kind && t('event-fields', { fields }),
  );
}

/** Joins the sentences that apply. @param {...(string | false | null | undefined)} parts */
export const sentences = (...parts) => parts.filter(Boolean).join(' ');

/** A printed line is no event, so that it does not change the digest. It belongs to its node's
 * first row at that tick, or else to the last row up to that tick. */
const printedByRow = memoizeWeak((/** @type {Run} */ { trace: { rows }, report }) => {
  /** @type {Map<number, Printed[]>} */
  const byRow = new Map();
  for (const line of report.output?.printed ?? []) {
    const [first, end] = [
      upperBound(rows.time, tickOf(line) - 1),
      upperBound(rows.time, tickOf(line)),
    ];
    const own = rows.node.subarray(first, end).indexOf(line.node);
    const row = own < 0 ? Math.max(end - 1, 0) : first + own;
    byRow.set(row, [...(byRow.get(row) ?? []), line]);
  }
  return byRow;
});

/** An event and what programs printed with it.
 * @param {Run} run @param {number} row */
export function eventWithOutput(run, row) {
  const { name } = nodeNamesOf(run.trace.header);
  const printed = printedByRow(run).get(row) ?? [];
  return sentences(
    eventText(run, row),
    ...printed.map(({ node, text }) => t('event-printed', { node: name(node), text })),
  );
}

/** The shape of an event's value, its time and its sentence.
 * @param {Run} run @param {number} row */
function eventSentence(run, row) {
  const { letter, tick } = eventOf(run, row);
  const text = coloredText(eventWithOutput(run, row));
  return html`<span class="event-sign value-${letter?.[0]}">${letter && shape(letter)}</span>
    <span class="event-dated">
      <span class="event-when">${timeText(tick)}</span>
      <span class="event-text">${text}</span>
    </span>`;
}

/** An event in a list. It highlights its message under the pointer, and a click goes to its moment.
 * @param {Store} store @param {Run} run @param {number} row */
export function eventButton(store, run, row, { classes = '', isCurrent = false } = {}) {
  const { message, lie, tick } = eventOf(run, row);
  const hover = (/** @type {number | null} */ id) =>
    store.dispatch({ type: 'hover', target: id === null ? null : { kind: 'message', id } });
  return html`<button class="event ${lie ? 'event-lie' : ''} ${classes}" data-row=${row}
    aria-current=${isCurrent}
    @pointerenter=${() => hover(message)} @pointerleave=${() => hover(null)}
    @click=${() => store.dispatch({ type: 'seek', now: tick })}>
    ${eventSentence(run, row)}
  </button>`;
}
