// How long a click on an action of the stage takes until its run is drawn, and how long a frame takes
// while the cards play, for Raft with five nodes in Chromium. Run by cargo xtask bench, or by hand:
// node tests/bench/cards.js.

import { chromium } from '@playwright/test';
import config from '../browser/playwright.config.js';
import { serve } from '../browser/site.js';
import { BUSY, median, quantile, within } from './lib/rows.js';

const RAFT = 'v=1&alg=raft&n=5&do=1000-fire-0&at=60000';
const ACTIONS = ['request', 'partition', 'request', 'heal', 'crash', 'restart', 'fire'];
const FRAMES = 300;

/** In the page: the time from a click to the end of the first frame with another run.
 * @param {Element} button @returns {Promise<number>} */
async function timeOfClick(button) {
  const digest = () => document.querySelector('[data-digest]')?.getAttribute('data-digest');
  const [before, start] = [digest(), performance.now()];
  /** @type {HTMLElement} */ (button).click();
  await new Promise((resolve) => {
    const observer = new MutationObserver(
      () => digest() !== before && resolve(observer.disconnect()),
    );
    observer.observe(document.body, { subtree: true, attributeFilter: ['data-digest'] });
  });
  // The stage draws a new run one frame after the other views.
  await new Promise(requestAnimationFrame);
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - start;
}

/** In the page: the times between frames. @param {number} count */
async function frameTimes(count) {
  /** @type {number[]} */
  const times = [];
  while (times.length <= count) times.push(await new Promise(requestAnimationFrame));
  return times.slice(1).map((time, i) => time - times[i]);
}

const site = await serve();
const browser = await chromium.launch(config.projects?.[0].use?.launchOptions);
try {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(`${site.url}#${RAFT}`);
  await page.locator('[data-digest]').first().waitFor();
  await page.locator('#stage canvas').press('ArrowRight');
  await page.locator('.tool-play').click();
  const frames = await page.evaluate(frameTimes, FRAMES);
  const clicks = [];
  for (const action of ACTIONS) {
    const button = page.locator(`#stage [data-fault=${action}][aria-disabled=false]`);
    clicks.push(await button.evaluate(timeOfClick));
  }
  within('From a click on the stage to its run, Raft with five nodes', median(clicks), 'ms', 100, {
    why: BUSY,
    say: 'A crash or a request on the stage of Raft shows its run after {}.',
  });
  within('A frame with five cards of Raft, p95', quantile(frames, 0.95), 'ms', 17, { why: BUSY });
} finally {
  await browser.close();
  await site.close();
}
