// How fast the map fills in Chromium: that of generals, and that of random agreement against the
// earlier build.

import { chromium } from '@playwright/test';
import config from '../browser/playwright.config.js';
import { serve } from '../browser/site.js';
import { earlier } from './lib/earlier.js';
import { median, race, within } from './lib/rows.js';

const GENERALS = 'v=1&alg=om&n=4&t=1';
const AGREEMENT = 'v=1&alg=benor&n=6&t=1';

/** In the page: opens the map, starts it if it waits for that, and returns when it is complete.
 * @returns {Promise<{ ms: number, cells: number }>} cells without those that stay empty */
const drawMap = () =>
  new Promise((resolve) => {
    let start = performance.now();
    let idleFrames = 0;
    document.getElementById('tab-runs')?.click();
    const look = () => {
      const count = (/** @type {string} */ kind) =>
        document.querySelectorAll(`[role=gridcell]${kind}`).length;
      const idle = document.querySelector('[data-map=idle]') !== null;
      const cells = count('') - count('[data-kind=pending]');
      if (cells > 0 && idle) return resolve({ ms: performance.now() - start, cells });
      if (idle) idleFrames += 1;
      if (idleFrames === 10) {
        start = performance.now();
        /** @type {HTMLElement} */ (document.querySelector('[data-action=map-draw]')).click();
      }
      return requestAnimationFrame(look);
    };
    look();
  });

/** How many cells the map of each scenario has: the same in both builds. */
const sizes = new Map();

/** @param {string} url @param {string} text @returns {Promise<number>} milliseconds */
async function fill(url, text) {
  const page = await (await browser.newContext()).newPage();
  await page.goto(`${url}#${text}`);
  await page.locator('[data-digest]').first().waitFor();
  const { ms, cells } = await page.evaluate(drawMap);
  await page.context().close();
  if ((sizes.get(text) ?? cells) !== cells) throw new Error(`${cells} cells in the map of ${text}`);
  sizes.set(text, cells);
  return ms;
}

const [now, before] = [await serve(), await serve({ folder: earlier.folder })];
const browser = await chromium.launch(config.projects?.[0].use?.launchOptions);
try {
  const times = [];
  for (let i = 0; i < 3; i++) times.push(await fill(now.url, GENERALS));
  within(
    'Map of generals, 1,000 runs of every cell that lies can break',
    median(times),
    'ms',
    3000,
    {
      why:
        'The time depends on the machine. The map also has more cells than in the earlier ' +
        'build, and all of its code is now compiled for size.',
      say: 'The map of all armies of 3 to 16 generals is complete after {}.',
    },
  );
  const { ratio } = await race(
    () => fill(now.url, AGREEMENT),
    () => fill(before.url, AGREEMENT),
    3,
  );
  within('Map of random agreement, against the earlier build', ratio, '×', 0.4, {
    why: 'Only the recording is left out. Peers and network take as long as before.',
    say: 'The map of random agreement takes {} of the time that it took in November 2026.',
  });
} finally {
  await browser.close();
  await Promise.all([now.close(), before.close()]);
}
