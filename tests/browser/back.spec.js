// The browser's own buttons: Back goes to the scenario that was open before, and a reload shows the
// same run again. A title goes when the run that it described does.

import { expect, test } from './support/test.js';
import { addressHas, openAlgorithm, openExample, runSettings } from './support/header.js';

/** @typedef {import('@playwright/test').Page} Page */

const SEVEN = 'v=2&alg=om&n=7&t=2&rule=flat&title=Seven%20generals';

/**
 * @param {Page} page
 * @param {string} text
 */
async function open(page, text) {
  await page.goto(`./#${text}`);
  await expect(page.locator('[data-digest]').first()).toBeVisible();
}

/** @param {Page} page */
const heading = (page) => page.locator('.run-title');

test('Back and Forward go through the scenarios that were opened @main @firefox', async ({
  page,
}) => {
  await open(page, SEVEN);
  await openExample(page, 'notebook-4-2');
  await addressHas(page, 'n=4');
  await openAlgorithm(page, 'ben-or');
  await addressHas(page, 'alg=ben-or');
  await page.goBack();
  await expect(heading(page)).toContainText('Four generals');
  await addressHas(page, 'n=4');
  await page.goBack();
  await expect(heading(page)).toHaveText('Seven generals');
  await page.goForward();
  await expect(heading(page)).toContainText('Four generals');
});

test('a parameter of the page works when it is appended to the address of an open run', async ({
  page,
}) => {
  await open(page, SEVEN);
  await page.evaluate(() => (location.hash += '&view=events'));
  await expect(page.locator('.panel-events')).toBeVisible();
  await expect(heading(page)).toHaveText('Seven generals');
  await expect(page.locator('.notice')).toHaveCount(0);
});

test('a run that is too large to trace is there again after a reload', async ({ page }) => {
  await open(page, SEVEN);
  await openExample(page, 'fifteen-ten');
  await expect(heading(page)).toContainText('Fifteen generals');
  await page.reload();
  await expect(heading(page)).toContainText('Fifteen generals');
  await page.goBack();
  await expect(heading(page)).toHaveText('Seven generals');
});

test('the link to the timeline leaves the scenario in the address', async ({ page }) => {
  await open(page, SEVEN);
  await page.locator('.skip').focus();
  await page.keyboard.press('Enter');
  await addressHas(page, 'n=7');
  await page.reload();
  await expect(heading(page)).toHaveText('Seven generals');
});

test('all changes of one run are one step back', async ({ page }) => {
  await open(page, SEVEN);
  for (const seed of ['2', '3', '4']) {
    await page.locator('[data-action=another-run]').click();
    await addressHas(page, `seed=${seed}`);
  }
  await page.goBack();
  await expect.poll(() => page.url()).not.toContain('seed=');
  await expect(page.locator('#seed')).toHaveText('Seed 1');
});

test('a changed run loses its title, unless the reader wrote it', async ({ page }) => {
  await open(page, SEVEN);
  await runSettings(page, { n: '4' });
  await addressHas(page, 'n=4');
  await expect(heading(page)).toHaveText('4 generals, 2 traitors');
  await expect(page).toHaveTitle(/^4 generals, 2 traitors/);
  expect(page.url()).not.toContain('title=');
  await runSettings(page, { title: 'My own' });
  await expect(heading(page)).toHaveText('My own');
  await page.locator('[data-control=n] [data-step=more]').click();
  await addressHas(page, 'n=5');
  await expect(heading(page)).toHaveText('My own');
});

test('returning to an algorithm restores the whole view, also after a reload', async ({ page }) => {
  const wins = [1, 2, 3, 4].map((block) => `win-${block % 2}-at-${block}s`);
  await page.goto(`./#v=2&alg=lottery&n=3&draw=manual&schedule=${wins}&at=4s&view=details&node=1`);
  await page.locator('[data-digest]').waitFor({ state: 'attached' });
  await page.locator('.node-choice').selectOption('2');
  await addressHas(page, 'node=2');
  const left = page.url();
  for (const reloads of [false, true]) {
    await openAlgorithm(page, 'om');
    await addressHas(page, 'alg=om');
    if (reloads) await page.reload();
    await openAlgorithm(page, 'lottery');
    await expect(page).toHaveURL(left);
  }
});
