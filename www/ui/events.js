// The one way to turn an event, a row of the trace, into a sentence. The kind of the event names a
// message of events.ftl, and its circumstances choose a variant of that message.

import { html } from 'lit';
import { has, t } from '../i18n/index.js';
import { upperBound } from '../trace/binary-search.js';
import { present } from '../trace/decode.js';
import { clipped, fieldsOf, fieldsText, programKindOf, valueFieldOf } from '../trace/fields.js';
import { memoizeWeak } from '../trace/memoize.js';
import { itemsIn, messageTypeOf } from '../trace/message-types.js';
import { valueName } from '../trace/votes.js';
import { itemName, namesIn, nodeNamesOf, timeText } from './names.js';
import { coloredText, markedValue, shape } from './values.js';
import { tickOf } from '../trace/time.js';

/** @import { Printed } from '../pkg/types.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { Store } from '../store/store.js' */
/** @typedef {ReturnType<typeof eventOf>} RunEvent */

/** The most characters of fields in a sentence. */
const FIELDS_MAX = 200;
/** A sentence does not mention a shorter wait in an inbox. */
const WAIT_TICKS_MIN = 100;
/** The kinds of events and the types of messages that are about a block. */
const ABOUT_BLOCK = ['mine', 'head', 'reorganise', 'block', 'block_request'];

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
    type: message !== null && index.network ? messageTypeOf(trace, message) : '',
    about: present(rows.about, row) ?? ofMessage('about'),
    letter: valueName(header, present(rows.value, row) ?? ofMessage('value')),
    held: valueName(header, ofMessage('held')),
    lie: message !== null && index.isLie(message),
  };
}

/** @param {Run} run @param {RunEvent} event
 * @returns {number[]} whose words a message passes on, the origin first */
function sourcesOf({ index }, { message }) {
  return message === null ? [] : index.path(message).slice(0, -1);
}

/** @param {Run} run @param {RunEvent} event
 * @returns {string[]} the variants of a sentence that fit, the most specific first */
function variantsOf(run, event) {
  const { trace, index } = run;
  const { row, node, peer, message, type, about, letter, lie } = event;
  const generals = trace.header.commander !== null;
  const relay = sourcesOf(run, event).length > 0;
  const proposal = index.votes && message !== null && trace.messages.phase[message] === 2;
  return [
    index.faults.detail(row)?.payload && 'payload',
    generals && lie && (relay ? 'false-relay' : 'false-order'),
    relay && 'relay',
    message !== null && programKindOf(trace, message) && 'named',
    proposal && !valueFieldOf(trace, message) && (letter === 'u' ? 'no-proposal' : 'proposal'),
    type,
    index.votes && trace.rows.round[row] === 0 && 'start',
    index.votes?.hasRounds && 'round',
    index.network && !index.items?.item(about ?? -1) && 'no-item',
    index.items?.item(about ?? -1)?.versions.length === 2 && 'conflict',
    (peer === null || peer === node) && 'alone',
    node === trace.header.commander && 'commander',
    generals && 'generals',
    index.network && 'network',
  ].flatMap((variant) => variant || []);
}

/** @param {Run} run @param {number | null} id @param {number} [subject] a miner to leave out */
export function blockText({ trace, index: { chain } }, id, subject) {
  const block = chain?.blocks[chain.positionOf(id ?? -1) ?? -1];
  if (!block) return t('event-block.unknown');
  const miner = nodeNamesOf(trace.header).name(block.miner);
  return t(block.miner === subject ? 'event-block.own' : 'event-block', {
    height: block.height,
    miner,
  });
}

/** @param {Run} run @param {number} message @returns {string} empty if nobody signed it */
export function signersText({ trace, index }, message) {
  const names = index.signers(message).map(nodeNamesOf(trace.header).name);
  if (names.length === 0) return '';
  const signers = names.reduce((earlier, next) => t('event-signed.chain', { earlier, next }));
  return t('event-signed', { signers });
}

/** What sentences about payments and blocks need. A value is a version of a payment there.
 * @param {Run} run @param {RunEvent} event @param {string} letter */
function networkArguments(run, { kind, tick, node, message, type, about }, letter) {
  const { header, messages } = run.trace;
  const isBlock = ABOUT_BLOCK.includes(kind) || ABOUT_BLOCK.includes(type);
  const payment = isBlock ? null : run.index.items?.item(about ?? -1);
  const item = payment ? itemName(namesIn(header), payment) : 'none';
  const waited = message === null ? 0 : tick - messages.arrived[message];
  return {
    item,
    value: t('event-version', { letter, item, value: markedValue(header, letter) }),
    block: isBlock ? blockText(run, about, node) : null,
    count: message === null ? 0 : itemsIn(run.trace, message).length,
    waited: waited < WAIT_TICKS_MIN ? 'none' : timeText(waited),
    a: markedValue(header, 'a'),
    b: markedValue(header, 'b'),
    amountA: payment?.versions[0].diff,
    amountB: payment?.versions[1]?.diff,
  };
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
  const sources = sourcesOf(run, event).map(name);
  const detail = index.faults.detail(row);
  return {
    node: name(node),
    peer: peer === null || peer === node ? t('event-itself') : name(peer),
    sender: message === null ? null : name(trace.messages.from[message]),
    source: sources.at(-1),
    claim: sources.reduce(
      (claim, source) =>
        t(claim ? 'event-claim.nested' : 'event-claim', { node: source, claim, value }),
      '',
    ),
    kind: message === null ? '' : programKindOf(trace, message),
    letter: letter ?? 'u',
    value,
    held: markedValue(trace.header, held),
    changed: letter !== held,
    round: (kind === 'decide' && index.votes?.decidedIn(node)) || trace.rows.round[row],
    side: detail?.side.map(name).join(', '),
    payload: detail?.payload,
    ...(index.network && networkArguments(run, event, letter ?? 'u')),
  };
}

/** What happened, with the markup of coloredText. @param {Run} run @param {number} row */
export function eventText(run, row) {
  const event = eventOf(run, row);
  const variants = variantsOf(run, event);
  /** @type {import('../i18n/index.js').Arguments} */
  const args = argumentsOf(run, event);
  const format = (/** @type {string} */ id) =>
    t(variants.map((variant) => `${id}.${variant}`).find(has) ?? id, args);
  args.content = args.kind ? format('event-content') : args.value;
  args.message = format('event-message');

  const { kind, message, lie } = event;
  const sentence = format(`event-${kind}`);
  if (message === null || (kind !== 'send' && kind !== 'arrive')) return sentence;
  // The sentences about orders, payments and blocks already say what is in the fields.
  const fields = run.index.votes || args.kind ? fieldsText(fieldsOf(run.trace, message)) : '';
  return sentences(
    sentence,
    lie && format('event-lie'),
    signersText(run, message),
    fields && t('event-fields', { fields: clipped(fields, FIELDS_MAX) }),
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
    @click=${() => store.dispatch({ type: 'seek', t: tick })}>
    ${eventSentence(run, row)}
  </button>`;
}
