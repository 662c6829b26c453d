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
 * Presses a button twice, as a slow device delivers it: the second press happened right after the first,
 * but arrives only when the page has changed and come to rest.
 * @param {Page} page
 * @param {string} button
 * @param {'tap' | 'click'} kind
 * @param {() => Promise<unknown>} expectEffect what is expected after either press
 */
async function pressTwice(page, button, kind, expectEffect) {
  await page.locator(button).click({ trial: true });
  const box = await page.locator(button).boundingBox();
  const session = await page.context().newCDPSession(page);
  const timestamp = Date.now() / 1000;
  for (const offset of [0, 3]) {
    const point = { x: box.x + box.width / 2 + offset, y: box.y + box.height / 2 };
    const events =
      kind === 'tap'
        ? [
            { type: 'touchStart', touchPoints: [point] },
            { type: 'touchEnd', touchPoints: [] },
          ]
        : ['mousePressed', 'mouseReleased'].map((type) => ({
            type,
            ...point,
            button: 'left',
            clickCount: 1,
          }));
    for (const event of events)
      await session.send(`Input.dispatch${kind === 'tap' ? 'Touch' : 'Mouse'}Event`, {
        ...event,
        timestamp,
      });
    await page.evaluate(() => new Promise(requestAnimationFrame));
    await expectEffect();
    await page.evaluate(() =>
      document
        .getAnimations()
        .forEach((one) => one.effect.getTiming().iterations < Infinity && one.finish()),
    );
  }
  await session.detach();
}

/** Activates a button with the keyboard, after which no press is ignored. */
const choose = (page, button) => page.locator(button).first().press('Enter');

for (const [name, options] of Object.entries({ tap: PHONE, click: {} }))
  test.describe(`a double ${name}`, () => {
    test.use({ ...options, keepsTimeStamps: true, contextOptions: { reducedMotion: 'reduce' } });

    test('goes on or back by one step, and answers nothing', async ({ page }) => {
      await open(page, 'oral-messages.7');
      await choose(page, '.answer');
      await choose(page, '[data-action=to-end]');
      await page.locator('[data-done]').waitFor();
      const [next, back] = ['next', 'back'].map((action) => `[data-action=lesson-${action}]`);
      await pressTwice(page, next, name, () => expectUnanswered(page, 8));
      await open(page, 'oral-messages.4');
      await expectUnanswered(page, 4);
      await pressTwice(page, back, name, () => expectUnanswered(page, 3));
    });

    test('answers one blank of the tree', async ({ page }) => {
      await open(page, 'oral-messages.5');
      const openBlanks = page.locator('.worksheet-values li', { hasText: /\?$/ });
      await pressTwice(page, '[data-answer=a]', name, () => expect(openBlanks).toHaveCount(5));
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
