// For tests that go through a table of links. Following a link in an open page takes a tenth of the
// time of opening it in a new context. Tests of start-up or storage need a new context instead.

import { test as base } from '@playwright/test';
import { expect, prepare } from './test.js';

/** Like `test`, but consecutive tests with the same screen and language share their page. */
export const testInKeptPage = base.extend({
  kept: [
    async ({ browser }, use) => {
      const kept = { browser };
      await use(kept);
      await kept.context?.close();
    },
    { scope: 'worker' },
  ],
  page: async ({ kept, viewport, locale, hasTouch, isMobile, baseURL }, use) => {
    const options = { viewport, locale, hasTouch, isMobile, baseURL };
    if (kept.key !== JSON.stringify(options)) {
      await kept.context?.close();
      kept.key = JSON.stringify(options);
      kept.context = await kept.browser.newContext(options);
      kept.mistakes = await prepare(kept.context);
      kept.page = await kept.context.newPage();
    }
    await use(kept.page);
    expect([...kept.mistakes]).toEqual([]);
  },
});

/**
 * Opens a run or a lesson, and waits until it is drawn. If the page already shows a run, it first opens
 * a link without one, so that the old run cannot be taken for the new.
 * @param {import('@playwright/test').Page} page
 * @param {string} fragment
 * @param {string} [options] parameters of the page, each followed by `&`
 */
export async function followLink(page, fragment, options = '') {
  const run = page.locator('[data-fonts] [data-digest]');
  if ((await run.count()) > 0) {
    await page.goto(`./#${options}v=2`);
    await run.waitFor({ state: 'detached' });
  }
  await page.goto(`./#${options}${fragment}`);
  await run.waitFor({ state: 'attached' });
}
