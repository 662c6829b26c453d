// Links that are invalid, truncated or too expensive, and a run that is stopped: the page explains
// what is wrong, and the next valid link runs as usual.

import { expect, test } from './support/test.js';
import { errorText, noticeText } from '../../www/i18n/core-texts.js';
import { parse, run } from '../page/support/core.js';
import { steps, walk } from './support/hostile-links.js';

const SOUND = 'v=2&alg=om&n=4&m=1&faulty=3&order=attack';
const UNSOUND = {
  'an unknown key': 'v=2&alg=om&n=4&m=1&colour=red',
  'too deep a relay': 'v=2&alg=om&n=4&m=9',
  'a traitor who is not there': 'v=2&alg=om&n=4&faulty=99',
  'nobody at all': 'v=2&alg=om&n=0',
  'a link that was cut': 'v=2&c=9f3a&alg=om&n=7&m=2&faulty=5,',
  'a bad escape': 'v=2&alg=om&n=7&m=2&title=%2',
  'an unknown algorithm': 'v=2&alg=nobody',
};
const BEYOND = 'v=2&alg=om&n=30&m=10';
/** A run that takes long enough to be stopped. */
const LONG = 'v=2&alg=om&n=10&m=8';

/** @typedef {import('@playwright/test').Page} Page */
/** @typedef {import('../../www/pkg/types.js').Preview} Preview */

/** @param {Page} page */
async function runsSoundly(page) {
  // Changes the address as if a reader pasted a link into the open page.
  await page.evaluate((text) => {
    window.location.hash = text;
  }, SOUND);
  const shown = page.locator('[data-digest]').first();
  await expect(shown).toHaveAttribute('data-digest', run(SOUND).report.digest);
}

for (const [what, link] of Object.entries(UNSOUND)) {
  test(`${what} is explained, and the shown run stays`, async ({ page }) => {
    const { errors, notices } = /** @type {Preview} */ (parse(link));
    expect(errors.length + notices.length).toBeGreaterThan(0);
    await page.goto(`./#${link}`);
    const warnings = notices.map((notice) =>
      notice.code === 'E_CUT' ? 'This link was edited or cut off' : noticeText(notice),
    );
    const said = [...errors.map(errorText), ...warnings];
    for (const sentence of said) {
      await expect(page.getByText(sentence).first()).toBeVisible();
    }
    await runsSoundly(page);
  });
}

test('every hostile link is explained, and the next valid one runs', async ({ page }) => {
  await page.goto(`./#${SOUND}`);
  await expect(page.locator('[data-digest]').first()).toBeVisible();
  expect(await page.evaluate(walk, steps())).toEqual([]);
});

test('a link that is longer than the limit is not opened', async ({ page }) => {
  await page.goto(`./#${SOUND}`);
  // Chromium refuses an address of two megabytes.
  for (const length of [(1 << 20) + 1, 3 << 19]) {
    const long = `${SOUND}&x_a=`.padEnd(length, 'a');
    await page.evaluate((text) => {
      window.location.hash = text;
    }, long);
    await expect(page.locator('.notice[data-code="E_LONG"]')).toBeVisible();
    await runsSoundly(page);
    await expect(page.locator('.notice')).toHaveCount(0);
  }
});

test('thirty generals with ten relays are counted, not run', async ({ page }) => {
  await page.goto(`./#${BEYOND}`);
  await expect(page.getByText('1,457,513,533,249,789').first()).toBeVisible();
  await expect(page.locator('[data-digest]')).toHaveCount(0);
  await runsSoundly(page);
});

test('before a long run the page asks, and Stop ends the run', async ({ page }) => {
  await page.goto(`./#${LONG}`);
  // The page clicks Stop as soon as it appears. On a busy machine the test would be too late.
  await page.locator('#placeholder').evaluate((placeholder) => {
    new MutationObserver((_, observer) => {
      const stop = placeholder.querySelector('.working button');
      if (!(stop instanceof HTMLElement) || stop.textContent !== 'Stop') return;
      observer.disconnect();
      stop.click();
    }).observe(placeholder, { childList: true, subtree: true });
  });
  await page.getByRole('button', { name: 'Run anyway' }).first().click();
  await expect(page.getByText('You stopped this run').first()).toBeVisible();
  await expect(page.locator('[data-digest]')).toHaveCount(0);
  await runsSoundly(page);
});
