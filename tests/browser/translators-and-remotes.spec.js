// Other programs that act on the page: a browser translates its texts, and a presenter sends keys.

import { expect, test } from './support/test.js';
import { openView } from './support/panel.js';

/**
 * @param {import('@playwright/test').Page} page
 * @param {string} address
 */
async function open(page, address) {
  await page.goto(address);
  await page.locator('[data-digest]').first().waitFor({ state: 'attached' });
}

/**
 * Runs in the page. Replaces each text by a `font` element, as Chrome does.
 * @param {Element[]} roots
 */
function translate(roots) {
  for (const root of roots) {
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    /** @type {Text[]} */
    const texts = [];
    while (walker.nextNode()) texts.push(/** @type {Text} */ (walker.currentNode));
    for (const text of texts.filter(({ data }) => data.trim())) {
      const font = document.createElement('font');
      font.textContent = `[${text.data}]`;
      text.replaceWith(font);
    }
  }
}

test('verdicts and sentences still change after the browser has translated them', async ({
  page,
}) => {
  await open(page, './#v=2&alg=om&n=7&t=2&rule=flat');
  await page.locator('#narration, #verdicts').evaluateAll(translate);
  await page.keyboard.press('End');
  await expect(page.locator('#narration')).toContainText('did not follow');
  await expect(page.locator('#narration')).not.toContainText('[');
  await expect(page.locator('[data-verdict-name=validity]')).toContainText('Validity is violated');
});

for (const [name, address, later] of [
  ['details', '?view=details#v=2&alg=om&n=7&t=2', 'ArrowRight'],
  ['tables', '?view=diagram#v=2&alg=gossip&n=7&client=conflicting&payments=2&at=0ms', 'End'],
]) {
  test(`translated ${name} still change while they have the focus`, async ({ page }) => {
    await open(page, `./${address}`);
    const panel = page.locator('#panel-body');
    const focused = panel.locator('button').first();
    const text = async () => (await panel.textContent())?.replace(/[[\]\s]/g, '');
    await focused.waitFor();
    if (name === 'details') await panel.locator('svg.tree path').first().waitFor();
    const atStart = await text();
    // The first steps only go through the entries of the story at the start.
    await expect.poll(() => page.keyboard.press(later).then(text)).not.toBe(atStart);
    await panel.evaluateAll(translate);
    await focused.press('Home');
    await expect.poll(text).toBe(atStart);
    await expect(focused).toBeFocused();
  });
}

test('the stage is drawn again at once on a sharper screen', async ({ page }) => {
  await open(page, './#v=2&alg=om&n=4&t=1');
  const ratio = () =>
    page
      .locator('.stage-canvas')
      .evaluate((/** @type {HTMLCanvasElement} */ canvas) =>
        Math.round(canvas.width / canvas.clientWidth),
      );
  await expect.poll(ratio).toBe(1);
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setDeviceMetricsOverride', {
    width: 1280,
    height: 720,
    deviceScaleFactor: 2,
    mobile: false,
  });
  // After this command alone Chromium does not look at its media queries again.
  await page.emulateMedia({ media: 'screen' });
  await expect.poll(ratio).toBe(2);
});

test('Escape closes the menu and nothing else, and a presenter’s keys step', async ({ page }) => {
  await open(page, './#v=2&alg=om&n=4&t=1');
  // The story has two entries at the start.
  await page.keyboard.press('PageDown');
  await page.keyboard.press('PageDown');
  const slider = page.getByRole('slider', { name: 'Time' });
  await expect(slider).not.toHaveAttribute('aria-valuenow', '0');
  // The keys mean the same while the timeline has the focus.
  await slider.press('PageUp');
  await expect(slider).toHaveAttribute('aria-valuenow', '0');
  await page.locator('[data-action=more]').click();
  await expect(page.locator('#more')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.locator('#more')).toBeHidden();
});

test('tabs and the timeline keep their place while the page changes', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await open(page, './#v=2&alg=om&n=7&t=2');
  await page.locator('[data-fonts]').waitFor();
  const placeOf = (/** @type {string} */ selector) => page.locator(selector).boundingBox();
  const tab = await placeOf('#tab-diagram');
  await openView(page, 'diagram');
  await expect(page.locator('#panel svg').first()).toBeVisible();
  expect(await placeOf('#tab-diagram')).toEqual(tab);
  const play = await placeOf('.tool-play');
  await page.locator('.stage-canvas').focus();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  await openView(page, 'details');
  await page.locator('[data-fault=crash]').click();
  await expect(page.locator('[data-action=undo]')).toBeVisible();
  expect(await placeOf('.tool-play')).toEqual(play);
});
