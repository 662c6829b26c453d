// The headline and the badges judge the whole run, so they give way while the user looks at an
// edited copy of it.

import { expect, test } from './support/test.js';

test('headline and badges of a lottery give way to edited blocks', async ({ page }) => {
  const headline = page.locator('#narration');
  const badges = page.locator('.verdict-item');
  async function expectEditing() {
    await expect(headline).toContainText('You are editing a copy');
    await expect(badges).toHaveCount(0);
  }
  async function expectRun() {
    await expect(badges).not.toHaveCount(0);
    await expect(headline).not.toContainText('copy');
  }
  await page.goto('./?view=blocks#v=2&alg=lottery&n=4&blocks=3&confirmations=1&at=60s');
  await page.getByLabel('Payments').first().fill('none');
  await expectEditing();
  await page.locator('#tab-story').click();
  await expectRun();
  await page.locator('#tab-diagram').click();
  await expectEditing();
  await page.locator('[data-action=reset-blocks]').click();
  await expectRun();

  // The remark of this step says that the hash starts with 000.
  await page.goto('./#lesson=lottery.2');
  await page.locator('#step-view').getByLabel('Payments').fill('none');
  await expect(headline).toContainText('You are editing a copy');
});
