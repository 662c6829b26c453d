// The exercises of Practice in a browser: with each device, on small screens, and without the full
// core. tests/page/lessons/worksheets.test.js checks their answers.

import { outOfView } from '../support/out-of-view.js';
import { goToEnd } from '../support/panel.js';
import { expect, test } from '../support/test.js';

/** @import { Locator, Page } from '@playwright/test' */

const PHONE = { width: 390, height: 664 };
const LAPTOP = { width: 1280, height: 600 };
const NEEDED = ['#step-view svg', '.lesson-text', '.worksheet-values'];

/** @type {Record<string, (button: Locator) => Promise<void>>} */
const DEVICES = {
  mouse: (button) => button.click(),
  touch: (button) => button.tap(),
  async keyboard(button) {
    const hasFocus = () => button.evaluate((el) => el === document.activeElement);
    const isBefore = await button.evaluate((el) =>
      Boolean(el.compareDocumentPosition(document.activeElement ?? el) & 4),
    );
    for (let presses = 0; !(await hasFocus()); presses++) {
      expect(presses, 'presses of Tab').toBeLessThan(15);
      await button.page().keyboard.press(isBefore ? 'Shift+Tab' : 'Tab');
    }
    await button.page().keyboard.press('Enter');
  },
};

/** @type {(page: Page, ...required: string[]) => Promise<void>} */
const expectInView = (page, ...required) =>
  expect
    .poll(() => page.evaluate(outOfView, { required, optional: ['.answer', '.outcome'] }))
    .toEqual([]);

/**
 * Takes the first choice for each blank, and goes on if it was wrong.
 * @param {Page} page
 * @param {(typeof DEVICES)[string]} press
 */
async function fillAll(page, press) {
  const open = page.locator('.worksheet-values li', { hasText: /\?$/ });
  const right = page.locator('.answer[data-right]');
  await open.first().waitFor();
  const count = await open.count();
  let score = count;
  for (let left = count; left > 0; left--) {
    await expectInView(page, ...NEEDED, '#worksheet-question');
    await expect(page.locator('.narration:visible, .timeline:visible')).toHaveCount(0);
    await press(page.locator('.answer').first());
    await expect.poll(async () => (await open.count()) < left || right.isVisible()).toBe(true);
    if (!(await right.isVisible())) continue;
    await expectInView(page, ...NEEDED, '#worksheet-question', '.outcome');
    await press(right);
    await expect(open).toHaveCount(left - 1);
    score--;
  }
  await expect(page.locator('.outcome-head')).toHaveText(RegExp(`${score} \\w+ ${count} `));
  await expectInView(page, '#step-view svg', '.outcome', '[data-action=another]');
}

test.use({ hasTouch: true });

for (const [device, screen, file] of /** @type {const} */ ([
  ['touch', PHONE, '?lang=de'],
  ['mouse', PHONE, 'embed.html?controls=basic'],
  ['keyboard', PHONE, ''],
  ['touch', LAPTOP, 'embed.html?controls=basic'],
  ['mouse', LAPTOP, '?lang=de'],
  ['keyboard', LAPTOP, ''],
])) {
  test(`each exercise works by ${device} at ${screen.width} x ${screen.height} in ./${file}`, async ({
    page,
  }) => {
    await page.setViewportSize(screen);
    await page.goto(`./${file}#lesson=practice`);
    for (const step of [1, 2, 3, 4]) {
      await fillAll(page, DEVICES[device]);
      if (step < 4) await DEVICES[device](page.locator('[data-action=lesson-next]'));
    }
    await DEVICES[device](page.locator('[data-action=another]'));
    await expect(page.locator('#lesson-heading')).toBeFocused();
    await expectInView(page, ...NEEDED, '#worksheet-question');
  });
}

test('answers and Another one need no full core, and the link gives the same exercise', async ({
  page,
  context,
}) => {
  await context.route('**/bivouac_wasm_bg*.wasm', () => {});
  await page.goto('./#lesson=practice.2');
  await fillAll(page, DEVICES.mouse);
  await page.locator('[data-action=another]').click();
  await fillAll(page, DEVICES.mouse);
  const digest = await page.locator('[data-digest]').getAttribute('data-digest');
  await expect(page).toHaveURL(/#lesson=practice\.2&seed=\d{4,}$/);
  const other = await context.newPage();
  await other.goto(page.url());
  await expect(other.locator('[data-digest]')).toHaveAttribute('data-digest', String(digest));
});

test('Learn begins with Practice, and a lesson ends with its exercise', async ({ page }) => {
  await page.goto('./#lesson=oral-messages.10');
  await page.locator('.number-answer input').fill('156');
  await page.keyboard.press('Enter');
  await goToEnd(page);
  await page.locator('[data-action=practise]').click();
  await expect(page.locator('#lesson-heading')).toHaveText('A tree of OM(2)');
  await page.getByRole('button', { name: 'Learn' }).click();
  await expect(page.locator('.lesson-card').first()).toHaveAttribute('data-lesson', 'practice');
});
