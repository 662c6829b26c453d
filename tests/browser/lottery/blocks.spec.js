// The view "Blocks" as a user meets it. tests/page/lottery/hashes.test.js verifies its hashes.

import { saved } from '../support/downloads.js';
import { sandbox } from '../support/embeds.js';
import { openShare } from '../support/header.js';
import { expect, test } from '../support/test.js';

/** @import { FrameLocator, Page } from '@playwright/test' */

const THREE = 'v=2&alg=lottery&n=3&blocks=3&client=honest&confirmations=3&seed=4';
const FORKS = 'v=2&alg=lottery&n=4&block_time=30ms&at=300ms';

/** @param {Page | FrameLocator} page */
const cards = (page) => page.locator('.block-card');

test('the tab Diagram opens with the view, which is loaded on demand and follows the playhead', async ({
  page,
}) => {
  /** @type {string[]} */
  const requests = [];
  page.on('request', (request) => requests.push(request.url()));
  await page.goto(`./#view=diagram&${THREE}&at=2s`);
  await expect(page.locator('table.cells')).toBeVisible();
  expect(requests.join()).not.toContain('excerpt');
  await page.locator('#tab-story').click();
  await page.locator('#tab-diagram').click();
  await expect(cards(page)).toHaveCount(2);
  expect(requests.join()).toContain('excerpt');
  await page.locator('#timeline [role=slider]').press('End');
  await expect(cards(page)).toHaveCount(3);
  await page.keyboard.press('Home');
  await expect(page.locator('.blocks')).toContainText('No blocks have been mined');
});

test('the keyboard edits, mines, copies and resets @main', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto(`./#view=blocks&${THREE}&at=9s`);
  await cards(page).first().getByLabel('Payments').selectText();
  await page.keyboard.type('<img src=x> 5 for me');
  await expect(cards(page)).toContainText(['Does not start', 'Broken link', 'Follows an invalid']);
  await page.keyboard.press('Tab');
  await page.keyboard.type('-1');
  await expect(cards(page).first()).toContainText('must be a whole number');
  for (const key of ['Tab', 'Space']) await page.keyboard.press(key);
  await expect(cards(page)).toContainText([
    /Found after [\d,]+ attempts/,
    'Broken link',
    'Follows',
  ]);
  for (const key of ['Tab', 'Enter', 'Tab', 'Enter']) await page.keyboard.press(key);
  await expect(page.locator('.notice')).toContainText('has been copied');
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(
    /^printf %s '.*=<img src=x> 5 for me nonce=\d+' \| sha256sum$/,
  );
  await expect(page.locator('.blocks img')).toHaveCount(0);
  await page.getByRole('button', { name: 'Reset' }).press('Enter');
  await expect(cards(page)).toContainText(['✓', '✓', '✓']);
  await expect(cards(page).first().getByLabel('Payments')).toHaveValue('no. 1 to merchant');
});

test('typing pauses playback, and another run has its own copy', async ({ page }) => {
  await page.goto('./#view=blocks&v=2&alg=lottery&n=3&blocks=900&at=5s');
  const field = cards(page).first().getByLabel('Payments');
  await field.waitFor();
  const play = page.getByRole('button', { name: 'Play' });
  await play.click();
  await expect(play).toHaveCount(0);
  await field.fill('mine');
  await expect(play).toHaveCount(1);
  // If playback had only stopped at the end of the run, another block would have taken this card.
  await expect(field).toHaveValue('mine');
  await page.getByRole('button', { name: 'Another run' }).click();
  await expect(page.locator('.blocks [role=status]')).toBeEmpty();
  await expect(field).toHaveValue('none');
});

test('a long chain shows its progress, and can be stopped and continued', async ({ page }) => {
  await page.goto('./#view=blocks&v=2&alg=lottery&n=1&blocks=1000&at=5s');
  await cards(page).first().waitFor();
  // The page itself presses Stop as soon as it appears, so the test cannot be too late.
  await page.locator('.blocks').evaluate((view) => {
    new MutationObserver((_, observer) => {
      const stop = view.querySelector('[data-action=stop-hashing]');
      if (!(stop instanceof HTMLElement)) return;
      observer.disconnect();
      stop.click();
    }).observe(view, { childList: true });
  });
  await page.locator('#timeline [role=slider]').press('End');
  const resume = page.getByRole('button', { name: 'Continue' });
  await resume.hover();
  expect(Number(await page.locator('.blocks progress').getAttribute('value'))).toBeLessThan(30);
  await resume.click();
  await expect(cards(page).last()).toContainText('Block 1000');
  await expect(page.locator('.blocks progress')).toHaveCount(0);
});

test('a click on the stage selects a block, which the link and the figure keep', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 600 });
  await page.goto(`./#view=blocks&${FORKS}`);
  await cards(page).first().waitFor();
  const choice = page.getByLabel('Around block');
  // Blocks are painted on a canvas, so click along the upper branch.
  for (let x = 40; x < 800 && (await choice.inputValue()) !== '6a'; x += 40)
    await page.mouse.click(x, 215);
  await expect(choice).toHaveValue('6a');
  await expect(cards(page).first()).toContainText('Block 5');
  const hash = await cards(page).first().locator('.hash').last().innerText();
  await openShare(page, 'export');
  const { name, bytes } = await saved(page, () => page.locator('[data-take=svg]').click());
  expect(name).toMatch(/-blocks\.svg$/);
  expect(String(bytes).split(`Hash of block 5: ${hash}`)).toHaveLength(3);
  expect(String(bytes)).toContain('around=6a');
});

test('a sandboxed frame shows the blocks that its link names, and mines', async ({
  page,
  baseURL,
}) => {
  await page.setContent(
    sandbox(`${baseURL}embed.html#controls=none&view=blocks&around=6a&${FORKS}`),
  );
  const first = cards(page.frameLocator('iframe')).first();
  await first.getByRole('button', { name: 'Mine' }).click();
  await expect(first).toContainText(/Block 5.*Found after/s);
});

test('on a phone, the blocks of a fork fit side by side, in German too', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 700 });
  await page.goto(`./#lang=de&view=blocks&around=6a&${FORKS}`);
  await cards(page).nth(1).getByLabel('Zahlungen').fill('x'.repeat(300));
  await cards(page).nth(1).getByText('Prüfen').click();
  const overflowing = await page
    .locator('.panel-body, .block-card')
    .evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth).length);
  expect(overflowing).toBe(0);
});

test('in the lesson, a changed payment needs all three blocks to be mined again', async ({
  page,
}) => {
  await page.goto('./#lesson=lottery.6');
  await page.getByRole('button', { name: 'All three' }).click();
  await cards(page).first().getByLabel('Payments').fill('none');
  for (const i of [0, 1, 2]) {
    await expect(page.locator('.blocks [role=status]')).toContainText(`${3 - i} block`);
    await cards(page).nth(i).getByRole('button', { name: 'Mine' }).click();
  }
  await expect(page.locator('.blocks [role=status]')).toContainText('all blocks are valid');
  await expect(page.getByText('The deeper a block')).toBeVisible();

  await page.locator('[data-action=lesson-next]').click();
  await expect(page.getByText('How many versions count')).toBeVisible();
  await page.locator('[data-action=lesson-back]').click();
  await expect(page.getByText('The deeper a block')).toBeVisible();
  await expect(cards(page).first().getByLabel('Payments')).toHaveValue('none');
  await expect(page.locator('.blocks [role=status]')).toContainText('all blocks are valid');
});
