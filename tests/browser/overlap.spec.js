// No text of the page covers another one, and none is cut off: on five screens, at the start, after
// a step and at the end. The button that plays the run is in view. tests/page/overlap.test.js
// checks the texts in the animation. TEST_LEVEL=long checks every example.

import { troubles } from './support/covered-texts.js';
import { followLink, testInKeptPage as test } from './support/kept-page.js';
import { expect } from './support/test.js';
import { scenarios } from '../page/support/scenarios.js';
import { IS_LONG } from '../page/support/level.js';
import { UNSENT } from '../page/support/pictures.js';

/** @typedef {import('@playwright/test').Page} Page */

const SCREENS = [
  [1440, 900],
  [1024, 768],
  [390, 664],
  [720, 600],
  [740, 330],
];
const SAMPLE = ['seven-two', 'crash-gossip', 'troop-strengths'];
const examples = [...scenarios()].filter(
  ([name]) => !UNSENT.includes(name) && (IS_LONG || SAMPLE.includes(name)),
);
/** The largest army in which the stage follows one lieutenant. No example has that size. */
const THIRTEEN = ['thirteen generals', 'v=2&alg=om&n=13&t=2&messengers=lockstep'];

for (const [name, scenario] of [...examples, THIRTEEN]) {
  test(`no text covers another one around ${name}`, async ({ page }) => {
    await followLink(page, scenario);
    for (const [width, height] of SCREENS) {
      await page.setViewportSize({ width, height });
      await page.evaluate(() => window.scrollTo(0, 0));
      await expect(page.locator('.tool-play')).toBeInViewport({ ratio: 1 });
      for (const key of ['Home', 'ArrowRight', 'End']) {
        await page.keyboard.press(key);
        await expect
          .poll(() => page.evaluate(troubles), `${key} at ${width} x ${height}`)
          .toEqual([]);
      }
    }
  });
}
