// How long it takes from the change of a control until its run is drawn, in Chromium, for each
// example with up to 25 nodes.

import { EXAMPLES } from '../../www/store/examples.js';
import { parse } from '../page/support/core.js';
import { CLICK, median, quantile } from './support/rows.js';
import { measurePage } from './support/sites.js';

const NODES_MAX = 25;
const SMALL = EXAMPLES.filter(({ text }) => parse(text).ok && parse(text).parsed.n <= NODES_MAX);

/**
 * In the page: the time from a click to the end of the first frame with its run.
 * @param {HTMLElement} button
 * @returns {Promise<number>}
 */
async function timeOfChange(button) {
  const row = /** @type {Element} */ (button.closest('[aria-busy]'));
  const start = performance.now();
  button.click();
  await new Promise((resolve) => {
    const observer = new MutationObserver(
      () => row.ariaBusy === 'false' && resolve(observer.disconnect()),
    );
    observer.observe(row, { attributeFilter: ['aria-busy'] });
  });
  await new Promise(requestAnimationFrame);
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - start;
}

/**
 * @param {import('@playwright/test').Page} page
 * @param {string} url
 */
async function visit(page, url) {
  const times = [];
  for (const { name, text } of SMALL) {
    await page.goto('about:blank');
    await page.goto(`${url}#${text}`);
    await page.locator('[data-digest]').first().waitFor();
    const own = [];
    // At an end of its range, a counter can step only one way.
    const usable = '[data-step][aria-disabled=false]';
    const there = await page.locator(usable).first().getAttribute('data-step');
    for (const way of [there, there === 'less' ? 'more' : 'less', there]) {
      own.push(await page.locator(`${usable}[data-step=${way}]`).first().evaluate(timeOfChange));
    }
    times.push(median(own));
    if (median(own) > CLICK) console.log(`  ${name}: ${Math.round(median(own))} ms`);
  }
  return [median(times), quantile(times, 0.95)];
}

await measurePage(
  [
    { what: 'From a control to its run, median of the examples of up to 25 nodes', goal: CLICK },
    { what: 'From a control to its run, p95 of these examples', goal: CLICK },
  ],
  visit,
  1,
);
