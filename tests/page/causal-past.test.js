// Why something happened, compared with slow and simple definitions: among generals a message led
// to a decision if it was relayed to the general who decides; among peers if it happened before, by
// Lamport's definition.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { questionOf, whyButton } from '../../www/ui/why.js';
import { plainText } from '../../www/ui/values.js';
import { reduce } from '../../www/store/reducer.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { absent } from '../../www/trace/decode.js';
import { decisionEvent, causalPastOf } from '../../www/trace/causal-past.js';
import { load } from './support/store.js';

/** @import { Run } from '../../www/trace/run.js' */

/** @param {Uint8Array} flags @returns {number[]} */
const set = (flags) => Array.from(flags, (on, i) => (on ? i : -1)).filter((i) => i >= 0);

test('a message led to a general’s decision if it was relayed to that general', () => {
  for (const text of [
    'v=2&alg=om&n=7&t=2&rule=flat',
    'v=2&alg=om&n=6&m=3&faulty=0,4&strategy=split',
  ]) {
    const known = load(text);
    const {
      trace: { messages, header },
      index,
    } = known;
    const ways = Array.from({ length: messages.length }, (_, id) =>
      [...index.path(id), messages.to[id]].join('.'),
    );
    for (let node = 1; node < header.n; node++) {
      const past = causalPastOf(known, decisionEvent(known, node, header.ticks));
      const mine = ways.filter((_, id) => messages.to[id] === node);
      const led = ways.flatMap((way, id) =>
        mine.some((end) => end === way || end.startsWith(`${way}.`)) ? [id] : [],
      );
      assert.deepEqual(set(past?.messages ?? new Uint8Array()), led, `${text} ${node}`);
      assert.equal(past?.count, led.length);
    }
  }
});

/** All rows before a row, by Lamport: of the same node, or the cause. @param {Run} known
 * @param {number} event @returns {Set<number>} */
function before({ trace: { header, events } }, event) {
  const found = new Set([event]);
  const heard = header.kinds.indexOf('arrive');
  /** @type {number[][]} what each node heard, in the order of time */
  const heardBy = Array.from({ length: header.n }, () => []);
  events.kind.forEach((kind, one) => {
    if (kind === heard) heardBy[events.node[one]].push(one);
  });
  for (const one of found) {
    if (events.cause[one] !== absent(events.cause)) found.add(events.cause[one]);
    const acts = !['arrive', 'depart', 'lose', 'cut'].includes(header.kinds[events.kind[one]]);
    for (const other of acts ? (heardBy[events.node[one]] ?? []) : []) {
      if (other >= one) break;
      found.add(other);
    }
  }
  return found;
}

test('among nodes all that a node heard before led to what it holds', () => {
  for (const text of [
    'v=2&alg=neighbours&n=9&graph=random&t=2&update=sync&seed=4&rounds=20',
    'v=2&alg=ben-or&n=6&t=1&strategy=split',
    'v=2&alg=majority&n=5&t=1&stop=decided&rounds=9',
  ]) {
    const known = load(text);
    const { events, header } = known.trace;
    let asked = 0;
    for (let node = 0; node < header.n; node++) {
      const event = decisionEvent(known, node, header.ticks);
      if (event === null) continue;
      asked++;
      const past = causalPastOf(known, event);
      const rowsFound = set(past?.events ?? new Uint8Array());
      assert.deepEqual(
        rowsFound,
        [...before(known, event)].sort((a, b) => a - b),
        `${text} ${node}`,
      );
      assert.ok(rowsFound.every((one) => one <= event && events.time[one] <= events.time[event]));
    }
    assert.ok(asked > 0, text);
  }
});

test('silence that a general noticed belongs to the past of its decision', () => {
  const known = load('v=2&alg=om&n=5&t=1&strategy=silent');
  const { events, header } = known.trace;
  const past = causalPastOf(known, decisionEvent(known, 1, header.ticks));
  const silent = set(past?.events ?? new Uint8Array()).filter(
    (event) => header.kinds[events.kind[event]] === 'silence',
  );
  assert.equal(silent.length, 1);
  assert.ok(silent.every((event) => events.node[event] === 1));
});

test('for a node without a decision the question is why it holds its value now', () => {
  const known = load('v=2&alg=neighbours&n=25&graph=random&t=5&values=4&update=sync');
  const { header, events } = known.trace;
  const asked = Array.from({ length: header.n }, (_, node) =>
    decisionEvent(known, node, header.ticks),
  ).filter((event) => event !== null);
  assert.ok(asked.length > 5);
  for (const event of asked) {
    assert.equal(header.kinds[events.kind[event]], 'hold');
    assert.match(plainText(questionOf(known, event)), /^Why does node \d+ hold [A-D]\?$/);
  }
  assert.equal(decisionEvent(known, 0, 0), null, 'what a node starts with has no past');
});

test('there is no question about a node that ends without a value', () => {
  const known = load('v=2&alg=gossip&n=4');
  const event = decisionEvent(known, 0, known.trace.header.ticks) ?? assert.fail();
  assert.equal(whyButton(/** @type {any} */ (null), known, event), null);
});

test('a question stays while something else is selected, and ends when nothing is', () => {
  const asked = [
    { type: 'select', target: { kind: 'node', id: 3 } },
    { type: 'why', event: 40 },
  ];
  const state = /** @type {any[]} */ (asked).reduce(reduce, INITIAL_STATE);
  assert.equal(state.why, 40);
  const other = reduce(state, { type: 'select', target: { kind: 'message', id: 2 } });
  assert.equal(other.why, 40);
  assert.equal(reduce(other, { type: 'select', target: null }).why, null);
});
