// What the reader types does not change when the engine answers late. Every answer takes 100 ms
// longer than usual.

import { expect, test } from './support/test.js';
import { addressHas, openSettings } from './support/header.js';
import { slowEngine } from './support/slow-engine.js';
import { openView } from './support/panel.js';

/** @typedef {import('@playwright/test').Page} Page */

const KEY_MS = 60;
const FOUR = 'v=2&alg=om&n=4&faulty=3';
const TITLE = 'What 4 generals hear';

/**
 * @param {Page} page
 * @param {string} text
 * @param {number} [lateMs]
 */
async function open(page, text, lateMs) {
  await slowEngine(page, lateMs);
  await page.goto(`./#${text}`);
  await expect(page.locator('[data-digest]').first()).toBeVisible();
}

/**
 * @param {Page} page
 * @param {string} text
 */
async function editSettings(page, text) {
  await open(page, text);
  await openSettings(page);
}

/**
 * Erases the text of a field and types another one.
 * @param {Page} page
 * @param {string} key
 * @param {string} text
 */
async function retype(page, key, text) {
  const field = page.locator(`#field-${key}`);
  await field.clear();
  await field.pressSequentially(text, { delay: KEY_MS });
  await expect(field).toHaveValue(text);
}

test('no letter of a title is lost, and no digit of a number @firefox', async ({ page }) => {
  await editSettings(page, `${FOUR}&seed=7`);
  await retype(page, 'title', TITLE);
  await retype(page, 'n', '10');
  await retype(page, 'delay', '0.5ms');
  await retype(page, 'seed', '');
  await expect(page.locator('#field-seed')).toHaveAttribute('placeholder', '1');
  await page.keyboard.press('Enter');
  await expect(page.locator('.run-title')).toHaveText(TITLE);
  await addressHas(page, 'n=10&faulty=3&delay=0.5ms');
});

test('a field keeps the focus when it loses its value', async ({ page }) => {
  await editSettings(page, 'v=2&alg=lottery&n=3&p=0.5');
  // Only a random graph uses p, so its field is there only because the link sets it.
  await retype(page, 'p', '0.75');
  await expect(page.locator('#field-p')).toBeFocused();
});

test('an error shows what was typed, and a list may have spaces', async ({ page }) => {
  await editSettings(page, 'v=2&alg=lottery&n=3');
  await page.locator('#field-power').fill('35; 35 %');
  await expect(page.locator('#note-power')).toContainText('“35; 35 %”');
  await expect(page.locator('[data-action=run]')).toBeDisabled();
  await retype(page, 'power', '35, 35, 30');
  await page.keyboard.press('Enter');
  await addressHas(page, 'power=35,35,30');
});

test('the text keeps its spaces, and is still there after the dialog was closed', async ({
  page,
}) => {
  await editSettings(page, FOUR);
  const text = page.locator('#draft-text');
  await text.fill('v=2&alg=majority&n=5&title=A');
  await text.press('End');
  await page.keyboard.type(' new title', { delay: KEY_MS });
  await expect(page.locator('#field-values')).toBeVisible();
  await page.keyboard.press('Escape');
  await openSettings(page);
  await expect(text).toHaveValue('v=2&alg=majority&n=5&title=A new title');
});

test('a late run neither closes a dialog nor replaces a number that is being typed', async ({
  page,
}) => {
  await open(page, FOUR, 300);
  await page.locator('[data-action=another-run]').click();
  await page.locator('[data-action=share]').click();
  await expect(page.locator('#share-link')).toHaveValue(/seed=2/);
  await page.keyboard.press('Escape');

  await page.locator('[data-action=another-run]').click();
  await page.locator('#control-n').fill('9');
  await addressHas(page, 'seed=3');
  await expect(page.locator('#control-n')).toHaveValue('9');
});

test('a choice is shown as it is after Undo and Redo', async ({ page }) => {
  await open(page, FOUR);
  const lies = page.locator('#control-strategy');
  await lies.selectOption('silent');
  await page.getByRole('button', { name: 'Undo', exact: true }).click();
  await expect(lies).toHaveValue('retreat');
  await page.getByRole('button', { name: 'Redo', exact: true }).click();
  await expect(lies).toHaveValue('silent');
});

test('the search text of the events stays while another run is computed', async ({ page }) => {
  await open(page, FOUR, 300);
  await openView(page, 'events');
  const wanted = page.getByRole('searchbox', { name: 'Find an event' });
  await page.locator('[data-action=another-run]').click();
  await wanted.pressSequentially('general 3', { delay: KEY_MS });
  await addressHas(page, 'seed=2');
  await expect(wanted).toHaveValue('general 3');
  await expect(wanted).toBeFocused();
});

test('Ctrl+Z in a control takes back the typing first, and then the last change @firefox', async ({
  page,
}) => {
  await open(page, 'v=2&alg=lottery&n=4');
  await page.locator('#control-attacker').selectOption('private');
  const field = page.locator('#control-confirmations');
  await field.press('3');
  await field.press('Control+z');
  await expect(field).toHaveValue('6');
  await field.press('Control+z');
  await expect(page.locator('#control-attacker')).toHaveValue('none');
});

test('the controls follow the run after a field has vanished while it was typed in', async ({
  page,
}) => {
  await open(page, 'v=2&alg=lottery&n=4&t=1&strategy=private');
  await page.locator('#control-confirmations').press('1');
  for (const n of ['5', '6']) {
    await page.evaluate((hash) => (location.hash = hash), `v=2&alg=lottery&n=${n}`);
    await expect(page.locator('#control-n')).toHaveValue(n);
  }
  expect(await page.pageErrors()).toEqual([]);
});

for (const key of ['Enter', 'Tab'])
  test(`${key} applies a number that the field had before another run was opened`, async ({
    page,
  }) => {
    await open(page, 'v=2&alg=om&n=4');
    const field = page.locator('#control-n');
    await field.press('1');
    await page.evaluate(() => (location.hash = 'v=2&alg=om&n=5'));
    await expect(field).toHaveValue('5');
    for (const typed of ['Control+a', '4', key]) await field.press(typed);
    await expect(page).toHaveURL(/n=4/);
  });
