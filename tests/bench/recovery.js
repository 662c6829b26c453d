// How soon a reader gets the page back: from a press of Stop, and from a core that fails. The page
// is the shipped one, in Chromium; the core that fails is the one of `cargo xtask sabotage`, built
// without optimization, so it starts more slowly.

import { sabotaged, serve } from '../browser/site.js';
import { t } from '../../www/i18n/index.js';
import { CLICK, WAIT } from './lib/rows.js';
import { measurePage } from './lib/sites.js';

const SOUND = 'v=1&alg=om&n=4&m=1&bad=3';
/** So long that a person would ask it to stop. */
const LONG = 'v=1&alg=om&n=10&m=8';
const ROUNDS = 3;
const RUN = '[data-digest]';
const STOP = '.working button';
const AGAIN = '[data-action=again]';

/** @typedef {import('@playwright/test').Page} Page */
/** @typedef {{ press?: string, hash?: string, shown?: string, said?: string }} Wait */

/**
 * In the page: presses a button or goes to a scenario, and says how many milliseconds later
 * something is shown or said.
 * @param {Wait} wait @returns {Promise<number>}
 */
function from({ press, hash, shown, said }) {
  return new Promise((done) => {
    const start = performance.now();
    const watch = new MutationObserver(() => {
      if (shown && !document.querySelector(shown)) return;
      if (said && !document.querySelector('main')?.textContent?.includes(said)) return;
      watch.disconnect();
      done(performance.now() - start);
    });
    watch.observe(document, { subtree: true, childList: true, characterData: true });
    if (hash) location.hash = hash;
    if (press) /** @type {HTMLElement} */ (document.querySelector(press)).click();
  });
}

/** A run that is stopped while it is under way, then a short one.
 * @param {Page} page @param {string} address */
async function afterStop(page, address) {
  await page.goto(address);
  await page.locator(`${STOP}, ${AGAIN}`).first().waitFor();
  if (await page.locator(AGAIN).count()) await page.locator(AGAIN).first().click();
  await page.locator(STOP).waitFor();
  await page.waitForTimeout(300);
  const stop = await page.evaluate(from, { press: STOP, said: t('narration-stopped') });
  return [stop, stop + (await page.evaluate(from, { hash: SOUND, shown: RUN }))];
}

/** A run that broke the core, then a short one. @param {Page} page @param {string} address */
async function afterCrash(page, address) {
  await page.goto(address);
  await page.locator('.notice[data-code=CRASH]').waitFor();
  return [await page.evaluate(from, { hash: SOUND, shown: RUN })];
}

/** @type {typeof serve} */
const broken = (how) => serve({ ...how, core: sabotaged() });

await measurePage(
  [{ what: 'Stop, in the middle of a long run', goal: CLICK }],
  (page, url) => afterStop(page, `${url}#${LONG}`),
  ROUNDS,
);
await measurePage(
  [{ what: 'Stop of a core that never answers, until the next run is there', goal: WAIT }],
  async (page, url) => (await afterStop(page, `${url}#${SOUND}&x_sabotage=spin`)).slice(1),
  ROUNDS,
  broken,
);
await measurePage(
  [{ what: 'A core that crashed, until the next run is there', goal: WAIT }],
  (page, url) => afterCrash(page, `${url}#${SOUND}&x_sabotage=panic`),
  ROUNDS,
  broken,
);
