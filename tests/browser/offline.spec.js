// The page without a network: after the first visit it also opens without its server.

import { expect, test } from './support/test.js';
import { NOTEBOOK, notebookDigest } from './support/embeds.js';
import { deployments } from './support/site.js';

/** @import { Page } from '@playwright/test' */

/** @type {Awaited<ReturnType<typeof deployments>>} */
let host;
test.beforeEach(async () => {
  host = await deployments();
});
test.afterEach(() => host.remove());

/** @param {Page} page @param {string} version that must open @param {string} [path] */
async function visit(page, version, path = '') {
  await page.goto('about:blank');
  await page.goto(`${host.url}${path}#${NOTEBOOK}`);
  await expect(page.locator('[data-digest]').first()).toHaveAttribute(
    'data-digest',
    notebookDigest(),
  );
  await expect(page.locator('html')).toHaveAttribute('data-version', version);
}

/** @param {Page} page */
const untilCached = (page) =>
  page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated');

/** @param {Page} page */
async function writeLesson(page) {
  await page.locator('[data-action=more]').click();
  await page.locator('[data-action=lessonEditor]').click();
}

/** Opens the parts that the page loads last. @param {Page} page */
async function useEditors(page) {
  await page.locator('[data-action=own-program]').click();
  await expect(page.getByRole('textbox', { name: 'Program in Python' })).toContainText('One round');
  await expect(page.locator('[data-digest]').first()).toBeVisible();
  await writeLesson(page);
  await expect(page.locator('#lesson h2')).toHaveText('First step');
}

test('programs and lessons can be written offline', async ({ page }) => {
  host.deploy('one');
  await visit(page, 'one');
  await untilCached(page);
  await host.goOffline();
  await visit(page, 'one', '?theme=dark');
  await useEditors(page);
  await page.keyboard.type('$n > 3f$');
  await expect(page.locator('#lesson math')).toHaveText('n>3f');
});

test('after a deployment the open page works on, and the new one works offline', async ({
  page,
  context,
}) => {
  host.deploy('one');
  await visit(page, 'one');
  await untilCached(page);
  host.deploy('two');
  await useEditors(page);

  const newer = await context.newPage();
  await visit(newer, 'two');
  await expect
    .poll(() => newer.evaluate(async () => (await navigator.serviceWorker.ready).waiting?.state))
    .toBe('installed');
  await host.goOffline();
  await useEditors(newer);
});

test('the page says so each time that it cannot download a part', async ({ page }) => {
  await page.addInitScript(() => {
    Reflect.deleteProperty(Navigator.prototype, 'serviceWorker');
  });
  host.deploy('one');
  await visit(page, 'one');
  await expect(page.locator('#panel table').first()).toBeVisible();
  host.deploy('two');
  const notice = page.locator('.notice[data-code=NO_MODULE]');
  await writeLesson(page);
  await notice.getByRole('button').click();
  await writeLesson(page);
  await expect(notice).toContainText('Reload the page');
});

test('two copies of the site on one host both open offline', async ({ page }) => {
  const copies = ['spring', 'autumn'];
  for (const copy of copies) {
    host.deploy(copy, copy);
    await visit(page, copy, `${copy}/`);
    await untilCached(page);
  }
  await host.goOffline();
  for (const copy of copies) await visit(page, copy, `${copy}/`);
});

test('the page says how it can be installed', async ({ page, request }) => {
  await page.goto('./');
  const link = await page.locator('link[rel=manifest]').getAttribute('href');
  const manifest = await (await request.get(String(link))).json();
  expect(manifest.display).toBe('standalone');
  for (const { src } of manifest.icons) expect((await request.get(src)).ok(), src).toBe(true);
  expect((await request.get(manifest.start_url)).ok()).toBe(true);
});
