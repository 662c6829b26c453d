// Lessons on small screens: the question can be seen, and nothing lies over the text.

import { expect, test } from './support/test.js';

for (const [width, height] of [
  [1024, 768],
  [390, 844],
]) {
  test(`at ${width} x ${height} the first screen has the question and its answers`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await page.goto('./#lesson=three-generals');
    await page.locator('[data-digest]').first().waitFor({ state: 'attached' });
    await expect(page.locator('#lesson-question')).toBeInViewport({ ratio: 1 });
    await expect(page.locator('#lesson .answer').last()).toBeInViewport({ ratio: 1 });
    await expect(page.locator('#stage canvas')).toBeInViewport({ ratio: 1 });
  });
}

test('on a phone that is held sideways, the run stands beside the lesson', async ({ page }) => {
  await page.setViewportSize({ width: 740, height: 330 });
  await page.goto('./#lesson=three-generals.2');
  // A click fails if another element lies over its target.
  await page.locator('#lesson-heading').click();
  await page.locator('[data-answer=yes]').click();
  await page.locator('[data-action=to-end]').click();
  await page.locator('#lesson .outcome').click();
  await expect(page.locator('#stage')).toBeInViewport({ ratio: 1 });
  await page.locator('[data-action=lesson-next]').click();
  await expect(page).toHaveURL(/three-generals\.3$/);
});
