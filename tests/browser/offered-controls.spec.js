// What the page offers around the stage can be used, and does what it says.

import { addressHas, openAlgorithm } from './support/header.js';
import { PHONE, positionOf, stageOf } from './support/stage.js';
import { expect, test } from './support/test.js';

test('each algorithm’s button returns to its last run in this tab', async ({ page, context }) => {
  const runs = { neighbours: 'edges=0-1,1-2', lottery: 'blocks=3', om: 'n=5' };
  await page.goto('./');
  for (const [algorithm, keys] of Object.entries(runs)) {
    await page.evaluate((hash) => (location.hash = hash), `v=2&alg=${algorithm}&${keys}`);
    await expect(page.locator(`[data-algorithm=${algorithm}]`)).toHaveAttribute(
      'aria-current',
      'true',
    );
    await expect(page.locator('[data-digest]')).toBeAttached();
  }
  for (const prepare of [() => {}, () => page.reload()]) {
    await prepare();
    for (const [algorithm, keys] of Object.entries(runs)) {
      await openAlgorithm(page, algorithm);
      await addressHas(page, keys);
    }
  }
  const otherTab = await context.newPage();
  await otherTab.goto('./');
  await openAlgorithm(otherTab, 'neighbours');
  await addressHas(otherTab, 'alg=neighbours');
  expect(otherTab.url()).not.toContain(runs.neighbours);
});

for (const [verb, device] of [
  ['click', { viewport: { width: 1440, height: 900 } }],
  ['tap', { viewport: { width: 1180, height: 820 }, hasTouch: true }],
  ['tap', PHONE],
])
  test.describe(`${device.viewport.width} px wide`, () => {
    test.use(device);

    test(`a ${verb} on any verdict shows a definition`, async ({ page }) => {
      await page.goto('./#v=2&alg=om&n=3&t=1&at=9s');
      await expect(page.locator('[data-digest]')).toBeAttached();
      const definition = page.locator('#verdicts :popover-open');
      for (const verdict of await page.locator('.verdict-item:visible').all()) {
        await verdict[verb]();
        await expect(definition).toContainText('loyal lieutenant');
        await expect(definition).toBeInViewport({ ratio: 1 });
        await page.keyboard.press('Escape');
      }
    });
  });

test('no search is offered for a run that is too large to simulate', async ({ page }) => {
  await page.goto('./#v=2&alg=om&n=15&t=10&rule=flat&tie=first');
  await expect(page.locator('.known-result')).toBeVisible();
  await expect(page.locator('[data-action=find-failure]')).toHaveCount(0);
});

test('More controls shows every control whole', async ({ page }) => {
  await page.goto('./#v=2&alg=neighbours&n=6&values=3&faulty=4');
  await page.locator('.more-controls').click();
  for (const width of [1920, 1440, 1280, 1024, 860]) {
    await page.setViewportSize({ width, height: 720 });
    for (const control of await page.locator('.control').all())
      await expect(control, `${width} px`).toBeInViewport({ ratio: 0.99 });
  }
});

test('“No failure found” does not stay beside a run that fails', async ({ page }) => {
  await page.goto('./#v=2&alg=om&n=4&t=1&messengers=lockstep&at=9s');
  const result = page.locator('[data-action=find-failure]');
  await result.click();
  await expect(result).toContainText('No failure found');
  await stageOf(page).click({ position: await positionOf(page, 1) });
  await page.locator('[data-action=split]').click();
  await page.locator('[data-action=picked]').click();
  await expect(page.locator('[data-verdict=violated]').first()).toBeAttached();
  await expect(result).toHaveCount(0);
});
