// The user chooses the winners of a lottery and publishes a secret chain, freely and in a lesson.

import { positionOf } from '../support/stage.js';
import { present } from '../support/present.js';
import { expect, test } from '../support/test.js';

/** @typedef {import('@playwright/test').Page} Page */

const QUIET = './#v=2&alg=lottery&n=3&t=1&strategy=private&block_time=900000s&until=60s&jitter=0';

/** @type {(page: Page, name: string) => import('@playwright/test').Locator} */
const button = (page, name) => page.locator('#lesson').getByRole('button', { name });

/** @type {(page: Page, ...names: string[]) => Promise<void>} */
async function play(page, ...names) {
  for (const name of names) await button(page, name).click();
}

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.setViewportSize({ width: 1280, height: 600 });
});

test('a miner and its secret chain offer moves, which links keep and undo removes @main', async ({
  page,
}) => {
  await page.goto(`${QUIET}&at=30ms`);
  await expect(page.locator('#narration')).toContainText('up to block 0');
  const [canvas, row] = [page.locator('.stage-canvas'), page.locator('.action-row')];
  await canvas.click({ position: await positionOf(page, 1) });
  await expect(row).toContainText('Miner 1');
  await expect(page.locator('.more-faults')).toBeVisible();
  await expect(page.locator('[data-fault=publish], [data-fault=timeout]')).toHaveCount(0);

  const secretBlock = { x: 200, y: 176 };
  await canvas.click({ position: secretBlock });
  await row.getByRole('button', { name: 'Win a block' }).press('Enter');
  await expect(page.locator('#narration')).toHaveText('Miner 2 wins a block.');
  await expect(row).toContainText('Publish');
  await canvas.click({ position: await positionOf(page, 'publish') });
  await expect(page).toHaveURL(/schedule=win-2-at-31ms,publish-2-at-32ms/);
  const link = page.url();
  await page.locator('[data-action=undo]').click();
  await expect(page).toHaveURL(/schedule=win-2-at-31ms(&|$)/);

  await page.goto('about:blank');
  await page.goto(link);
  await page.locator('#timeline [role=slider]:not([aria-valuemax="0"])').press('End');
  await expect(page.locator('#narration')).toContainText('The merchant shipped no goods');
});

test('a publication without a secret chain gets a notice', async ({ page }) => {
  await page.goto(`${QUIET}&schedule=publish-0-at-1s`);
  await expect(page.locator('#notices')).toContainText('the miner had no secret chain');
});

test('on a phone, a student publishes too early, undoes that, and wins', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#lesson=attacks');
  const outcome = page.locator('#lesson .outcome');
  await play(page, 'Miner 2', 'Miner 0', 'Publish');
  await expect(outcome).toContainText('Too early!');
  await expect(outcome).toBeInViewport({ ratio: 1 });
  await play(page, 'Undo', 'Miner 1');
  await expect(page.locator('#narration')).toHaveText('The merchant was paid.');
  await expect(outcome).toHaveCount(0);
  await play(page, 'Miner 2');
  await expect(outcome).toContainText('Goal reached');
  await play(page, 'Start over');
  await expect(button(page, 'Undo')).toBeDisabled();
  await expect(outcome).toHaveCount(0);
});

test('each of many quick clicks adds one block, and chance adds none', async ({ page }) => {
  await page.goto('./#lesson=attacks');
  await button(page, 'Miner 0').evaluate((/** @type {HTMLElement} */ el) => {
    for (let i = 0; i < 30; i++) el.click();
  });
  await button(page, 'Miner 2').evaluate((/** @type {HTMLElement} */ el) => {
    for (let i = 0; i < 30; i++) el.click();
  });
  await expect(page.locator('#lesson .outcome')).toContainText('Goal reached');
  await play(page, 'Close the lesson');
  await expect(page.locator('#panel')).toContainText('the same chain, up to block 31.');
  await expect(page).toHaveURL(/until=60s/);
});

test('a clicker shows how to cheat the merchant', async ({ page }) => {
  await page.goto('./#lesson=attacks');
  await expect(button(page, 'Publish')).toBeVisible();
  await present(page);
  await page.keyboard.press('PageDown');
  await page.locator('[data-action=to-end]').waitFor();
  await page.keyboard.press('PageDown');
  await expect(page.locator('#lesson .outcome')).toContainText('Solution');
});

test('the curve of the risk agrees with the goal, and sets the confirmations', async ({ page }) => {
  await page.goto('./#lesson=attacks.10');
  const lesson = page.locator('#lesson');
  const chart = page.locator('#step-view');
  await chart.getByRole('radio').nth(3).click();
  await expect(chart).toContainText('7 of 100 runs: the merchant loses money');
  await expect(lesson).toContainText('does not work yet');
  await page.keyboard.press('ArrowRight');
  await expect(chart).toContainText('4 of 100 runs: the merchant loses money');
  await expect(lesson).toContainText('Goal reached');
});
