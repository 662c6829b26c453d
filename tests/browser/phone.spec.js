// The header, the controls, the timeline and the tabs on a phone.

import { IS_LONG } from '../page/support/level.js';
import { addressHas } from './support/header.js';
import { followLink } from './support/kept-page.js';
import { expect, test } from './support/test.js';

/** @import { Locator, Page } from '@playwright/test' */

test.use({ viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true });

/** Runs, each with the two controls that matter in it. */
const RUNS = {
  'om&n=4&t=1': ['n', 't'],
  'om&n=6&t=2&strategy=equivocate&seed=4': ['n', 't'],
  'neighbours&n=9': ['n', 'graph'],
  'neighbours&n=9&t=2': ['t', 'strategy'],
  'lottery&n=4': ['n', 'attacker'],
  'lottery&n=4&t=1&strategy=selfish': ['attacker', 'power'],
  'lottery&n=4&t=1&strategy=private': ['power', 'confirmations'],
};
const SCREENS = [
  { width: 320, height: 568 },
  { width: 360, height: 740 },
  { width: 375, height: 667 },
  { width: 390, height: 664 },
  { width: 500, height: 664 },
  { width: 720, height: 480 },
];

/**
 * Opens a run at its end.
 * @param {Page} page
 * @param {string} run
 */
const open = (page, run, lang = 'en') =>
  followLink(page, `v=2&alg=${run}&at=999s`, `lang=${lang}&`);

/** @param {Page} page */
const shownControls = (page) =>
  page.locator('.control:visible').evaluateAll((all) => all.map((el) => el.dataset.control));

/** Runs in the page, and lists what is wrong with the first screen. */
function layoutProblems() {
  const { clientWidth, clientHeight } = document.documentElement;
  const shown = (/** @type {string} */ selector) =>
    [...document.querySelectorAll(selector)].filter((el) => el.checkVisibility());
  const boxesOf = (/** @type {string} */ selector) =>
    shown(selector).map((el) => el.getBoundingClientRect());
  const rows = ['.header button', '.control', '.tools, .track, .speed', '.verdict-item'];
  const problems = rows.filter((selector) => {
    const boxes = boxesOf(selector);
    const isRow = boxes.length > 0 && boxes.every(({ top }) => top < boxes[0].bottom);
    return (
      !isRow || boxes.some(({ right, bottom }) => right > clientWidth || bottom > clientHeight)
    );
  });
  if (boxesOf('.track')[0].width < boxesOf('.bar')[0].width / 2) problems.push('short track');
  for (const label of shown('button.verdict-item span, .control label')) {
    if (label.scrollWidth > label.clientWidth) problems.push(`cut: ${label.textContent}`);
    const text = /** @type {Text} */ ([...label.childNodes].find((one) => one instanceof Text));
    for (const { 0: word, index } of text.data.matchAll(/\p{L}+/gu)) {
      const range = new Range();
      range.setStart(text, index);
      range.setEnd(text, index + word.length);
      if (range.getClientRects().length > 1) problems.push(`broken: ${word}`);
    }
  }
  return problems;
}

for (const lang of IS_LONG ? ['en', 'de'] : ['de']) {
  test(`header, two controls, playback and verdict each fit one row: ${lang}`, async ({ page }) => {
    for (const [run, controls] of Object.entries(RUNS)) {
      await open(page, run, lang);
      for (const screen of SCREENS) {
        const where = `${run} at ${screen.width} px`;
        await page.setViewportSize(screen);
        await expect.poll(() => page.evaluate(layoutProblems), where).toEqual([]);
        expect(await shownControls(page), where).toEqual(controls);
        const hasButtons = screen.width >= 560;
        await expect(page.locator('[data-algorithm]:visible'), where).toHaveCount(
          hasButtons ? 4 : 0,
        );
        if (!hasButtons)
          await expect(page.locator('.brand-name'), where).toBeInViewport({ ratio: 1 });
      }
    }
  });
}

test('the German header fits at each width at which it gains something', async ({ page }) => {
  await open(page, 'neighbours&n=9', 'de');
  for (const width of [560, 700, 820, 940, 1180]) {
    await page.setViewportSize({ width, height: 740 });
    await expect(page.locator('nav > [data-algorithm=gossip]')).toBeVisible();
    await expect(page.locator('[data-action=more]'), `${width} px`).toBeInViewport({ ratio: 1 });
  }
});

test('the menu has the buttons that the header has no room for', async ({ page }) => {
  await open(page, 'om&n=4');
  await page.locator('[data-action=more]').tap();
  for (const action of ['lessons', 'own-program', 'share'])
    await expect(page.locator(`#more [data-action=${action}]`)).toBeInViewport();
  await page.locator('[data-action=share]').tap();
  await expect(page.locator('#share-link')).toBeVisible();
});

test('the two controls keep their places when others begin to matter', async ({ page }) => {
  await open(page, 'lottery&n=4');
  /** @type {(name: string, use: (field: Locator) => Promise<unknown>, pair: string) => Promise<void>} */
  const expectToStay = async (name, use, pair) => {
    const field = page.locator(`#control-${name}`);
    const before = await field.boundingBox();
    await use(field);
    await addressHas(page, pair);
    expect(await field.boundingBox(), name).toEqual(before);
  };
  await expectToStay('attacker', (field) => field.selectOption('private'), 'strategy=private');
  expect(await shownControls(page)).toEqual(['n', 'attacker']);
  await page.locator('.more-controls').tap();
  await page.locator('.more-controls').tap();
  await expectToStay('power', (field) => field.press('ArrowLeft'), 'power=0.35');
  expect(await shownControls(page)).toEqual(['power', 'confirmations']);
  await open(page, 'neighbours&n=9&t=1');
  await expectToStay('t', (field) => field.press('ArrowDown'), 'n=9(?!.*&t=1)');
});

test('tapping a tab brings its content into view @main', async ({ page }) => {
  await open(page, 'om&n=4&t=1');
  for (const tab of await page.getByRole('tab').all()) {
    await page.evaluate(() => scrollTo(0, 0));
    await tab.tap();
    await expect(page.locator('#panel-body')).toBeInViewport({ ratio: 0.8 });
  }
});

test('all actions of a node are in sight', async ({ page }) => {
  for (const lang of ['en', 'de']) {
    for (const run of ['om&n=4', 'neighbours&n=9', 'lottery&n=4']) {
      await open(page, run, lang);
      await page.locator('.stage-canvas').press('ArrowRight');
      await page.locator('.action-row').waitFor();
      for (const screen of SCREENS) {
        await page.setViewportSize(screen);
        for (const button of await page.locator('#actions button').all())
          await expect(button, `${run} at ${screen.width} px`).toBeInViewport({ ratio: 0.99 });
      }
    }
  }
});
