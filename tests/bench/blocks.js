// How soon the view "Blocks" shows its first blocks, for which the worker has to find nonces.

import { measurePage } from './support/sites.js';

const LOTTERIES = {
  'a double spend': 'n=8&t=1&strategy=private&power=0.4&confirmations=2&seed=3&at=3s',
  'a chain of 200 blocks': 'n=1&blocks=200&at=9999s',
};

/** Runs in the page: opens the view, and returns the ms until it has a block. */
async function timeToBlocks() {
  const start = performance.now();
  document.getElementById('tab-diagram')?.click();
  while (!document.querySelector('.block-card')) await new Promise(requestAnimationFrame);
  return performance.now() - start;
}

for (const [name, keys] of Object.entries(LOTTERIES)) {
  await measurePage(
    [{ what: `Opening Blocks for ${name}` }],
    async (page, url) => {
      await page.goto(`${url}#v=2&alg=lottery&${keys}`);
      await page.locator('[data-digest]').first().waitFor();
      return [await page.evaluate(timeToBlocks)];
    },
    7,
  );
}
