// The room of the picture on the usual screens and in frames. tests/page/room.test.js measures the
// drawings themselves.

import { expect, test } from './support/test.js';

/** The last number is the least share of the height that the stage has with its legend. */
const WINDOWS = {
  full: [
    [1440, 900, 0.65],
    [1366, 768, 0.65],
    [1024, 768, 0.65],
    [390, 844, 0.6],
    [740, 330, 0.75],
  ],
  basic: [
    [720, 480, 0.75],
    [360, 480, 0.75],
  ],
};
/** A long last sentence, and a switch beside the legend. */
const RUNS = ['om&n=6&t=2&strategy=equivocate&seed=4', 'raft&n=5'];

/** Runs in the page. */
const smallTexts = () =>
  [...document.querySelectorAll('body *')]
    .filter((el) => el.textContent.trim() && el.checkVisibility())
    .filter((el) => parseFloat(getComputedStyle(el).fontSize) < 12)
    .map((el) => el.textContent);

for (const [controls, windows] of Object.entries(WINDOWS)) {
  test(`with controls=${controls}, sentence, picture and bar fit the first screen`, async ({
    page,
  }) => {
    for (const run of RUNS) {
      await page.goto('about:blank');
      await page.goto(`./?controls=${controls}#v=2&alg=${run}&at=100s`);
      await page.locator('[data-fonts] [data-digest]').waitFor();
      for (const [width, height, share] of windows) {
        const where = `${run} at ${width} x ${height}`;
        await page.setViewportSize({ width, height });
        for (const part of ['#stage', '.tool-play', '#verdicts'])
          await expect(page.locator(part), where).toBeInViewport({ ratio: 0.999 });
        const stage = await page.locator('#stage').boundingBox();
        expect(stage?.height, where).toBeGreaterThanOrEqual(share * height);
        const overflow = () =>
          page.locator('#narration').evaluate((el) => el.scrollHeight - el.clientHeight);
        await expect.poll(overflow, where).toBe(0);
        if (run === RUNS[0]) await expect(page.locator('#narration .wrong'), where).toBeVisible();
        expect(await page.evaluate(smallTexts), where).toEqual([]);
        if (controls === 'basic') await expect(page.locator('#header')).toBeHidden();
        else
          await expect(page.locator('[data-action=examples]'), where).toBeInViewport({
            ratio: 0.99,
          });
      }
    }
  });
}

test('at 1366 x 768 no menu of Neighbours is cut off', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('./#v=2&alg=neighbours&n=25&t=5&values=4&graph=random');
  await page.locator('[data-fonts] [data-digest]').waitFor();
  await expect(page.locator('[data-action=another-run]')).toBeInViewport({ ratio: 1 });
  const lacking = await page.locator('.control select').evaluateAll((all) =>
    all.map((menu) => {
      const { clientWidth } = menu;
      menu.style.setProperty('min-inline-size', 'max-content');
      return menu.clientWidth - clientWidth;
    }),
  );
  expect(lacking).toEqual([0, 0, 0, 0]);
});
