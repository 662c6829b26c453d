// The page in another language: the address, the switch and the browser choose it, its sentences
// are fetched only then, and the run and the moment stay.

import { expect, test } from './support/test.js';

const FOUR = 'v=2&alg=om&n=4&faulty=3&order=attack';

/** @typedef {import('@playwright/test').Page} Page */

/**
 * @param {Page} page
 * @param {string} address
 */
async function open(page, address) {
  /** @type {string[]} */
  const fetched = [];
  page.on('request', (request) =>
    fetched.push(new URL(request.url()).pathname.split('/').pop() ?? ''),
  );
  await page.goto(address);
  await expect(page.locator('[data-digest]').first()).toBeVisible();
  return fetched;
}

test('the German sentences are loaded only for German', async ({ page }) => {
  const isGerman = (/** @type {string} */ file) => /^de_.*\.js$/.test(file);
  expect((await open(page, `./#${FOUR}`)).some(isGerman)).toBe(false);
  const fetched = await open(page, `./?lang=de#${FOUR}`);
  await expect(page.locator('html')).toHaveAttribute('lang', 'de');
  await expect(page.getByRole('button', { name: 'Abspielen', exact: true })).toBeVisible();
  await expect(page.locator('a.skip')).toHaveText('Zur Zeitleiste springen');
  expect(fetched.some(isGerman)).toBe(true);
});

test('a change of language keeps run and moment, and is remembered @main', async ({ page }) => {
  await open(page, `./#${FOUR}`);
  await page.keyboard.press('End');
  await expect(page).toHaveURL(/at=/);
  const fragment = new URL(page.url()).hash;
  const digest = await page.locator('[data-digest]').first().getAttribute('data-digest');
  await page.locator('[data-action=more]').click();
  await page.locator('[name=language]').selectOption('de');
  await expect(page.locator('html')).toHaveAttribute('lang', 'de');
  await expect(page.locator('[data-digest]').first()).toHaveAttribute('data-digest', digest ?? '');
  await expect.poll(() => new URL(page.url()).hash).toBe(fragment);
  await page.reload();
  await expect(page.locator('html')).toHaveAttribute('lang', 'de');
});

test('the German page has no English words', async ({ page }) => {
  await open(page, `./?lang=de#${FOUR}&at=60ms`);
  for (const dialog of ['e', 's', '?']) {
    await expect(async () => {
      await page.keyboard.press(dialog);
      await expect(page.locator('dialog[open]')).toBeVisible({ timeout: 500 });
    }).toPass();
    const text = await page.locator('dialog').innerText();
    expect(text, dialog).not.toMatch(/\b(the|and|with|of the|run|general)\b/);
    await page.keyboard.press('Escape');
  }
  await expect(page.locator('#controls')).toContainText('Verräter');
  expect(await page.locator('body').innerText()).not.toMatch(/\b(the|and|with|what|general)\b/);
});
