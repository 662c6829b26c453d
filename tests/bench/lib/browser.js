// Chromium, as the browser tests start it.

import { chromium } from '@playwright/test';
import config from '../../browser/playwright.config.js';

export const LAUNCH = config.projects?.[0].use?.launchOptions ?? {};

/** Works with a page in a new browser.
 * @template T @param {(page: import('@playwright/test').Page,
 *   browser: import('@playwright/test').Browser) => Promise<T>} work */
export async function inBrowser(work) {
  const browser = await chromium.launch(LAUNCH);
  try {
    const viewport = { width: 1440, height: 900 };
    return await work(await browser.newPage({ viewport, locale: 'en-US' }), browser);
  } finally {
    await browser.close();
  }
}
