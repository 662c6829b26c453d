// Kinds and fields of messages reach the page through the trace. Expected texts are those that
// CPython prints for the same values.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LIGHT_PALETTE } from '../../../www/draw/palette.js';
import { serializeSvg, svgPen } from '../../../www/draw/svg.js';
import { toCsvChunks } from '../../../www/trace/csv.js';
import { readMessageFields, fieldsText, messageKind } from '../../../www/trace/fields.js';
import { plainText } from '../../../www/ui/values.js';
import { eventText } from '../../../www/ui/events.js';
import { storeAt, inspect, stagePicture } from '../support/store.js';

/** @import { Run } from '../../../www/trace/run.js' */

/** @param {string} scenario */
function open(scenario, share = 1) {
  const store = storeAt(`v=2&${scenario}`, share);
  const run = /** @type {Run} */ (store.run());
  assert.equal(run.report.output?.error ?? null, null);
  return { store, run, trace: run.trace };
}

/** @param {string} lines of the function `start` */
const program = (lines, settings = 'alg=program&n=2&t=0') =>
  `${settings}&py=${encodeURIComponent(`def start(me):\n    ${lines}\n`)}`;

/**
 * @param {Run} run
 * @returns {string}
 */
const log = (run) =>
  Array.from({ length: run.trace.events.length }, (_, event) =>
    plainText(eventText(run, event)),
  ).join('\n');

test('a message without a value shows its kind and fields everywhere', () => {
  const { store, run, trace } = open(program("me.send(1 - me.id, kind='Ask', last=(1, 'x'))"), 0.3);
  assert.deepEqual(readMessageFields(trace, 0), [['last', { tuple: [1, 'x'] }]]);
  assert.match(log(run), /sent “Ask” to Node 1\. The message also contains last=\(1, 'x'\)\./i);
  assert.doesNotMatch(log(run), /\?/);
  const card = inspect(store, { kind: 'message', id: 0 });
  assert.match(card, /<code>Ask<\/code>.*<dt>last<\/dt>.*<code>\(1, 'x'\)<\/code>/s);
  assert.match([...toCsvChunks(trace)].join(''), /,Ask,+"\{""kind"":""Ask"",""last"":/);
  const drawn = stagePicture(store, { width: 900, height: 700 });
  assert.ok(drawn);
  const { pen, tree } = svgPen(drawn.size, LIGHT_PALETTE);
  drawn.draw(pen);
  assert.match(serializeSvg(tree), />Ask</);
});

test('fields keep their types and their order', () => {
  const fields =
    `z=None, y=[True, 1.5, -2], x=(1,), w={1: {2, 3}, (): set()}, v="it's ä", ` +
    'u=9007199254740993, kind=7';
  assert.equal(
    fieldsText(readMessageFields(open(program(`me.broadcast(${fields})`)).trace, 0)),
    fields,
  );
});

test('built-in protocols name their kinds, and the time to live falls with each hop', () => {
  const kinds = (/** @type {string} */ scenario) =>
    open(scenario).trace.header.message_kinds.map(({ name }) => name);
  assert.deepEqual(kinds('alg=om&n=4&m=1'), ['order', 'relay']);
  assert.deepEqual(kinds('alg=ben-or&n=6&t=1'), ['report', 'proposal']);
  const { trace } = open('alg=gossip&n=6&gossip=push&ttl=2&payments=1');
  const hops = Array.from(trace.messages.round).flatMap((hop, id) =>
    messageKind(trace, id) === 'item'
      ? `${hop}:${new Map(readMessageFields(trace, id)).get('ttl')}`
      : [],
  );
  assert.deepEqual([...new Set(hops)], ['1:2', '2:1', '3:0']);
});

test('a program may use a kind of the same name as gossip', () => {
  const { run, trace } = open(program("me.broadcast(kind='item', term=3)", 'alg=program&n=3'));
  const last = trace.messages.length - 1;
  assert.equal(messageKind(trace, last), 'item');
  assert.match(log(run), /“item”.*term=3/);
});

test('too many kinds and too long fields end the recording, not the run', () => {
  const { store, trace } = open(
    program(
      "long = 'x' * 1000\n    for i in range(300): me.broadcast(kind=str(i), text=long)",
      'alg=program&n=5&t=0',
    ),
  );
  assert.equal(trace.messages.length, 300 * 5 * 4);
  assert.ok(trace.fields_utf8.length <= 4_000_000);
  assert.deepEqual(readMessageFields(trace, 299 * 4)[0], ['kind', '299']);
  const card = (/** @type {number} */ id) => inspect(store, { kind: 'message', id });
  assert.doesNotMatch(card(0), /so long that/);
  assert.match(card(5999), /so long that/);
});

test('altered, duplicated and injected messages have the kind and fields that arrive', () => {
  const faults =
    "alter-0-to-1-msg-1(kind='B', x=2),duplicate-1-to-0-msg-1-by-5ms" +
    ",inject-1-to-0-round-2-says-b-at-0.1ms(kind='C')";
  const { trace } = open(
    program(
      "me.broadcast(kind='A', x=1)",
      `alg=program&n=2&t=0&schedule=${encodeURIComponent(faults)}`,
    ),
  );
  const all = Array.from(
    trace.messages.from,
    (from, id) => `${from} ${messageKind(trace, id)}(${fieldsText(readMessageFields(trace, id))})`,
  );
  assert.deepEqual(all.sort(), ['0 B(x=2)', '1 A(x=1)', '1 A(x=1)', '1 C()']);
});
