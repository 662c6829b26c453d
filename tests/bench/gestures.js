// How long it takes from a click on a traitorous commander's order in an inbox until the end of
// the new run is drawn, in Chromium.

import { positionOf, stageOf } from '../browser/support/stage.js';
import { CLICK, quantile } from './support/rows.js';
import { measurePage } from './support/sites.js';

const CLICKS = 60;

/** In the page: the time from the next click to the end of the first frame with another run. */
function timeNextClick() {
  const time = new Promise((resolve) => {
    let start = NaN;
    addEventListener('click', ({ timeStamp }) => (start = timeStamp), { once: true });
    new MutationObserver((_, observer) => {
      observer.disconnect();
      setTimeout(() => resolve(performance.now() - start));
    }).observe(document.body, { subtree: true, attributeFilter: ['data-digest'] });
  });
  return { time };
}

/**
 * @param {import('@playwright/test').Page} page
 * @param {string} url
 */
async function visit(page, url) {
  await page.setViewportSize({ width: 1280, height: 600 });
  await page.goto(`${url}#v=2&alg=om&n=7&faulty=0,6&at=1000s`);
  await stageOf(page).click({ position: await positionOf(page, 2) });
  const position = await positionOf(page, 'lie-0-about-0');
  const times = [];
  for (let i = 0; i < CLICKS; i++) {
    const watch = await page.evaluateHandle(timeNextClick);
    await stageOf(page).click({ position });
    times.push(await watch.evaluate(({ time }) => time));
  }
  return [quantile(times, 0.95)];
}

await measurePage(
  [{ what: 'From a flipped order to the new end, OM(2) with 7 generals, p95', goal: CLICK }],
  visit,
  3,
);
