// An embed plays while it is visible, and delays commands until its first run has arrived.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chordOf } from '../../www/app/keyboard.js';
import { reduce } from '../../www/store/reducer.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { createStore } from '../../www/store/store.js';
import { commandsFor } from '../../www/embed/commands.js';
import { playInView } from '../../www/embed/playback.js';
import { watchPixelRatio } from '../../www/ui/view.js';
import { settle } from './support/controlled-workers.js';
import { storeAt } from './support/store.js';

/** @import { State } from '../../www/store/state.js' */

/** @type {import('../../www/store/state.js').Action} */
const READY = { type: 'ready', n: 4, bad: [3], ticks: 900, at: 0 };

/** @param {Partial<State>} state */
const storeWith = (state) =>
  createStore(reduce, { ...INITIAL_STATE, ...state }, (notify) => notify());

test('a frame begins when half of it is visible, and pauses when it leaves the window', () => {
  const store = storeWith({ phase: 'starting' });
  /** @type {(share: number) => void} */
  let see = () => {};
  playInView(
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
  playInView(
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

test('a command right after the frame is ready waits for the first run', async () => {
  const store = storeWith({ phase: 'starting' });
  const commands = commandsFor(/** @type {any} */ ({ store, load() {}, loaded() {} }));
  const answer = Promise.resolve(commands.play({ ns: 'bivouac', v: 1, id: 1, type: 'play' }));
  await settle();
  store.dispatch(READY);
  assert.equal((await answer).ok, true);
  assert.equal(store.state().playing, true);
});

test('a frame selects a node that exists, and refuses others', async () => {
  const shown = storeAt('v=1&alg=om&n=4', 0);
  const store = { ...storeWith(shown.state()), run: shown.run };
  const commands = commandsFor(/** @type {any} */ ({ store }));
  const select = (/** @type {number} */ node) =>
    commands.select({ ns: 'bivouac', v: 1, id: 1, type: 'select', node });
  assert.equal(/** @type {any} */ (await select(3)).value.selection, 3);
  assert.match((await select(4)).problem?.message ?? '', /4.*0–3/);
});

test('a picture is drawn again each time the page moves to a sharper screen', () => {
  /** @type {(() => void)[]} */
  const listeners = [];
  /** @type {string[]} */
  const queries = [];
  const view = {
    devicePixelRatio: 1,
    matchMedia: (/** @type {string} */ query) => {
      queries.push(query);
      return {
        removeEventListener() {},
        addEventListener: (/** @type {string} */ _, /** @type {() => void} */ one) =>
          listeners.push(one),
      };
    },
  };
  let drawn = 0;
  watchPixelRatio(/** @type {any} */ (view), () => {
    drawn += 1;
  });
  for (const ratio of [2, 3]) {
    view.devicePixelRatio = ratio;
    listeners.at(-1)?.();
  }
  assert.equal(drawn, 2);
  assert.deepEqual(
    queries,
    [1, 2, 3].map((ratio) => `(resolution: ${ratio}dppx)`),
  );
});

test('shortcuts work under Caps Lock and on keyboards of other scripts', () => {
  const chord = (/** @type {object} */ event) => chordOf(/** @type {any} */ (event));
  assert.equal(chord({ key: 'G', code: 'KeyG' }), 'g');
  assert.equal(chord({ key: 'я', code: 'KeyZ', ctrlKey: true }), 'Ctrl+z');
  assert.equal(chord({ key: 'Ζ', code: 'KeyZ', metaKey: true, shiftKey: true }), 'Ctrl+Shift+z');
  assert.equal(chord({ key: 'z', code: 'KeyY', ctrlKey: true }), 'Ctrl+z', 'a German keyboard');
  assert.equal(chord({ key: 'PageDown', code: 'PageDown' }), 'PageDown');
});
