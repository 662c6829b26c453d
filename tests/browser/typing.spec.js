// A typed text does not change when the engine answers late. The reader types at 150 ms a key;
// every answer takes 100 ms longer than usual.

import { expect, test } from './support/test.js';
import { slowEngine } from './support/slow-engine.js';
import { openView } from './support/panel.js';

/** @typedef {import('@playwright/test').Page} Page */

const KEY_MS = 150;
const GOSSIP = 'v=2&alg=gossip&n=25&client=conflicting&network=p2psimpy&churn=0.2';
const TITLE = 'What 25 nodes hear';

/** Opens a run and all its settings. @param {Page} page
 * @param {string} text @param {number} [lateMs] */
async function openSettings(page, text, lateMs) {
  await slowEngine(page, lateMs);
  await page.goto(`./#${text}`);
  await expect(page.locator('[data-digest]').first()).toBeVisible();
  await page.locator('[data-action=settings]').click();
  await page.locator('.settings-form .more summary').click();
}

/** Erases the text of a field and types another one. @param {Page} page @param {string} key
 * @param {string} text */
async function retype(page, key, text) {
  const field = page.locator(`#field-${key}`);
  await field.click();
  await page.keyboard.press('Control+a');
  await page.keyboard.press('Backspace');
  await page.waitForTimeout(3 * KEY_MS);
  await expect(field, `${key} is empty while it is edited`).toHaveValue('');
  await page.keyboard.type(text, { delay: KEY_MS });
  await expect(field).toHaveValue(text);
}

/** @param {Page} page @param {string} pair */
const runs = (page, pair) => expect.poll(() => page.url()).toMatch(new RegExp(`[#&]${pair}(&|$)`));

test('no letter of a typed title is lost, and no digit of a number', async ({ page }) => {
  await openSettings(page, GOSSIP);
  await retype(page, 'title', TITLE);
  await expect(page.locator('.run-title')).toHaveText(TITLE);
  await retype(page, 'until', '4.2s');
  await runs(page, 'until=4.2s');
  await expect(page.locator('#field-title')).toHaveValue(TITLE);
});

test('an erased number stays erased until another is typed @firefox', async ({ page }) => {
  await openSettings(page, 'v=2&alg=om&n=4&faulty=3&order=attack');
  await retype(page, 'seed', '42');
  await runs(page, 'seed=42');
  await retype(page, 'delay', '0.5ms');
  await runs(page, 'delay=0.5ms');
});

test('a number that is only half typed changes nothing else', async ({ page }) => {
  await openSettings(page, 'v=2&alg=om&n=7&faulty=3,5&order=attack');
  await retype(page, 'n', '10');
  await runs(page, 'n=10');
  await runs(page, 'faulty=3,5');
});

test('a list may have spaces, and an error shows what was typed', async ({ page }) => {
  await openSettings(page, 'v=2&alg=lottery&n=3');
  await retype(page, 'power', '35, 35, 30');
  await runs(page, 'power=35,35,30');
  await page.locator('#field-power').fill('35; 35 %');
  await expect(page.locator('#note-power')).toContainText('“35; 35 %”');
});

test('two traitors are chosen one right after the other', async ({ page }) => {
  await openSettings(page, 'v=2&alg=om&n=7&m=2&order=attack');
  for (const name of ['General 3', 'General 5']) {
    await page.getByRole('checkbox', { name }).check();
  }
  await runs(page, 'faulty=3,5');
});

test('a field that is left empty shows its default, and a text keeps its spaces', async ({
  page,
}) => {
  await openSettings(page, 'v=2&alg=om&n=4&faulty=3&order=attack&seed=7');
  await retype(page, 'seed', '');
  await page.keyboard.press('Tab');
  await expect(page.locator('#field-seed')).toHaveValue('1');
  const text = page.locator('#draft-text');
  await text.fill('v=2&alg=om&n=5&title=A');
  await text.press('End');
  await page.keyboard.type(' new title', { delay: KEY_MS });
  await expect(text).toHaveValue('v=2&alg=om&n=5&title=A new title');
});

test('a dialog that was opened meanwhile stays open, with the link of the late run', async ({
  page,
}) => {
  await openSettings(page, GOSSIP, 500);
  await page.locator('#field-seed').fill('42');
  await page.locator('[data-action=share]').click();
  await runs(page, 'seed=42');
  await expect(page.locator('#dialog input[readonly]')).toHaveValue(/seed=42/);
});

test('a choice is shown as it is after Undo and Redo', async ({ page }) => {
  await openSettings(page, 'v=2&alg=om&n=4&faulty=3&order=attack');
  const lies = page.locator('#field-strategy');
  const before = await lies.inputValue();
  await lies.selectOption('silent');
  await runs(page, 'strategy=silent');
  await page.getByRole('button', { name: 'Undo', exact: true }).click();
  await expect.poll(() => page.url()).not.toContain('strategy=');
  await expect(lies).toHaveValue(before);
  await page.getByRole('button', { name: 'Redo', exact: true }).click();
  await runs(page, 'strategy=silent');
  await expect(lies).toHaveValue('silent');
});

test('the search text of the log stays while another run is computed', async ({ page }) => {
  await openSettings(page, GOSSIP, 500);
  await openView(page, 'log');
  const wanted = page.getByRole('searchbox', { name: 'Find an event' });
  await page.locator('#field-seed').fill('42');
  await wanted.click();
  await page.keyboard.type('node 3', { delay: KEY_MS });
  await runs(page, 'seed=42');
  await expect(wanted).toHaveValue('node 3');
  await expect(wanted).toBeFocused();
});
