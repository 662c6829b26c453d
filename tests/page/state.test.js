// The page's state: every action makes a new plain object, and the store calls its listeners once a
// frame.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createScheduler } from '../../www/app/animation-frame.js';
import { reduce } from '../../www/store/reducer.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { createStore } from '../../www/store/store.js';

/** @typedef {import('../../www/store/state.js').Action} Action */
/** @typedef {import('../../www/store/state.js').State} State */

const READY = /** @type {State} */ (
  reduce({ ...INITIAL_STATE, phase: 'running' }, { type: 'ready', ticks: 100, n: 4, at: 0 })
);

/**
 * @param {State} state
 * @param {Action[]} actions
 */
const after = (state, ...actions) => actions.reduce(reduce, state);

test('a state can be written as JSON and read again', () => {
  const state = after(
    READY,
    { type: 'select', target: { kind: 'node', id: 2 } },
    { type: 'seek', now: 17 },
  );
  assert.deepEqual(JSON.parse(JSON.stringify(state)), state);
});

test('an action that changes nothing returns the same object', () => {
  assert.equal(reduce(READY, { type: 'seek', now: 0 }).now, 0);
  const sought = reduce(READY, { type: 'seek', now: 5 });
  assert.equal(reduce(sought, { type: 'seek', now: 5 }), sought);
  const chosen = reduce(READY, { type: 'hover', target: { kind: 'message', id: 1 } });
  assert.equal(reduce(chosen, { type: 'hover', target: { kind: 'message', id: 1 } }), chosen);
});

test('the playhead is a whole tick inside the run', () => {
  for (const [asked, got] of [
    [-5, 0],
    [12.4, 12],
    [1e9, 100],
  ]) {
    assert.equal(reduce(READY, { type: 'seek', now: asked }).now, got);
  }
});

test('playing stops at the end, and Play at the end starts again', () => {
  const playing = after(READY, { type: 'play', on: true }, { type: 'tick', now: 60 });
  assert.equal(playing.playing, true);
  const ended = reduce(playing, { type: 'tick', now: 140 });
  assert.deepEqual([ended.playing, ended.now], [false, 100]);
  const again = reduce(ended, { type: 'play', on: true });
  assert.deepEqual([again.playing, again.now], [true, 0]);
});

test('nothing plays unless there is a run', () => {
  assert.equal(reduce(INITIAL_STATE, { type: 'play', on: true }).playing, false);
});

test('a link that names a moment opens there, without the large Play button', () => {
  const state = reduce(INITIAL_STATE, { type: 'ready', ticks: 100, n: 4, at: 40 });
  assert.deepEqual([state.now, state.playing], [40, false]);
});

test('a run that was requested with Play plays as soon as it arrives', () => {
  const state = after(
    INITIAL_STATE,
    { type: 'open', text: 'x', from: 'example', play: true },
    { type: 'ready', ticks: 9, n: 3, at: 0 },
  );
  assert.equal(state.playing, true);
});

test('listeners are called once a frame, with the first state and the last', () => {
  /** @type {((now: number) => void)[]} */
  const asked = [];
  const frame = createScheduler((callback) => asked.push(callback));
  const store = createStore(reduce, READY, frame.paint);
  /** @type {number[][]} */
  const heard = [];
  store.subscribe((state, before) => {
    heard.push([before.now, state.now]);
  });
  store.dispatch({ type: 'seek', now: 1 });
  store.dispatch({ type: 'seek', now: 2 });
  assert.deepEqual([asked.length, heard], [1, []]);
  asked[0](0);
  assert.deepEqual(heard, [[0, 2]]);
});

test('a frame moves time before it paints', () => {
  /** @type {((now: number) => void)[]} */
  const asked = [];
  const frame = createScheduler((callback) => asked.push(callback));
  /** @type {string[]} */
  const order = [];
  frame.paint(() => order.push('paint'));
  frame.update((now) => order.push(`update ${now}`));
  asked[0](7);
  assert.deepEqual(order, ['update 7', 'paint']);
});

test('a listener that another one removes is not called any more', () => {
  const store = createStore(reduce, READY, (notify) => notify());
  /** @type {string[]} */
  const told = [];
  let leave = () => {};
  store.subscribe(() => {
    told.push('panel');
    leave();
  });
  leave = store.subscribe(() => {
    told.push('view');
  });
  store.dispatch({ type: 'view', view: 'log' });
  assert.deepEqual(told, ['panel']);
});
