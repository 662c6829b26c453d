// The guides work as a book under a sub-path: their links, pictures, runs and search.
// tests/page/documents.test.js checks their Markdown.

import { readFileSync } from 'node:fs';
import { IS_LONG } from '../page/support/level.js';
import { expectAccessible } from './support/axe.js';
import { searchFor } from './support/book.js';
import { expect, test } from './support/test.js';

const SUMMARY = readFileSync(new URL('../../docs/SUMMARY.md', import.meta.url), 'utf8');
const GUIDES = Array.from(SUMMARY.matchAll(/\((.*)\.md\)/g), ([, name]) => `./docs/${name}.html`);

test('the menu leads to the guides, and they lead back', async ({ page }) => {
  await page.goto('./');
  await page.locator('[data-action=more]').click();
  const opened = page.waitForEvent('popup');
  await page.getByRole('link', { name: 'Guides' }).click();
  const guides = await opened;
  await expect(guides.locator('main h1')).toHaveText('A tour of Bivouac');
  await guides.getByRole('link', { name: 'Open Bivouac' }).click();
  await guides.locator('[data-digest]').first().waitFor({ state: 'attached' });
});

test('each guide fits a phone, plays its runs, and has no broken or outside links', async ({
  page,
  request,
  baseURL,
}) => {
  test.slow();
  /** @type {string[]} */
  const problems = [];
  page.on('request', (one) => {
    const isOwn = one.url().startsWith(String(baseURL)) || /^(blob|data):/.test(one.url());
    if (!isOwn) problems.push(`outside request: ${one.url()}`);
  });
  page.on('response', (one) => one.status() >= 400 && problems.push(`missing: ${one.url()}`));
  page.on('pageerror', (error) => problems.push(error.message));
  await page.setViewportSize({ width: 360, height: 740 });

  const links = new Set();
  let runs = 0;
  for (const guide of GUIDES) {
    await page.goto(guide);
    expect(await page.evaluate(() => document.body.scrollWidth), guide).toBe(360);
    // A table or a link with a mistake in its Markdown would be left as text.
    const prose = await page.locator('main :is(p, li, td)').allTextContents();
    problems.push(...prose.filter((text) => /^\||\]\[|\]\(http/m.test(text.replace(/!\[.*/, ''))));
    for (const frame of await page.locator('.run iframe').all()) {
      await frame.scrollIntoViewIfNeeded();
      await expect(frame.contentFrame().locator('.stage-canvas'), guide).toBeVisible();
      await frame.contentFrame().locator('[data-digest]').first().waitFor({ state: 'attached' });
      await expect(frame.contentFrame().locator('.notice'), guide).toHaveCount(0);
      runs += 1;
    }
    for (const link of await page.locator('main a').evaluateAll((all) => all.map(String)))
      links.add(link);
  }
  expect(runs).toBeGreaterThan(8);

  for (const link of links) {
    if (link.startsWith('https://')) continue;
    expect(link.startsWith(String(baseURL)), link).toBe(true);
    const response = await request.get(link);
    const { pathname, hash } = new URL(link);
    const isHeading = hash && pathname.includes('/docs/');
    if (!response.ok() || (isHeading && !(await response.text()).includes(`id="${hash.slice(1)}"`)))
      problems.push(`broken link: ${link}`);
  }
  expect(problems).toEqual([]);
});

for (const [word, guide] of [
  ['Moodle', 'Set homework in Moodle'],
  ['seed', 'Run a sweep'],
  ['quorum', 'Programs'],
  ['wake_in', 'Programs'],
  ['neighbor', 'The three algorithms'],
]) {
  test(`a search for “${word}” finds “${guide}”`, async ({ page }) => {
    await page.goto('./docs/scenarios/settings.html');
    await (await searchFor(page, word)).filter({ hasText: guide }).first().click();
    await expect(page.locator('main h1')).toHaveText(guide);
  });
}

test('after a click in a live run, the arrow keys stay in the run', async ({ page }) => {
  await page.goto('./docs/scenarios.html');
  await page.locator('.run iframe').scrollIntoViewIfNeeded();
  const frame = page.frameLocator('.run iframe');
  await frame.locator('[data-digest]').first().waitFor({ state: 'attached' });
  await frame.locator('.track').click();
  const before = await frame.locator('.track').getAttribute('aria-valuenow');
  await page.keyboard.press('ArrowRight');
  await expect(frame.locator('.track')).not.toHaveAttribute('aria-valuenow', before);
  await expect(page).toHaveURL(/scenarios\.html/);
});

test('a printed guide has no sidebar, and nothing is cut off', async ({ page }) => {
  // This is the width of A4 within its margins.
  await page.setViewportSize({ width: 718, height: 1000 });
  await page.emulateMedia({ media: 'print' });
  for (const guide of IS_LONG ? GUIDES : ['./docs/embedding.html', './docs/programs.html']) {
    await page.goto(guide);
    await page.locator('#mdbook-sidebar-toggle-anchor').evaluate((box) => (box.checked = true));
    await expect(page.locator('#mdbook-sidebar')).toBeHidden();
    const cutOff = await page
      .locator('main :is(p, pre > code, .table-wrapper)')
      .evaluateAll((all) =>
        all
          .filter((el) => el.getBoundingClientRect().left + el.scrollWidth > innerWidth)
          .map((el) => el.textContent),
      );
    expect(cutOff, guide).toEqual([]);
    await expect(page.locator('main h1'), guide).toBeInViewport({ ratio: 1 });
    const splitKeys = await page
      .locator('td:first-child code')
      .evaluateAll((all) =>
        all
          .filter((el) => /^\w+$/.test(el.textContent) && el.getClientRects().length > 1)
          .map((el) => el.textContent),
      );
    expect(splitKeys, guide).toEqual([]);
  }
});

for (const guide of IS_LONG ? GUIDES : ['./docs/tutorial.html'])
  test(`${guide} is accessible`, async ({ page }) => {
    await page.goto(guide);
    await expectAccessible(page);
  });
