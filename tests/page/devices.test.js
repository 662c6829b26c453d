// The page follows the reader's screen and keyboard.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyChord } from '../../www/app/keyboard.js';
import { watchPixelRatio } from '../../www/ui/view.js';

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
  const chord = (/** @type {object} */ event) => keyChord(/** @type {any} */ (event));
  assert.equal(chord({ key: 'G', code: 'KeyG' }), 'g');
  assert.equal(chord({ key: 'я', code: 'KeyZ', ctrlKey: true }), 'Ctrl+z');
  assert.equal(chord({ key: 'Ζ', code: 'KeyZ', metaKey: true, shiftKey: true }), 'Ctrl+Shift+z');
  assert.equal(chord({ key: 'z', code: 'KeyY', ctrlKey: true }), 'Ctrl+z', 'a German keyboard');
  assert.equal(chord({ key: 'PageDown', code: 'PageDown' }), 'PageDown');
});
