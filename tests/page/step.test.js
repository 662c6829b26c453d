// A step leads to the next moment with a new sentence, and playing begins where something happens.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startPlayer } from '../../www/app/player.js';
import { kindOf } from '../../www/trace/fields.js';
import { stepFrom } from '../../www/views/narration/step.js';
import { narrationOf } from '../../www/views/narration/view.js';
import { scenarios } from './support/scenarios.js';
import { storeAt } from './support/store.js';

/** @import { Store } from '../../www/store/store.js' */

/** @param {Store} store @param {number} tick @returns {Store} */
const at = (store, tick) => ({ ...store, state: () => ({ ...store.state(), now: tick }) });

/** @param {Store} store */
const toldBy = (store) => narrationOf(store.state(), store.run(), null);

for (const text of [
  'v=2&alg=ben-or&n=6&t=1',
  'v=2&alg=majority&n=7&t=2&strategy=equivocate',
  'v=2&alg=om&n=4&t=1',
  'v=2&alg=gossip&n=9&t=1&strategy=tamper&payments=4',
]) {
  test(`each step has a new sentence, and steps back visit the same moments: ${text}`, () => {
    const store = storeAt(text, 0);
    const stops = [0];
    for (let count = 0; count < 13; count++) {
      const [from, to] = [stops[count], stepFrom(at(store, stops[count]), 1)];
      if (to === store.state().ticks) break;
      assert.notEqual(toldBy(at(store, to)), toldBy(at(store, from)), `from ${from} to ${to}`);
      stops.push(to);
    }
    assert.ok(stops.length > 3);
    const back = stops.slice(2).map((stop) => stepFrom(at(store, stop), -1));
    assert.deepEqual(back, stops.slice(1, -1));
  });
}

const GREETINGS = ['hello', 'ping', 'pong', 'bye', 'known', 'news'];

test('a network plays from its first payment, not from its first ping', () => {
  for (const [name, text] of scenarios()) {
    if (!/alg=gossip&.*p2psimpy/.test(text)) continue;
    const still = storeAt(text, 0);
    let state = { ...still.state(), playing: true };
    /** @type {((now: number) => void)[]} */
    const updates = [];
    /** @type {Parameters<Store['subscribe']>[0]} */
    let listener = () => {};
    const store = {
      ...still,
      state: () => state,
      dispatch: (/** @type {any} */ { now }) => {
        state = { ...state, now: Math.round(now) };
      },
      subscribe: (/** @type {typeof listener} */ one) => {
        listener = one;
        return () => {};
      },
    };
    startPlayer(store, { update: (task) => updates.push(task), paint() {} }, () => false);
    listener(state, still.state());
    for (let now = 100; now <= 1100; now += 200) updates.pop()?.(now);
    const run = /** @type {NonNullable<ReturnType<Store['run']>>} */ (store.run());
    const types = Array.from(run.trace.messages.queued, (queued, id) =>
      queued <= state.now ? kindOf(run.trace, id) : 'hello',
    );
    assert.ok(
      types.some((type) => !GREETINGS.includes(type)),
      `${name} at ${state.now}`,
    );
  }
});
