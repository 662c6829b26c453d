// A core that panics, overflows its stack, uses all memory or never ends: the page says so, keeps
// the scenario, offers a report to copy, and the next run works. The page is the real one; only its
// core is a build that fails when a scenario asks for it.

import { expect, test } from './support/test.js';
import { run } from '../page/support/core.js';
import { sabotaged, serve } from './support/site.js';

const SOUND = 'v=2&alg=om&n=4&m=1&faulty=3';
const failing = (/** @type {string} */ way) => `${SOUND}&x_sabotage=${way}`;

/** @type {Awaited<ReturnType<typeof serve>>} */
let site;
test.beforeAll(async () => {
  site = await serve({ core: sabotaged() });
});
test.afterAll(() => site?.close());

/** @typedef {import('@playwright/test').Page} Page */

/** @param {Page} page */
async function runsSoundly(page) {
  await page.evaluate((text) => {
    window.location.hash = text;
  }, SOUND);
  const shown = page.locator('[data-digest]').first();
  await expect(shown).toHaveAttribute('data-digest', run(SOUND).report.digest);
  await expect(page.locator('.notice')).toHaveCount(0);
}

for (const way of ['panic', 'overflow']) {
  test(`after a run that ends in ${way} the scenario is kept and the next run works @firefox`, async ({
    page,
  }) => {
    await page.goto(`${site.url}#${failing(way)}`);
    const notice = page.locator('.notice[data-code="CRASH"]');
    await expect(notice).toBeVisible();
    await notice.locator('summary').click();
    await expect(notice.locator('pre')).toContainText(failing(way));
    if (way === 'panic') await expect(notice.locator('pre')).toContainText('sabotaged');
    await expect(page.locator('[data-action="again"]')).toBeVisible();
    await runsSoundly(page);
  });
}

test('a run that uses all memory names the limit, and the next run works @firefox', async ({
  page,
}) => {
  await page.goto(`${site.url}#${failing('memory')}`);
  await expect(page.locator('.notice')).toContainText('256 MB');
  await runsSoundly(page);
});

test('a run that never ends is noticed after 5 s, waited for, and stopped @firefox', async ({
  page,
}) => {
  await page.goto(`${site.url}#${failing('spin')}`);
  const notice = page.locator('.notice[data-code="QUIET"]');
  await expect(notice).toBeVisible();
  await notice.locator('[data-action="wait"]').click();
  await expect(notice).toHaveCount(0);
  await page.getByRole('button', { name: 'Stop', exact: true }).first().click();
  await expect(page.getByText('You stopped this run').first()).toBeVisible();
  await runsSoundly(page);
});
