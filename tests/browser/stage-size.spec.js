// The room of the picture on the usual screens and in frames. tests/page/stage-size.test.js measures the
// drawings themselves.

import { IS_LONG } from '../page/support/level.js';
import { followLink } from './support/kept-page.js';
import { expect, test } from './support/test.js';

/** The last number is the least share of the height that the stage has with its legend. */
const WINDOWS = {
  full: [
    [1440, 900, 0.65],
    [1280, 600, 0.65],
    [1024, 768, 0.65],
    [390, 664, 0.55],
    [740, 330, 0.75],
  ],
  basic: [
    [720, 480, 0.75],
    [360, 480, 0.75],
  ],
};
/** Each run has a switch beside the legend, and the first one ends with a long sentence. */
const RUNS = ['om&n=6&t=2&strategy=equivocate&seed=4', 'om&n=7&t=2', 'om&n=13&t=2', 'raft&n=5'];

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
      await followLink(page, `v=2&alg=${run}&at=100s`, `controls=${controls}&`);
      for (const [width, height, share] of windows) {
        const where = `${run} at ${width} x ${height}`;
        await page.setViewportSize({ width, height });
        for (const part of ['#stage', '#stage-toolbar .choices', '.tool-play', '#verdicts'])
          await expect(page.locator(part), where).toBeInViewport({ ratio: 0.999 });
        const stage = await page.locator('#stage').boundingBox();
        expect(stage?.height, where).toBeGreaterThanOrEqual(share * height);
        const overflow = () =>
          page.locator('#narration').evaluate((el) => el.scrollHeight - el.clientHeight);
        await expect.poll(overflow, where).toBe(0);
        if (run === RUNS[0]) await expect(page.locator('#narration .wrong'), where).toBeVisible();
        expect(await page.evaluate(smallTexts), where).toEqual([]);
        if (controls === 'basic') await expect(page.locator('#header')).toBeHidden();
        else await expect(page.locator('.more-controls'), where).toBeInViewport({ ratio: 0.99 });
      }
    }
  });
}

test('at 1280 x 600 no menu of Neighbours is cut off', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 600 });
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
  expect(lacking).toEqual([0, 0, 0, 0, 0]);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  for (const lang of IS_LONG ? ['en', 'de'] : ['de']) {
    test(`no control or action needs scrolling, and the tabs are in sight: ${lang}`, async ({
      page,
    }) => {
      for (const run of [
        'om&n=4&t=1',
        'om&n=13&t=2',
        'neighbours&n=9&faulty=0',
        'lottery&n=4&t=1&strategy=private',
        'raft&n=5',
      ]) {
        await page.goto('about:blank');
        await page.goto(`./?lang=${lang}#v=2&alg=${run}`);
        await page.locator('[data-fonts] [data-digest]').waitFor();
        await page.locator('.stage-canvas').press('ArrowRight');
        await page.locator('.action-row').waitFor();
        await expect(page.locator('#tab-details'), run).toBeInViewport({ ratio: 0.7 });
        for (const button of await page.locator('#actions button').all())
          await expect(button, run).toBeInViewport({ ratio: 0.99 });
        await page.locator('.more-controls').tap();
        for (const control of await page
          .locator('#controls :is(.control, .control-row > button)')
          .all())
          await expect(control, run).toBeInViewport({ ratio: 0.99 });
      }
    });
  }
});

test('at 1280 x 600, Details shows the tree with its decision without scrolling', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 600 });
  for (const run of ['n=7&t=2', 'n=10&t=3']) {
    await followLink(page, `v=2&alg=om&${run}&at=100s&view=details`);
    await expect(page.locator('[data-fonts] .reason'), run).toContainText('decides');
    await expect(page.locator('svg.tree'), run).toBeInViewport({ ratio: 1 });
    // The root has the votes of the decision above it.
    const root = page.locator('svg.tree text').filter({ hasText: ':' }).first();
    await expect(root, run).toBeInViewport({ ratio: 1 });
  }
});

test('at 1280 x 600 the badges are in view with their names, also beside Undo', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 600 });
  for (const lang of ['en', 'de'])
    for (const run of [
      'om&n=4&m=1&faulty=0,3&strategy=equivocate',
      'neighbours&n=9&t=3',
      'lottery&n=8&t=1&strategy=private&power=0.45&confirmations=2',
    ]) {
      await page.goto('about:blank');
      await page.goto(`./?lang=${lang}#v=2&alg=${run}`);
      await page.locator('[data-action=another-run]').click();
      await expect(page).toHaveURL(/seed=2/);
      await page.locator('.track').press('End');
      await expect(page.locator('[data-verdict=open]')).toHaveCount(0);
      // The track keeps its width, so the longest badges give way to the one that matters most.
      const isCrowded = lang === 'de' && run.startsWith('lottery');
      const badge = isCrowded
        ? page.getByRole('button', { name: 'Eine Münze wurde zweimal ausgegeben', exact: true })
        : page.locator('[data-verdict]').last();
      await expect(badge, run).toBeInViewport({ ratio: 1 });
    }
});
