// Takes the pictures of README.md from the site in dist/. Each shows the run of the link around it.
// A GIF shows that run as it plays, at its usual speed. It also takes the preview of shared links.

import { readFileSync } from 'node:fs';
import sharp from 'sharp';
import { inBrowser } from '../../../tests/bench/support/browser.js';
import { serve } from '../../../tests/browser/support/site.js';

/** @import { Page } from '@playwright/test' */

const STILL = { width: 1440, height: 900 };
/** The window for a GIF, which shows only the column of the run. */
const MOVING = { width: 1280, height: 800 };
const PREVIEW = {
  path: 'www/preview.png',
  address: 'embed.html?controls=none#v=2&alg=om&n=7&t=2&at=154ms',
  viewport: { width: 1200, height: 630 },
};
const FRAME_MS = 80;
/** How long the last frame stays. */
const END_MS = 4000;
const GIF_BYTES_MAX = 2_000_000;

const readme = readFileSync('README.md', 'utf8');

/**
 * @param {string} name of a link of the README
 * @returns {string} its query and its fragment
 */
function addressOf(name) {
  const { search, hash } = new URL(readme.split(`\n[${name}]: `)[1].split('\n')[0]);
  return search + hash;
}

/**
 * Plays a run with a clock that stands still for each frame.
 * @param {Page} page
 * @param {string} path
 */
async function film(page, path) {
  const [column, play] = [page.locator('.run-column'), page.locator('.tool-play')];
  const clip = (await column.boundingBox()) ?? undefined;
  await page.clock.pauseAt(Date.now() + END_MS);
  await play.dispatchEvent('click');
  const frames = [];
  do {
    await page.clock.runFor(FRAME_MS);
    frames.push(await page.screenshot({ clip }));
  } while ((await play.getAttribute('aria-label')) === 'Pause');
  const delay = frames.map((_, i) => (i === frames.length - 1 ? END_MS : FRAME_MS));
  const joined = sharp(frames, { join: { animated: true } });
  const { size } = await joined.gif({ delay, dither: 0, interFrameMaxError: 8 }).toFile(path);
  if (size > GIF_BYTES_MAX) throw new Error(`${path} has ${size} bytes, at most ${GIF_BYTES_MAX}`);
}

/**
 * A picture of the tab Code shows a counterexample.
 * @param {Page} page
 */
async function check(page) {
  await page.locator('[data-action=check]').click();
  await page.locator('#counterexample .story').waitFor();
}

/**
 * @param {Page} page
 * @param {string} path
 */
async function photograph(page, path) {
  // A view is loaded when it is first shown.
  await page.waitForLoadState('networkidle');
  await sharp(await page.screenshot())
    .png({ palette: true })
    .toFile(path);
}

const linked = [...readme.matchAll(/\((docs\/\w+\.(?:png|gif))\)\]\[(\w+)\]/g)];
const pictures = linked.map(([, path, link]) => ({
  path,
  address: addressOf(link),
  viewport: path.endsWith('.gif') ? MOVING : STILL,
}));

const site = await serve();
await inBrowser(async (browser) => {
  for (const { path, address, viewport } of [...pictures, PREVIEW]) {
    const isMoving = viewport === MOVING;
    const page = await browser.newPage({ viewport, locale: 'en-US' });
    if (isMoving) await page.clock.install();
    await page.goto(site.url + address);
    await page.locator('[data-fonts] [data-digest]').waitFor({ state: 'attached' });
    if (address.includes('view=code')) await check(page);
    await (isMoving ? film : photograph)(page, path);
    await page.close();
    console.log(path);
  }
}).finally(site.close);
