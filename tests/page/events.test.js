// The search in the log finds the next and the previous event with a text, ignores case, and
// searches a long log in pieces.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { eventText } from '../../www/ui/events.js';
import { plainText } from '../../www/ui/values.js';
import { findEvent } from '../../www/views/events.js';
import { load } from './support/store.js';

const SEVEN = load('v=2&alg=om&n=7&t=2&rule=flat');
const sentence = (/** @type {number} */ event) => plainText(eventText(SEVEN, event));

test('a message without a kind or a value is named by its fields', () => {
  const py = 'def start(me):\n    me.send(1 - me.id, origin=me.id)\n';
  const run = load(`v=2&alg=program&n=2&py=${encodeURIComponent(py)}`);
  const all = Array.from(run.trace.events.time, (_, event) => plainText(eventText(run, event)));
  assert.ok(all.includes('Node 0 sent “origin=0” to node 1.'), all.join('\n'));
});

test('a search finds the next and the previous event, and continues at the other end', () => {
  const { length } = SEVEN.trace.events;
  const all = Array.from({ length }, (_, event) => event).filter((event) =>
    sentence(event).toLowerCase().includes('general 2 decided'),
  );
  assert.equal(all.length, 1);
  for (const from of [0, all[0], all[0] + 1, length - 1, length, -1]) {
    for (const step of /** @type {const} */ ([1, -1])) {
      const found = findEvent(SEVEN, ' GENERAL 2 Decided', { from, step });
      assert.equal(found.event, all[0], `${from} by ${step}`);
    }
  }
});

test('repeated searches find each matching event once', () => {
  const { length } = SEVEN.trace.events;
  const lies = Array.from({ length }, (_, event) => event).filter((event) =>
    sentence(event).includes('This is a lie'),
  );
  assert.ok(lies.length > 20);
  for (const step of /** @type {const} */ ([1, -1])) {
    const met = [];
    let from = step === 1 ? 0 : length - 1;
    while (met.length < lies.length) {
      const { event } = findEvent(SEVEN, 'This is a lie', { from, step });
      assert.notEqual(event, null);
      met.push(event);
      from = Number(event) + step;
    }
    assert.deepEqual(step === 1 ? met : met.reverse(), lies);
  }
});

test('a search finds neither a missing text nor the empty text', () => {
  const how = /** @type {const} */ ({ from: 0, step: 1 });
  const { length } = SEVEN.trace.events;
  assert.deepEqual(findEvent(SEVEN, 'no such words', how), { event: null, searched: length });
  assert.deepEqual(findEvent(SEVEN, '  ', how), { event: null, searched: 0 });
  assert.deepEqual(findEvent(SEVEN, 'no such words', { ...how, limit: 10 }), {
    event: null,
    searched: 10,
  });
});
