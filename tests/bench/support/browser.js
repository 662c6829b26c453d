// Chromium, as the browser tests start it.

import { chromium } from '@playwright/test';
import { chromiumOptions } from '../../../crate/xtask/scripts/browsers.js';

/** @import { Browser } from '@playwright/test' */

export const LAUNCH = chromiumOptions();

/** @param {(browser: Browser) => Promise<void>} work */
export async function inBrowser(work) {
  const browser = await chromium.launch(LAUNCH);
  await work(browser).finally(() => browser.close());
}

/**
 * A page with an empty cache.
 * @param {Browser} browser
 */
export const newPage = (browser) =>
  browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
