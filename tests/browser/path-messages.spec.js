// A run that is far too large to be traced: the page says what the loyal decide, and shows any
// message.

import { expect, test } from './support/test.js';

test('OM(6) with 19 generals shows its decisions at once, and messages open by path', async ({
  page,
}) => {
  await page.goto('./#v=1&alg=om&n=19&m=6&bad=0.14.15.16.17.18&adv=split&order=a');
  await expect(page.locator('.card > .role')).toContainText('174,865,860');
  await expect(page.locator('.card > table [data-node]')).toHaveCount(13);
  await page.keyboard.press('Escape');
  await page.locator('.path-messages > button').click();
  await expect(page.locator('.path-messages [data-node]')).toHaveCount(18);
  for (const node of [3, 15, 7, 14, 1, 2]) {
    await page.locator(`.path-messages [data-node="${node}"] button`).click();
    await expect(page.locator(`.path-messages [data-node="${node}"]`)).toHaveCount(0);
  }
  await expect(page.locator('.path-messages [data-node]')).toHaveCount(12);
  await expect(page.locator('.path-messages table + p')).toContainText('of 160,392,960 in round 7');
  await page.locator('.trail button').first().click();
  await expect(page.locator('.path-messages [data-node]')).toHaveCount(18);
});
