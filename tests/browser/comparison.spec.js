// A comparison that is shared or embedded. tests/page/comparison.test.js has its logic.

import { openShare } from './support/header.js';
import { expect, test } from './support/test.js';

/** @import { FrameLocator, Page } from '@playwright/test' */

/**
 * The titles, the verdicts and the descriptions of both runs, and the moment.
 * @param {Page | FrameLocator} page
 */
async function shownIn(page) {
  await expect(page.locator('.world')).toHaveCount(2);
  const worlds = await page
    .locator('.world')
    .evaluateAll((all) =>
      all.map((one) => [one.textContent, one.querySelector('canvas')?.ariaLabel]),
    );
  return { worlds, tick: await page.locator('.track').getAttribute('aria-valuenow') };
}

/** @param {Page | FrameLocator} page */
async function expectBothInSight(page) {
  for (const canvas of await page.locator('.world canvas').all()) {
    await expect(canvas).toBeInViewport({ ratio: 0.99 });
    expect((await canvas.boundingBox())?.height).toBeGreaterThan(150);
  }
}

test('its link reopens both runs at the same moment, also on a phone and in a frame', async ({
  page,
  context,
}) => {
  await page.goto('./#v=2&alg=om&n=4&faulty=0&strategy=split');
  await page.getByLabel('Rule').selectOption('OM(0)');
  await page.getByRole('button', { name: 'Compare' }).click();
  await page.getByRole('button', { name: 'To the end' }).click();
  await page.locator('.track').press('ArrowLeft');
  await page.locator('.track').press('ArrowLeft');
  await expect(page.locator('.world .kicker')).toHaveText(['Before', /^After · ended/]);
  const shown = await shownIn(page);
  await openShare(page, 'embed');
  const link = await page.locator('#share-link').inputValue();
  const frame = await page.locator('#embed-code').inputValue();

  const other = await context.newPage();
  await other.setViewportSize({ width: 390, height: 664 });
  await other.goto(link);
  expect(await shownIn(other)).toEqual(shown);
  await expectBothInSight(other);
  await expect(other.locator('.notice')).toHaveCount(0);

  await other.setViewportSize({ width: 800, height: 600 });
  await other.route('**/course.html', (route) =>
    route.fulfill({ contentType: 'text/html', body: frame }),
  );
  await other.goto('./course.html');
  expect(await shownIn(other.frameLocator('iframe'))).toEqual(shown);
  await expectBothInSight(other.frameLocator('iframe'));
});

test('a click in the second run selects a node, and its action changes only that run @main', async ({
  page,
}) => {
  await page.goto('./#v=2&alg=neighbours&n=9&compare=v%3D2%26alg%3Dneighbours%26n%3D9');
  const canvas = page.locator('.world canvas').last();
  const { width = 0, height = 0 } = (await canvas.boundingBox()) ?? {};
  // The table at the bottom has a column for each node.
  await canvas.click({ position: { x: width - 25, y: height - 80 } });
  await page.getByRole('button', { name: 'Make it a liar from the start', exact: true }).click();
  await expect(page.locator('.world-title b')).toHaveText(['Liars: none', /^Liars: node 8/]);
  await page.getByRole('button', { name: 'Compare' }).click();
  await expect(page.locator('.stage-canvas')).toBeVisible();
  await expect(page).not.toHaveURL(/compare/);
});

for (const algorithm of ['om', 'neighbours', 'lottery', 'gossip', 'ben-or', 'raft']) {
  test(`${algorithm}: a change at the end, and its comparison, show their ends`, async ({
    page,
  }) => {
    await page.goto(`./#v=2&alg=${algorithm}&n=6&at=999s`);
    await page.locator('[data-digest]').waitFor();
    await page.locator('[data-action=another-run]').click();
    await page.locator('[data-action=compare]').click();
    await expect(page.locator('.world')).toContainText(['ended at', 'ended at']);
    expect(await page.pageErrors()).toEqual([]);
  });
}
