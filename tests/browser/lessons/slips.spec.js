// A student's slip, such as a double tap or a key that is meant for presenters, does no harm.

import { PHONE } from '../support/stage.js';
import { expect, test } from '../support/test.js';
import { SEED } from '../support/worksheets.js';

/** @import { Page } from '@playwright/test' */

/** @type {(page: Page, step: string) => Promise<void>} */
async function open(page, step) {
  await page.goto('about:blank');
  await page.goto(`./#lesson=${step}&seed=${SEED}`);
  await page.locator('[data-fonts] [data-digest]').waitFor({ state: 'attached' });
}

/** @type {(page: Page, step: number) => Promise<void>} */
async function expectUnanswered(page, step) {
  await page.locator('[data-digest]').waitFor({ state: 'attached' });
  await expect(page.locator('.lesson-mark[aria-current]')).toHaveText(`${step}`);
  await expect(page.locator('body')).toHaveAttribute('data-lesson', 'asking');
}

/**
 * Presses a button, and presses the same spot again once the page has changed. Animations stand still
 * meanwhile, so that the second press counts as quick even on a slow machine.
 * @param {Page} page
 * @param {string} button
 * @param {(x: number, y: number) => Promise<void>} press
 * @param {() => Promise<unknown>} expectEffect what is expected after either press
 */
async function pressTwice(page, button, press, expectEffect) {
  await page.locator(button).click({ trial: true });
  const { x = 0, y = 0, width = 0, height = 0 } = (await page.locator(button).boundingBox()) ?? {};
  const session = await page.context().newCDPSession(page);
  await session.send('Animation.setPlaybackRate', { playbackRate: 0 });
  for (const offset of [0, 3]) {
    await press(x + width / 2 + offset, y + height / 2);
    await page.evaluate(() => new Promise(requestAnimationFrame));
    await expectEffect();
  }
  await session.send('Animation.setPlaybackRate', { playbackRate: 1 });
  await session.detach();
}

for (const [name, options] of Object.entries({ tap: PHONE, click: {} }))
  test.describe(`a double ${name}`, () => {
    test.use({ ...options, keepsPressShields: true, contextOptions: { reducedMotion: 'reduce' } });
    /** @type {(page: Page) => (x: number, y: number) => Promise<void>} */
    const pressIn = (page) => (x, y) =>
      name === 'tap' ? page.touchscreen.tap(x, y) : page.mouse.click(x, y);

    test('goes on or back by one step, and answers nothing', async ({ page }) => {
      await open(page, 'oral-messages.7');
      await page.locator('.answer').first().click();
      await page.locator('[data-action=to-end]').click();
      await page.locator('[data-done]').waitFor();
      const [next, back] = ['next', 'back'].map((action) => `[data-action=lesson-${action}]`);
      await pressTwice(page, next, pressIn(page), () => expectUnanswered(page, 8));
      await page.locator('.lesson-mark', { hasText: '4' }).click();
      await expectUnanswered(page, 4);
      await pressTwice(page, back, pressIn(page), () => expectUnanswered(page, 3));
    });

    test('answers one blank of the tree', async ({ page }) => {
      await open(page, 'oral-messages.5');
      const openBlanks = page.locator('.worksheet-values li', { hasText: /\?$/ });
      await pressTwice(page, '[data-answer=a]', pressIn(page), () =>
        expect(openBlanks).toHaveCount(5),
      );
    });
  });

test('what a student types goes into the answer, wherever the focus is', async ({ page }) => {
  for (const [step, text] of [
    ['practice.4', 'BA'],
    ['practice.3', '12'],
    ['own-rule.3', 'me.broadcast'],
  ]) {
    await open(page, step);
    await page.keyboard.type(text);
    await expect(page.locator('#lesson input')).toHaveValue(text);
    if (step !== 'practice.3') continue;
    await page.keyboard.press('Enter');
    await expect(page.locator('[data-newest]')).toBeFocused();
    await page.keyboard.type('3');
    await expect(page.locator('#lesson input')).toHaveValue('3');
  }
});

test('outside full screen, B blanks nothing, and Page Down scrolls a lesson', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 560 });
  await open(page, 'oral-messages.7');
  const top = await page.evaluate(() => scrollY);
  await page.keyboard.press('b');
  await expect(page.locator('body')).not.toContainClass('blank');
  await page.keyboard.press('PageDown');
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(top);
  await page.keyboard.press('PageUp');
  await expectUnanswered(page, 7);
});
