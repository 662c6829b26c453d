// Whether the page frees the memory of earlier runs: what its tab takes after 31 scenarios of the
// gallery, and after 93.

import { readFileSync } from 'node:fs';
import { serve } from '../browser/site.js';
import { gallery } from '../web/gallery.js';
import { UNSENT } from '../web/pictures.js';
import { inBrowser, newPage } from './lib/browser.js';
import { add } from './lib/rows.js';

const SCENARIOS = 31;
const TURNS = 3;

/** @typedef {import('@playwright/test').Page} Page */

/** Opens a scenario, waits for its run and jumps to its end. @param {Page} page
 * @param {string} text */
async function open(page, text) {
  const digest = page.locator('[data-digest]').first();
  const before = await digest.getAttribute('data-digest', { timeout: 1000 }).catch(() => null);
  await page.evaluate((hash) => {
    location.hash = hash;
  }, text);
  await page.waitForFunction((old) => {
    const now = document.querySelector('[data-digest]')?.getAttribute('data-digest');
    return now && now !== old;
  }, before);
  await page.keyboard.press('End');
  await page.waitForTimeout(100);
}

/** The memory that only the processes of pages use, in MB.
 * @param {import('@playwright/test').CDPSession} browser */
async function memory(browser) {
  const { processInfo } = await browser.send('SystemInfo.getProcessInfo');
  const pages = processInfo.filter(({ type }) => type === 'renderer');
  const bytes = pages.map(
    ({ id }) =>
      Number(/^RssAnon:\s+(\d+)/m.exec(readFileSync(`/proc/${id}/status`, 'utf8'))?.[1]) / 1024,
  );
  return bytes.reduce((sum, megabytes) => sum + megabytes, 0);
}

const site = await serve();
await inBrowser(async (browser) => {
  const page = await newPage(browser);
  const [tab, whole] = [
    await page.context().newCDPSession(page),
    await browser.newBrowserCDPSession(),
  ];
  const texts = [...gallery()].filter(([name]) => !UNSENT.includes(name)).slice(0, SCENARIOS);
  const used = [];
  await page.goto(site.url);
  for (let turn = 0; turn < TURNS; turn++) {
    for (const [, text] of texts) await open(page, text);
    await tab.send('HeapProfiler.collectGarbage');
    await page.waitForTimeout(2000);
    used.push(await memory(whole));
    console.log(`after ${texts.length * (turn + 1)} scenarios: ${used[turn].toFixed()} MB`);
  }
  const what = `Memory of the tab after ${SCENARIOS * TURNS} scenarios, against after ${SCENARIOS}`;
  add({ table: 'ratios', what, ratio: used[TURNS - 1] / used[0] });
}).finally(site.close);
