// How long a frame takes in Chromium while two thousand messages are under way, and in a long lottery.

import { measureFrames } from './support/playback.js';
import { FRAME, quantile } from './support/rows.js';
import { measurePage } from './support/sites.js';

/** Two thousand and more messages at once. */
const RUNS = {
  '2,000 messengers of generals': 'v=2&alg=om&n=19&m=2&t=2&messengers=each',
  '2,070 messages of a vote': 'v=2&alg=majority&n=46&t=5&values=4&strategy=equivocate',
};
const WATCHED_MS = 4000;
const RIDING = 1900;

/** @typedef {import('@playwright/test').Page} Page */

/** In the page, before its own scripts: notes when animation frames come, and with how many. */
function watch() {
  /** @type {{ frames: number[], riding: number[] }} */
  const watched = { frames: [], riding: [] };
  Object.assign(window, { watched });
  const ask = window.requestAnimationFrame.bind(window);
  let last = 0;
  window.requestAnimationFrame = (callback) =>
    ask((now) => {
      callback(now);
      const stage = document.querySelector('#stage');
      const riding = (stage && Reflect.get(stage, 'drawn')?.length) ?? 0;
      if (last > 0) {
        watched.frames.push(now - last);
        watched.riding.push(riding);
      }
      last = now;
    });
}

/**
 * A moment at which most ride, and how slowly to play so that they still do at the end.
 * @param {Page} page
 */
async function seekCrowd(page) {
  const slider = page.locator('[role=slider]');
  const { width = 0 } = (await slider.boundingBox()) ?? {};
  let best = { share: 0, riding: 0 };
  for (let share = 0.02; share < 0.98; share += 0.04) {
    await slider.click({ position: { x: width * share, y: 12 } });
    await page.waitForTimeout(60);
    const riding = await page.locator('#stage').evaluate((el) => Reflect.get(el, 'drawn').length);
    if (Number(riding) > best.riding) best = { share, riding: Number(riding) };
  }
  await slider.click({ position: { x: width * best.share, y: 12 } });
  await page.getByRole('combobox', { name: 'Speed' }).selectOption('0.25');
  return best.riding;
}

/**
 * @param {Page} page
 * @param {string} site
 * @param {string} text
 * @returns {Promise<number[]>} how long the frames with a crowd took, in ms
 */
async function play(page, site, text) {
  await page.addInitScript(watch);
  await page.goto(`${site}#${text}`);
  await page.locator('[data-digest]').first().waitFor();
  const most = await seekCrowd(page);
  if (most < RIDING) throw new Error(`at most ${most} messages ride at once`);
  await page.waitForTimeout(500);
  await page.evaluate(() => {
    const { frames, riding } = /** @type {any} */ (window).watched;
    frames.length = riding.length = 0;
  });
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await page.waitForTimeout(WATCHED_MS);
  const { frames, riding } = await page.evaluate(() => /** @type {any} */ (window).watched);
  return frames.filter(
    (/** @type {number} */ _, /** @type {number} */ i) => riding[i] >= RIDING && i > 2,
  );
}

for (const [name, text] of Object.entries(RUNS)) {
  await measurePage(
    [{ what: `A frame with ${name}, p95`, goal: FRAME }],
    async (page, url) => [quantile(await play(page, url, text), 0.95)],
    5,
  );
}

/**
 * @param {Page} page
 * @param {string} site
 */
async function playLottery(page, site) {
  await page.goto(
    `${site}#v=2&alg=lottery&n=4&t=1&strategy=selfish&power=0.4&blocks=1000&at=1000s`,
  );
  await page.locator('[data-digest]').first().waitFor();
  return measureFrames(page, WATCHED_MS);
}

await measurePage(
  [
    { what: 'A frame of a lottery of 1,000 blocks, p95', goal: FRAME },
    { what: 'Processor time of such a frame on the main thread' },
  ],
  playLottery,
  5,
);
