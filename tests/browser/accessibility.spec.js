// The page with dropped files, on narrow and touch screens, and in forced colours.

import { expect, test } from './support/test.js';
import { openView } from './support/panel.js';

const FOUR = 'v=2&alg=om&n=4&faulty=3&order=attack';

/** @typedef {import('@playwright/test').Page} Page */

/**
 * @param {Page} page
 * @param {string} address
 */
async function open(page, address) {
  await page.goto(address);
  await expect(page.locator('[data-digest]').first()).toBeVisible();
}

/** @param {Page} page */
const beyond = (page) =>
  page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);

/**
 * @param {Page} page
 * @param {'dragover' | 'drop'} kind
 * @param {string} text
 * @param {string} name
 */
const drag = (page, kind, text, name) =>
  page.evaluate(
    ([type, body, called]) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([body], called));
      document
        .querySelector('#stage')
        ?.dispatchEvent(new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true }));
    },
    [kind, text, name],
  );

test('a file can be dropped anywhere and opens, unless it is too large', async ({ page }) => {
  await open(page, `./#${FOUR}`);
  const names = Array.from({ length: 200 }, (_, at) => `x_${at % 90}=${'y'.repeat(90)}`);
  const long = `v=2&alg=om&n=5&faulty=4&order=retreat&${[...new Set(names)].slice(0, 80).join('&')}`;
  expect(long.length).toBeGreaterThan(4096);
  await drag(page, 'dragover', long, 'long.bivouac');
  await expect(page.locator('#file-drop')).toContainText('Drop a scenario');
  await expect(page.locator('#live-region')).toContainText('Drop a scenario');
  await drag(page, 'drop', long, 'long.bivouac');
  await expect(page.locator('#file-drop')).toBeEmpty();
  await expect(page.locator('.run-title')).toHaveText('5 generals, 1 traitor');
  await drag(page, 'drop', 'v=2&'.padEnd(1024 * 1024 + 1, 'x'), 'endless.bivouac');
  await expect(page.locator('#notices')).toContainText('endless.bivouac is too large');
  await expect(page.locator('.run-title')).toHaveText('5 generals, 1 traitor');
});

for (const [width, height, target] of [
  [1024, 768, 32],
  [720, 600, 32],
  [390, 664, 32],
  [320, 640, 32],
]) {
  test(`the header fits ${width} px, also in German`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await open(page, `./?lang=de#${FOUR}`);
    const boxes = await page
      .locator('.header button:visible')
      .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
    expect(boxes.length).toBeGreaterThan(1);
    for (const [at, box] of boxes.entries()) {
      expect(Math.min(box.width, box.height)).toBeGreaterThanOrEqual(target);
      if (at > 0) expect(box.left).toBeGreaterThanOrEqual(boxes[at - 1].right - 1);
    }
    await page.locator('[data-action=more]').click();
    const menu = await page.locator('#more').boundingBox();
    expect(menu && menu.x >= 0 && menu.x + menu.width <= width).toBe(true);
    await page.locator('#more [data-action=glossary]').click();
    await expect(page.locator('dialog[open] h2')).toHaveText('Glossar');
    expect(await beyond(page)).toBeLessThanOrEqual(0);
  });
}

test('the algorithm’s page leads to the glossary and to examples', async ({ page }) => {
  await open(page, `./#${FOUR}`);
  await openView(page, 'code');
  await page.locator('.term', { hasText: 'majority' }).click();
  await expect(page.locator('#term-majority')).toBeFocused();
  await page.keyboard.press('Escape');
  await page.locator('.question', { hasText: '3m generals' }).locator('summary').click();
  await page.locator('[data-see=three-m]').click();
  await expect(page.locator('.run-title')).toContainText('3m generals');
});

test('in forced colours all information is there', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await open(page, `./#${FOUR}`);
  await page.keyboard.press('End');
  const seen = await page.evaluate(() => {
    const style = (/** @type {string} */ selector) =>
      getComputedStyle(/** @type {Element} */ (document.querySelector(selector)));
    return {
      forced: matchMedia('(forced-colors: active)').matches,
      verdict: style('.verdict-item').borderTopStyle,
      play: style('.tool-play').borderTopStyle,
      played: style('.played').fill !== style('.rail').fill,
    };
  });
  expect(seen).toEqual({ forced: true, verdict: 'solid', play: 'solid', played: true });
  const tabs = await page.getByRole('tab').evaluateAll((all) =>
    // A background that is transparent keeps the colour of the canvas.
    all.map((tab) => getComputedStyle(tab).backgroundColor.match(/\d+/g)?.slice(0, 3).join()),
  );
  expect(new Set(tabs.slice(1)).has(tabs[0]), 'the open tab has a colour of its own').toBe(false);
});

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true, isMobile: true, viewport: { width: 390, height: 664 } });

  test('every control is at least 44 pixels large', async ({ page }) => {
    await open(page, `./?touch#${FOUR}`);
    await openView(page, 'code');
    await page.locator('[data-action=more]').click();
    const small = await page
      .locator('button, select, summary, [role=slider], .file-choice')
      .evaluateAll((all) =>
        all
          .filter(
            (one) =>
              one.checkVisibility() &&
              // Controls within a line of text are only as high as the line.
              !one.matches('.term, .digest, .link'),
          )
          .map((one) => ({
            one: `${one.tagName} ${one.className} ${one.textContent?.trim()}`,
            box: one.getBoundingClientRect(),
          }))
          .filter(({ box }) => Math.min(box.width, box.height) < 43.5)
          .map(({ one, box }) => `${one} ${box.width} x ${box.height}`),
      );
    expect(small).toEqual([]);
  });
});

test('while a run plays, its events are read aloud', async ({ page }) => {
  await open(page, './#v=2&alg=om&n=9&t=3&order=attack');
  const spoken = page.locator('#live-region');
  await expect(spoken).toContainText('Will the loyal lieutenants agree');
  await page.keyboard.press(' ');
  await expect(spoken).not.toContainText('9 generals');
});

test('after a lesson or the last notice is closed, the headline has the focus', async ({
  page,
}) => {
  for (const [link, button] of [
    ['lesson=three-generals', '[data-action=close-lesson]'],
    ['v=2&alg=om&n=4&colour=red', '.notice button'],
  ]) {
    await page.goto(`./#${link}`);
    await page.locator(button).press('Enter');
    await expect(page.locator('#narration')).toBeFocused();
  }
});
