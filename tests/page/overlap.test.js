// No text of the animation covers another one or leaves the picture, and no peer and no waiting
// messenger covers a name: in every example, on many screens, at three moments.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { picture } from '../../www/views/stage/view.js';
import { scenarios } from './support/scenarios.js';
import { UNSENT } from './support/pictures.js';
import { troublesOf } from './support/placed.js';
import { storeAt } from './support/store.js';

/** What the page leaves for the animation on screens of 1440 x 900, 1024 x 768, 390 x 844,
 * 844 x 390 and 320 x 568 px, in a small frame, and beside long texts on 390 x 664 and
 * 360 x 640 px. */
const SIZES = [
  [920, 640],
  [708, 480],
  [390, 380],
  [584, 280],
  [320, 340],
  [340, 230],
  [390, 240],
  [360, 212],
];
const FLIGHT = 0.42;

for (const [name, text] of scenarios()) {
  if (UNSENT.includes(name)) continue;
  test(`nothing covers a text in ${name}`, () => {
    for (const share of [0, FLIGHT, 1]) {
      const store = storeAt(text, share);
      const found = SIZES.flatMap(([width, height]) => {
        const drawn = picture(store, { width, height });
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

test('in the lottery no flag covers a node or another flag while the payments spread', () => {
  for (const share of [0.055, 0.06, 0.065, 0.07, 0.08]) {
    const store = storeAt(scenarios().get('blockchain') ?? '', share, {
      stage: { layout: 'network' },
    });
    const drawn = picture(store, { width: 920, height: 640 });
    assert.ok(drawn);
    const found = troublesOf(drawn).filter((one) => one.includes('the flag'));
    assert.deepEqual(found, [], `at ${share}`);
  }
});
