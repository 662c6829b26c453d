// Messages of a run that is too large to be traced: the core's answer for one path, and the command
// that requests it, with an engine that the test controls.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parse, pathMessages } from './support/core.js';
import { createQueries } from '../../www/store/commands/queries.js';
import { reduce } from '../../www/store/reducer.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { createStore } from '../../www/store/store.js';

const settle = () =>
  new Promise((resolve) => {
    setImmediate(resolve);
  });
const FAR = 'v=1&alg=om&n=19&m=6&bad=0.14.15.16.17.18&adv=split&order=a';

test('for 175 million messages the core gives the decisions and the messages of one path', () => {
  const { valid, ok } = parse(FAR);
  assert.equal(ok, false);
  assert.equal(valid.cost.messages, '174865860');
  assert.equal(valid.loyal_decisions.agreement, 'held');
  assert.deepEqual(valid.loyal_decisions.decisions.slice(13), ['r', null, null, null, null, null]);
  const order = pathMessages(FAR, [0]);
  assert.deepEqual(order.rows.map((/** @type {any} */ { says }) => says).slice(0, 4), [
    'r',
    'a',
    'r',
    'a',
  ]);
  const last = pathMessages(FAR, [0, 1, 2, 3, 4, 5, 6]);
  assert.deepEqual([last.rows.length, last.messages, last.goes_on], [12, '160392960', false]);
  assert.ok(
    last.rows.every((/** @type {any} */ { says }) => says === 'r'),
    'loyal relays of r',
  );
  assert.throws(() => pathMessages(FAR, [0, 0]), /no such path/);
});

test('a run that is small enough needs no such answer', () => {
  assert.equal(parse('v=1&alg=om&n=4&t=1').valid.loyal_decisions, null);
});

/** A store, and a command whose engine answers when the test says so. */
function stage() {
  /** @type {{ path: number[], resolve: (told: unknown) => void, reject: () => void }[]} */
  const asked = [];
  const engine = {
    request: (/** @type {any} */ { path_messages: { text, path } }) =>
      new Promise((resolve, reject) => {
        assert.equal(text, 'alg=om');
        asked.push({ path, resolve, reject });
      }),
  };
  const store = createStore(reduce, { ...INITIAL_STATE, scenario: 'alg=om' }, (notify) => notify());
  return {
    store,
    asked,
    load: createQueries(store, /** @type {any} */ (engine), async () => {}).loadPathMessages,
  };
}

test('the path that was requested last is shown', async () => {
  const { store, asked, load } = stage();
  load([0]);
  await settle();
  load([0, 2]);
  load([0, 3]);
  asked[0]?.resolve({ path: [0] });
  await settle();
  assert.equal(store.state().pathMessages, null);
  asked[1]?.resolve({ path: [0, 3] });
  await settle();
  assert.deepEqual(store.state().pathMessages?.path, [0, 3]);
  assert.equal(asked.length, 2);
});

test('a path that does not exist changes nothing', async () => {
  const { store, asked, load } = stage();
  load([0]);
  await settle();
  asked[0]?.resolve({ path: [0] });
  await settle();
  load([0, 99]);
  await settle();
  asked[1]?.reject();
  await settle();
  assert.deepEqual(store.state().pathMessages?.path, [0]);
});
