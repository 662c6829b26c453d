// The page in a frame, tested without one: the parameters of its address, and when it plays.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parameterNotices, playWhileVisible } from '../../www/app/frame.js';
import { reduce } from '../../www/store/reducer.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { createStore } from '../../www/store/store.js';

/** @import { State } from '../../www/store/state.js' */

/** @type {import('../../www/store/state.js').Action} */
const READY = { type: 'ready', n: 4, ticks: 900, at: 0 };

/** @param {Partial<State>} state */
const storeWith = (state) =>
  createStore(reduce, { ...INITIAL_STATE, ...state }, (notify) => notify());

test('a frame begins when half of it is visible, and pauses when it leaves the window', () => {
  const store = storeWith({ phase: 'starting' });
  /** @type {(share: number) => void} */
  let see = () => {};
  playWhileVisible(
    store,
    (seen) => {
      see = (share) =>
        seen(/** @type {any} */ ([{ intersectionRatio: share }]), /** @type {any} */ (null));
      return { observe() {} };
    },
    /** @type {any} */ (null),
  );
  /** @param {number} share */
  const playsAt = (share) => {
    see(share);
    return store.state().playing;
  };
  see(0);
  store.dispatch(READY);
  assert.equal(store.state().playing, false, 'out of sight');
  assert.deepEqual([playsAt(0.6), playsAt(0.1), playsAt(0.7)], [true, false, true]);
  store.dispatch({ type: 'play', on: false });
  assert.deepEqual([playsAt(0), playsAt(1)], [false, false], 'the reader stopped it');
});

test('a visible frame plays as soon as its run is there', () => {
  const store = storeWith({ phase: 'starting' });
  playWhileVisible(
    store,
    (seen) => ({
      observe: () =>
        seen(/** @type {any} */ ([{ intersectionRatio: 1 }]), /** @type {any} */ (null)),
    }),
    /** @type {any} */ (null),
  );
  store.dispatch(READY);
  assert.equal(store.state().playing, true);
});

/**
 * The notices on a run of generals.
 * @param {string} query
 */
const noticesOf = (query) => parameterNotices(new URLSearchParams(query));

test('a wrong value of a parameter is named, with the values that are allowed', () => {
  const right =
    'controls=none&view=diagram&theme=dark&lang=de-CH&autoplay=on&slide=hold&counted=1,12';
  assert.deepEqual(noticesOf(right), []);
  const wrong = noticesOf(
    `controls=big&view=film&theme=red&lang=xx&counted=1;2&autoplay&slide=${'x'.repeat(999)}`,
  );
  assert.deepEqual(
    wrong.map(({ key }) => key),
    ['controls', 'autoplay', 'slide', 'view', 'theme', 'lang', 'counted'],
  );
  assert.match(wrong[0].message, /“big”\. It accepts full, basic, none\./);
  assert.ok(wrong[2].message.length < 200);
});
