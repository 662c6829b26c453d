// Hosts that send the wrong file or a strict policy: the page names the real cause, and recovers
// once the host is repaired. These are real servers, because Playwright's routes turn off the cache.

import { readFileSync } from 'node:fs';
import { DECKS } from '../page/support/decks.js';
import { expect, test } from './support/test.js';
import { FOUR, FOUR_DIGEST } from './support/embeds.js';
import { serve } from './support/site.js';

/** @import { Page } from '@playwright/test' */

/** What the host does wrong at the moment. */
let host = { missing: /^$/, policy: '' };

/** @type {import('vite').Plugin} */
const faultyHost = {
  name: 'faulty-host',
  configurePreviewServer({ middlewares }) {
    middlewares.use((request, response, next) => {
      if (host.policy) response.setHeader('Content-Security-Policy', host.policy);
      if (!host.missing.test(request.url ?? '')) return next();
      response.setHeader('Content-Type', 'text/html');
      response.setHeader('Cache-Control', 'max-age=31536000, immutable');
      response.end('<!doctype html><title>The start page</title>');
    });
  },
};

/** @type {Awaited<ReturnType<typeof serve>>} */
let site;
test.beforeAll(async () => {
  site = await serve({ plugins: [faultyHost] });
});
test.beforeEach(() => {
  host = { missing: /^$/, policy: '' };
});
test.afterAll(() => site?.close());

/** @param {Page} page */
const showsFour = (page) =>
  expect(page.locator('[data-digest]')).toHaveAttribute('data-digest', FOUR_DIGEST);

/** @param {Page} page */
const retry = (page) => page.getByRole('button', { name: 'Try again' });

test('a page in place of the core is named, the run stays, and Try again helps', async ({
  page,
}) => {
  host.missing = /bivouac_wasm_bg.*\.wasm$/;
  await page.goto(`${site.url}#${FOUR}`);
  await page.locator('[data-action=algorithms]').click();
  await page.locator('[data-algorithm=raft]').click();
  await expect(page.getByText('is missing from the server')).toBeVisible();
  await expect(page.locator('#loading code')).toHaveText(/^bivouac_wasm_bg.*\.wasm$/);
  await showsFour(page);
  host.missing = /^$/;
  await retry(page).click();
  await expect(page.locator('#panel')).toContainText('leader');
});

test('a reload replaces a cached page that came in place of the core @firefox', async ({
  page,
}) => {
  host.missing = /\.wasm$/;
  await page.goto(`${site.url}#${FOUR}`);
  await retry(page).waitFor();
  host.missing = /^$/;
  await page.reload();
  await showsFour(page);
});

test('Try again replaces a cached page that came in place of a script', async ({ page }) => {
  host.missing = /\/site-[\w-]+\.js$/;
  await page.goto(`${site.url}#${FOUR}`);
  await retry(page).waitFor();
  host.missing = /^$/;
  const refreshed = page.waitForEvent(
    'requestfinished',
    (one) => one.resourceType() === 'fetch' && /\/site-/.test(one.url()),
  );
  await retry(page).click();
  await refreshed;
  await page.reload();
  await showsFour(page);
});

const GUIDE = readFileSync(new URL('../../docs/publishing.md', import.meta.url), 'utf8');
const POLICY = `default-src 'none'; ${/^script-src .*$/m.exec(GUIDE)?.[0]}`;

test('the page works with the policy that the guide gives', async ({ page }) => {
  host.policy = POLICY;
  await page.goto(`${site.url}#${FOUR}`);
  await showsFour(page);
});

test('with that policy, a deck and embed.html name it as the cause', async ({ page }) => {
  host.policy = POLICY;
  for (const file of ['embed.html', ...DECKS.map((deck) => deck.file)]) {
    await page.goto(site.url + file);
    await expect(page.getByText('Its host forbids scripts')).toBeInViewport();
  }
});

for (const [removed, remedy] of [
  ["'wasm-unsafe-eval'", "does not include 'wasm-unsafe-eval'"],
  ['worker-src blob:;', 'blob: in worker-src'],
  ["connect-src 'self';", 'connect-src'],
]) {
  test(`a policy without ${removed} is named as the cause @firefox`, async ({ page }) => {
    host.policy = POLICY.replace(removed, '');
    await page.goto(`${site.url}#${FOUR}`);
    await expect(page.getByText(remedy).first()).toBeVisible();
  });
}
