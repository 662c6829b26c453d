// How long a click on the button of a fault takes until its run is drawn, and how long a frame
// takes while the cards play, for Raft with five nodes in Chromium.

import { CLICK, FRAME, median, quantile } from './support/rows.js';
import { measurePage } from './support/sites.js';

const RAFT = 'v=2&alg=raft&n=5&schedule=timeout-0-at-1ms&at=60ms';
const ACTIONS = ['request', 'crash', 'restart', 'timeout', 'request'];
const FRAMES = 300;

/**
 * In the page: the time from a click to the end of the first frame with another run.
 * @param {Element} button
 * @returns {Promise<number>}
 */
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
  await new Promise(requestAnimationFrame);
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - start;
}

/**
 * In the page: the times between frames.
 * @param {number} count
 */
async function frameTimes(count) {
  /** @type {number[]} */
  const times = [];
  while (times.length <= count) times.push(await new Promise(requestAnimationFrame));
  return times.slice(1).map((time, i) => time - times[i]);
}

/**
 * @param {import('@playwright/test').Page} page
 * @param {string} url
 */
async function visit(page, url) {
  await page.goto(`${url}#${RAFT}`);
  await page.locator('[data-digest]').first().waitFor();
  await page.locator('.stage-canvas').press('ArrowRight');
  await page.locator('.tool-play').click();
  const frames = await page.evaluate(frameTimes, FRAMES);
  const clicks = [];
  for (const action of ACTIONS) {
    const button = page.locator(`[data-fault=${action}]`).first();
    clicks.push(await button.evaluate(timeOfClick));
  }
  return [median(clicks), quantile(frames, 0.95)];
}

await measurePage(
  [
    { what: 'From a click on a fault to its run, Raft with five nodes', goal: CLICK },
    { what: 'A frame while Raft with five nodes plays, p95', goal: FRAME },
  ],
  visit,
  1,
);
