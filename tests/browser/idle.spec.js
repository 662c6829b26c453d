// While nothing happens, the page requests no animation frame. And nothing is wider than the
// narrowest screen.

import { expect, test } from './support/test.js';
import { sampleOf } from '../page/support/level.js';
import { eachView } from './support/panel.js';

const RUNS = {
  generals: 'v=2&alg=om&n=7&t=2&rule=flat',
  votes: 'v=2&alg=ben-or&n=11&t=2&strategy=split',
  gossip: 'v=2&alg=gossip&n=16&client=conflicting&payments=4&network=p2psimpy&churn=0.2&until=3s',
  lottery: 'v=2&alg=lottery&n=12&client=conflicting&payments=2&block_time=800ms&until=6s',
};

/** @typedef {import('@playwright/test').Page} Page */

/**
 * @param {Page} page
 * @param {string} text
 */
async function open(page, text) {
  await page.goto(`./#${text}`);
  await page.locator('[data-digest]').first().waitFor();
}

/** Counts the animation frames that the page requests, and its repeating timers. */
function count() {
  const counts = { frames: 0, repeating: 0 };
  Object.assign(window, { counts });
  const ask = window.requestAnimationFrame.bind(window);
  window.requestAnimationFrame = (callback) => {
    counts.frames++;
    return ask(callback);
  };
  const repeat = window.setInterval.bind(window);
  Reflect.set(window, 'setInterval', (/** @type {Parameters<typeof repeat>} */ ...given) => {
    counts.repeating++;
    return repeat(...given);
  });
  const end = window.clearInterval.bind(window);
  window.clearInterval = (timer) => {
    if (timer !== undefined) counts.repeating--;
    end(timer);
  };
}

/**
 * @param {Page} page
 * @returns {Promise<{ frames: number, repeating: number }>}
 */
const counts = (page) => page.evaluate(() => ({ .../** @type {any} */ (window).counts }));

/**
 * Waits until the page requests no more frames. A view may have to finish something first, such as
 * the cells of Many runs. A page that never stops fails here.
 * @param {Page} page
 * @param {string} where
 */
async function rest(page, where) {
  let before = await counts(page);
  await expect(async () => {
    const seen = before;
    await page.waitForTimeout(250);
    before = await counts(page);
    expect(before, where).toEqual(seen);
  }).toPass({ intervals: [0] });
  return before;
}

for (const [kind, text] of sampleOf(Object.entries(RUNS), { quick: 2, all: 2 })) {
  test(`a page of ${kind} does no work while nothing happens, in any view`, async ({ page }) => {
    await page.addInitScript(count);
    await open(page, text);
    await page.keyboard.press('End');
    for await (const view of eachView(page)) {
      await page.mouse.move(2, 2);
      expect((await rest(page, view)).frames).toBeGreaterThan(0);
    }
    // The page requests frames while a run plays, and none after a pause.
    const { frames } = await counts(page);
    await page.getByRole('button', { name: 'Play', exact: true }).click();
    await expect.poll(async () => (await counts(page)).frames).toBeGreaterThan(frames + 5);
    await page.getByRole('button', { name: 'Pause', exact: true }).click();
    const paused = await rest(page, 'paused');
    expect(paused.repeating, 'nothing repeats by itself').toBeLessThanOrEqual(0);
  });
}

for (const [kind, text] of sampleOf(Object.entries(RUNS), { quick: 2, all: 2 })) {
  test(`nothing of ${kind} is wider than 320 pixels`, async ({ page }) => {
    await page.setViewportSize({ width: 320, height: 640 });
    await open(page, text);
    const wide = () =>
      page.evaluate(() =>
        Math.max(
          document.documentElement.scrollWidth,
          ...Array.from(
            document.querySelectorAll('dialog[open]'),
            (one) => one.getBoundingClientRect().right + one.scrollWidth - one.clientWidth,
          ),
        ),
      );
    await page.keyboard.press('End');
    for await (const view of eachView(page)) {
      expect(await wide(), view).toBeLessThanOrEqual(320);
    }
    for (const key of ['e', 's', '?']) {
      await page.keyboard.press(key);
      await page.locator('dialog[open] > *').first().waitFor();
      expect(await wide(), `dialog ${key}`).toBeLessThanOrEqual(320);
      await page.keyboard.press('Escape');
      await expect(page.locator('dialog[open]')).toHaveCount(0);
    }
  });
}
