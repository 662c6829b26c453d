// No text of the animation covers another one or leaves the picture, and no peer and no waiting
// messenger covers a name: in every example, on many screens, at three moments.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sampleOf } from './support/level.js';
import { scenarios } from './support/scenarios.js';
import { UNSENT } from './support/pictures.js';
import { troublesOf } from './support/placed.js';
import { storeAt, stagePicture } from './support/store.js';

/** The stage with its legend on screens of 1440 x 900, 1280 x 600, 390 x 664, 740 x 330 and
 * 320 x 568 px, in frames of 720 x 480 and 360 x 480 px, and in a lesson on 360 x 640 px. */
const SIZES = [
  [922, 664],
  [832, 390],
  [390, 311],
  [410, 267],
  [320, 268],
  [720, 385],
  [360, 367],
  [360, 295],
];
const FLIGHT = 0.42;

for (const [name, text] of sampleOf(scenarios(), { quick: 8 })) {
  if (UNSENT.includes(name)) continue;
  test(`nothing covers a text in ${name}`, () => {
    for (const share of [0, FLIGHT, 1]) {
      const store = storeAt(text, share);
      const found = SIZES.flatMap(([width, height]) => {
        const drawn = stagePicture(store, { width, height });
        assert.ok(drawn);
        // Messengers on their way may cover names.
        return troublesOf(drawn)
          .filter((one) => share !== FLIGHT || !one.endsWith('a messenger”'))
          .map((one) => `${width} x ${height}: ${one}`);
      });
      assert.deepEqual(found, [], `at ${share}`);
    }
  });
}
