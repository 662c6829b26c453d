// How fast the map fills in Chromium.

import { measurePage } from './lib/sites.js';

const MAPS = {
  'Map of OM(m) for 3 to 16 generals, until it is complete': 'v=1&alg=om&n=4&t=1',
  'Map of Ben-Or, until it is complete': 'v=1&alg=benor&n=6&t=1',
};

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

for (const [what, text] of Object.entries(MAPS)) {
  const sizes = new Set();
  /** @param {import('@playwright/test').Page} page @param {string} url */
  const fill = async (page, url) => {
    await page.goto(`${url}#${text}`);
    await page.locator('[data-digest]').first().waitFor();
    const { ms, cells } = await page.evaluate(drawMap);
    if (sizes.add(cells).size > 1) throw new Error(`maps of ${[...sizes].join(' and ')} cells`);
    return [ms];
  };
  await measurePage([{ what }], fill, 3);
}
