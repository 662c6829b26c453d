// How long the execution graph takes to open for the largest run that the controls offer.

import { measurePage } from './support/sites.js';

/** Runs in the page. */
async function openGraph() {
  const begin = performance.now();
  document.getElementById('tab-diagram')?.click();
  while (!document.querySelector('.graph path')) await new Promise(requestAnimationFrame);
  await new Promise(requestAnimationFrame);
  return performance.now() - begin;
}

await measurePage(
  [{ what: 'Opening the execution graph of 13 generals with OM(4)', goal: 1000 }],
  async (page, url) => {
    await page.goto(`${url}#v=2&alg=om&n=13&t=4&at=1000s`);
    await page.locator('[data-fonts] [data-digest]').waitFor();
    return [await page.evaluate(openGraph)];
  },
  3,
);
