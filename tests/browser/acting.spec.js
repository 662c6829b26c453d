// A reader acts on the opening scenes by mouse, by touch and by keyboard. Each call of `choose`,
// `pick` or `press` is one click with the mouse.

import { addressHas, openAlgorithm } from './support/header.js';
import { expect, test } from './support/test.js';

/** @import { Locator, Page } from '@playwright/test' */

/** @param {Page} page */
const stageOf = (page) => page.locator('.stage-canvas');

/**
 * @param {Page} page
 * @param {number} node
 * @returns {Promise<{ x: number, y: number }>}
 */
const positionOf = (page, node) =>
  page.locator('#stage').evaluate((el, id) => Reflect.get(el, 'nodes')[id], node);

/**
 * @param {Page} page
 * @param {'click' | 'tap'} verb
 */
function pointer(page, verb) {
  const choose = async (/** @type {number} */ node) =>
    stageOf(page)[verb]({ position: await positionOf(page, node) });
  return {
    choose,
    pick: choose,
    press: (/** @type {Locator} */ button) => button[verb](),
    /**
     * @param {Locator} slider
     * @param {number} fromEnd positions
     */
    async slide(slider, fromEnd) {
      const knob = 16;
      const { width = 0, height = 0 } = (await slider.boundingBox()) ?? {};
      const step = (width - knob) / Number(await slider.getAttribute('max'));
      await slider[verb]({ position: { x: width - knob / 2 - fromEnd * step, y: height / 2 } });
    },
  };
}

/**
 * @param {Page} page
 * @returns {ReturnType<typeof pointer>}
 */
const keyboard = (page) => ({
  async choose(node) {
    for (let i = 0; i <= node; i++) await stageOf(page).press('ArrowRight');
  },
  async pick(node) {
    for (let i = 0; i < node; i++) await page.keyboard.press('ArrowRight');
    await page.keyboard.press('Enter');
  },
  async press(button) {
    await button.waitFor();
    await stageOf(page).focus();
    for (let tabs = 0; tabs < 5 && !(await button.evaluate((el) => el.matches(':focus'))); tabs++)
      await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
  },
  async slide(slider, fromEnd) {
    for (const key of ['End', ...Array(fromEnd).fill('ArrowLeft')]) await slider.press(key);
  },
});

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const READERS = {
  mouse: (/** @type {Page} */ page) => pointer(page, 'click'),
  touch: (/** @type {Page} */ page) => pointer(page, 'tap'),
  keyboard,
};

for (const [name, readerOf] of Object.entries(READERS)) {
  test.describe(`by ${name}`, () => {
    if (name === 'touch') test.use(PHONE);

    test('a traitor, a partition, its end, and an attacker with 51 %', async ({ page }) => {
      const reader = readerOf(page);
      const action = (/** @type {string} */ name) =>
        page.locator('#actions').getByRole('button', { name, exact: true });
      const sentence = page.locator('#narration');
      await page.goto('./#v=2&alg=om&n=4&t=1&messengers=each&at=1s');
      await expect(sentence).toContainText('as the commander wanted');
      await reader.choose(2);
      await reader.press(action('Make it a traitor'));
      await addressHas(page, 'faulty=2,3');
      await expect(page.locator('.tool-play')).toHaveAccessibleName('Pause');

      await openAlgorithm(page, 'lottery');
      await expect(sentence).toContainText('dice');
      await reader.choose(0);
      await reader.press(action('Split off…'));
      await reader.pick(1);
      await reader.press(action('Split off'));
      await expect(sentence).toHaveText('Miners 0 and 1 are separated from all others.');
      await expect(page.locator('.node-choice')).toHaveValue('0');
      await page.locator('.track').press('End');
      await expect(sentence).toContainText('at most 2 share a chain');
      await reader.press(action('Heal'));
      await expect(page).toHaveURL(/isolate-0-1-at-0ms,heal-at-[1-9]/);
      await page.locator('.track').press('End');
      await expect(page.locator('[data-verdict-name=same_chain]')).toHaveAttribute(
        'data-verdict',
        'held',
      );

      // Two clicks with the mouse.
      await page.getByLabel('Attacker').selectOption('private');
      await addressHas(page, 'strategy=private');
      await addressHas(page, 'power=40,30,20,10');
      await reader.slide(page.getByRole('slider', { name: 'Its power' }), 2);
      await addressHas(page, 'power=21.778,16.333,10.889,51');
    });
  });
}

test.describe('on a phone', () => {
  test.use(PHONE);

  test('a vertical stroke paints', async ({ page, context }) => {
    await page.goto('./#v=2&alg=neighbours&n=100&shares=1,0');
    await page.locator('.brush [data-input=b]').tap();
    const { x = 0, y = 0 } = (await stageOf(page).boundingBox()) ?? {};
    const session = await context.newCDPSession(page);
    for (const node of [52, 42, 32, 22]) {
      const at = await positionOf(page, node);
      const type = node === 52 ? 'touchStart' : 'touchMove';
      await session.send('Input.dispatchTouchEvent', {
        type,
        touchPoints: [{ x: x + at.x, y: y + at.y }],
      });
    }
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await expect(page.locator('#narration')).toHaveText('4 painted nodes start with B.');
  });
});
