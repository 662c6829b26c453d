// How long the page takes to open SM(m) with 100 generals, as a share of the time for the largest
// run of OM(m) that the controls offer.

import { serve } from '../browser/support/site.js';
import { inBrowser, newPage } from './support/browser.js';
import { add, inTurns, median } from './support/rows.js';

const ORAL = 'alg=om&n=13&t=4';
const SIGNED = {
  'ten lieutenants lie': 'alg=sm&n=100&t=10',
  'the commander lies too': 'alg=sm&n=100&faulty=0,1,2,3,4,5,6,7,8,9&strategy=equivocate',
};

const site = await serve();
await inBrowser(async (browser) => {
  /** @param {string} scenario */
  async function open(scenario) {
    const page = await newPage(browser);
    await page.goto(`${site.url}#v=2&${scenario}`);
    const time = await page.waitForFunction(
      () => document.querySelector('[data-digest]') && performance.now(),
    );
    return Number(await time.jsonValue().finally(() => page.close()));
  }
  const ways = [ORAL, ...Object.values(SIGNED)].map((scenario) => () => open(scenario));
  const [oral, ...signed] = (await inTurns(ways, 9)).map(median);
  for (const [i, who] of Object.keys(SIGNED).entries()) {
    const what = `Opening SM(10) with 100 generals, where ${who}, against OM(4) with 13`;
    add({ table: 'ratios', what, ratio: signed[i] / oral });
  }
}).finally(site.close);
