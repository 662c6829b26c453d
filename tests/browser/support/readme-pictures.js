// Takes the pictures of README.md and www/preview.png from the built site in Chromium. Each picture
// of the README shows what its link opens. By hand: node tests/browser/support/readme-pictures.js

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { chromium } from '@playwright/test';
import config from '../playwright.config.js';
import { serve } from './site.js';

/** @typedef {import('@playwright/test').Page} Page */

const ROOT = new URL('../../../', import.meta.url);
const README = readFileSync(new URL('README.md', ROOT), 'utf8');
const PREVIEW = 'embed.html?controls=none#v=2&alg=om&n=7&t=2&at=154ms';
/** How long the page may need to finish its transitions. */
const SETTLE_MS = 1000;

/**
 * What a reader does after the link has opened.
 * @type {Record<string, (page: Page) => Promise<unknown>>}
 */
const STEPS = {
  async raft(page) {
    const position = await page.locator('#stage').evaluate((el) => Reflect.get(el, 'nodes')[0]);
    await page.locator('#stage canvas').click({ position });
  },
  async check(page) {
    await page.locator('[data-action=check]').click();
    await page.locator('.spacetime .story').waitFor();
  },
};

const site = await serve();
const browser = await chromium.launch(config.projects?.[0].use?.launchOptions);

/**
 * @param {string} file
 * @param {string} link
 * @param {{ width: number, height: number }} viewport
 * @param {(page: Page) => Promise<unknown>} [steps]
 */
async function take(file, link, viewport, steps) {
  const page = await browser.newPage({ viewport, locale: 'en-US' });
  await page.goto(site.url + link);
  await page.locator('#stage [role=option]').first().waitFor({ state: 'attached' });
  await page.waitForTimeout(SETTLE_MS);
  await steps?.(page);
  await page.mouse.move(0, 0);
  await page.waitForTimeout(SETTLE_MS);
  await page.screenshot({ path: fileURLToPath(new URL(file, ROOT)) });
  await page.close();
}

try {
  for (const [, name, link] of README.matchAll(/^\[(\w+)\]: http:\/\/[^/]+\/(.*)$/gm)) {
    await take(`docs/${name}.png`, link, { width: 1440, height: 900 }, STEPS[name]);
  }
  await take('www/preview.png', PREVIEW, { width: 1200, height: 630 });
} finally {
  await browser.close();
  await site.close();
}
