// A student who has only the page follows the tutorial, with its scenario and its programs.

import { expect, test } from '../support/test.js';

test('“Learn” leads to the tutorial, whose program is checked in the page', async ({ page }) => {
  await page.goto('./#v=2&alg=om&n=4');
  await page.locator('[data-action=lessons]').click();
  await page.goto(String(await page.getByRole('link', { name: /^Tutorial/ }).getAttribute('href')));
  const [wrong, right] = await page.locator('pre', { hasText: '# bivouac:' }).allTextContents();
  const link = page.getByRole('link', { name: 'Open this program in the editor' });
  await page.goto(await link.evaluate((el) => String(el)));
  await page.locator('[data-digest]').first().waitFor({ state: 'attached' });

  const write = async (/** @type {string} */ program) => {
    await page.getByRole('textbox', { name: 'Python program' }).click();
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.insertText(program);
  };
  const check = page.locator('.workbench form');
  await write(wrong);
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(page).toHaveURL(/end_round.*me\.decide%28me\.value/);
  await check.getByRole('button', { name: 'Check', exact: true }).click();
  await expect(check).toContainText('A violation of “agreement”');
  await page.getByRole('button', { name: /Node 2 crashes/ }).click();
  await write(right);
  await check.getByRole('button', { name: 'Check', exact: true }).click();
  await expect(check).toContainText('in 20,000 runs. This is not a proof of correctness.', {
    timeout: 60_000,
  });
});
