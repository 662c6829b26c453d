// Makes each file of the built site that the page loads on demand fail, and checks that the page says
// so and recovers without a reload. A tour uses everything that has a file of its own. Each file is
// out of reach at first, and each press of "Try again" comes with only one more file, so every file
// is the cause of a failure of its own. The list comes from the build: a new file that the tour does
// not reach fails the test.

import { readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { goToEnd } from './support/panel.js';
import { expect, test } from './support/test.js';
import { pack } from '../../www/platform/packed-text.js';
import { stepWith } from '../page/support/authors.js';
import { run } from '../page/support/core.js';
import { saved, watchSaves } from './support/downloads.js';
import { FOUR } from './support/embeds.js';

/** @import { Locator, Page } from '@playwright/test' */
/** @typedef {(what: string | Locator) => Promise<void>} See waits until it is visible */

const ASSETS = readdirSync(new URL('../../dist/assets', import.meta.url));
/**
 * Pictures, fonts and the poster, without which the page works, and the script that only the Python package asks
 * for, which reports a failure itself.
 */
const NOT_WAITED_FOR = /\.(png|svg|woff2)$|^(automation|poster)-/;

/**
 * Presses "Try again", and waits until the downloads have started again.
 * @param {HTMLElement} indicator
 */
const tryAgain = (indicator) =>
  new Promise((resolve) => {
    new MutationObserver(() => resolve(null)).observe(indicator, {
      attributeFilter: ['data-state'],
    });
    indicator.querySelector('button')?.click();
  });

/**
 * Cuts a page off from some files.
 * @param {Page} page
 * @param {Set<string>} missing loses each file that the page asks for again after its repair
 * @returns {Promise<See>} which repairs one file for each failure that the page reports meanwhile
 */
async function breakFiles(page, missing) {
  const broken = new Set(missing);
  /** @type {Set<string>} */
  const failed = new Set();
  await page.route('**/assets/*', (route) => {
    const file = basename(route.request().url());
    if (broken.has(file)) failed.add(file);
    else missing.delete(file);
    return broken.has(file) ? route.abort() : route.continue();
  });
  const message = page.locator('#loading[data-state=failed] [data-when=network]');
  return async (what) => {
    const wanted = (typeof what === 'string' ? page.locator(what) : what).filter({ visible: true });
    for (;;) {
      await wanted.or(message).first().waitFor();
      if (!(await message.isVisible())) return;
      const [file] = failed;
      failed.delete(file);
      broken.delete(file);
      await page.locator('#loading').evaluate(tryAgain);
    }
  };
}

/**
 * @param {Page} page
 * @param {string} fragment opened without a reload
 */
const goTo = (page, fragment) => page.evaluate((text) => void (location.hash = text), fragment);

/**
 * Opens the lessons and the algorithms, which have texts of their own in each language.
 * @param {Page} page
 * @param {See} see
 */
async function visitTexts(page, see) {
  await see('[data-digest]');
  await page.locator('[data-action=lessons]').click();
  await see('[data-assignment=floodset]');
  await goTo(page, 'lesson=three-generals');
  await see('[data-answer=r]');
  await page.locator('[data-answer=r]').click();
  await see('[data-action=to-end]');
  await goToEnd(page);
  await see('#lesson .outcome');
  await expect(page.locator('.lesson-guess')).toContainText(/It retreats|zieht sich zurück/);
  await expect(page.locator('.lesson-head')).toHaveCSS('display', 'flex');
  await page.keyboard.press('s');
  await see('[data-action=homework]');
  await page.locator('[data-action=homework]').click();
  await see('[data-action=save-homework]');
  await page.keyboard.press('Escape');
  for (const algorithm of ['om-all', 'neighbours', 'ben-or', 'gossip', 'lottery', 'raft']) {
    await goTo(page, `v=2&alg=${algorithm}&n=5`);
    await see(`[data-digest="${run(`v=2&alg=${algorithm}&n=5`).report.digest}"]`);
  }
}

/**
 * Opens each view, and uses what else has a file of its own.
 * @param {Page} page
 * @param {See} see
 */
async function visitViews(page, see) {
  /** @type {(button: string, result: string) => Promise<void>} */
  const press = (button, result) =>
    page
      .locator(button)
      .click()
      .then(() => see(result));
  await press('#tab-code', '.cm-editor');
  await goTo(page, 'v=2&alg=lottery&n=4&blocks=3&at=9s');
  await see('[data-control=attacker]');
  await press('#tab-code', '.algorithm-lead');
  await press('#tab-diagram', '.block-card');
  await press('#tab-details', '.node-choice');
  await press('#tab-many-runs', '[data-sweep=done]');
  await press('#tab-story', '#view-events');
  await press('#view-events', '.log-window li');
  await press('[data-action=share]', '[data-action=export]');
  await press('[data-action=export]', '[data-export-figure]');
  await page.locator('[data-export-figure]').selectOption('blocks');
  await saved(page, () => press('[data-take=svg]', '.export-said:has-text("Saved")'));
  await goTo(page, FOUR);
  await see('[data-control=commander]');
  await press('#tab-diagram', '#view-spacetime');
  await press('#view-spacetime', '#panel .canvas-tools');
  await page
    .locator('input[type=file]')
    .first()
    .setInputFiles({
      name: 'ring.csv',
      mimeType: 'text/csv',
      buffer: Buffer.from('Ada,Bob\nBob,Cy\nCy,Ada\n'),
    });
  await see('[data-control=tie]');
  await goTo(page, 'lesson=three-generals.2');
  await see('.world-title');
  await goTo(page, 'lesson=attacks.10');
  await see('#stage .runs-figure');
  await goTo(page, `lesson-text=${pack(stepWith('$n > 3f$'))}.1`);
  await see('#lesson math');
}

test('the page reports each failed download, and recovers without a reload', async ({
  context,
}) => {
  const html = await (await context.request.get('index.html')).text();
  const missing = new Set(
    ASSETS.filter((file) => !html.includes(file) && !NOT_WAITED_FOR.test(file)),
  );
  for (const language of ['en', 'de']) {
    const page = await context.newPage();
    /** @type {string[]} */
    const errors = [];
    page.on('pageerror', ({ message }) => errors.push(message));
    await watchSaves(page);
    const see = await breakFiles(page, missing);
    await page.goto(`./?lang=${language}#${FOUR}`);
    page.on('load', () => errors.push('The page was reloaded.'));
    await visitTexts(page, see);
    if (language === 'en') await visitViews(page, see);
    expect(errors).toEqual([]);
    await page.close();
  }
  expect([...missing], 'files that the tour does not need, or that were not tried again').toEqual(
    [],
  );
});

test('the page works without its fonts and pictures', async ({ page }) => {
  await page.route(NOT_WAITED_FOR, (route) => route.abort());
  await page.goto(`./#${FOUR}`);
  await page.locator('[data-fonts] [data-digest]').waitFor();
  await expect(page.locator('#loading')).toBeHidden();
});

test('a main script that does not arrive is not simply blamed on the server', async ({ page }) => {
  await page.route('**/assets/*.js', (route) => route.abort());
  await page.goto(`./#${FOUR}`);
  await expect(page.locator('#not-started')).toContainText('Check your connection');
  await expect(page.locator('.too-old')).toBeHidden();
});

test('an error in a script is not called a failed download', async ({ page }) => {
  await page.route('**/assets/site-*.js', (route) =>
    route.fulfill({ contentType: 'text/javascript', body: '[].missingMethod()' }),
  );
  await page.goto(`./#${FOUR}`);
  await expect(page.locator('#loading [data-when]:visible')).toHaveText(/could not start/);
  await expect(page.locator('#loading code')).toHaveText(/TypeError.*missingMethod/);
});

for (const file of ['index.html', 'embed.html'])
  test(`${file} says that a browser without popovers is too old, even without its scripts`, async ({
    page,
  }) => {
    // To such a browser, the selector is as unknown as this one. No script of the page runs.
    await page.route(/\.(html|css|js)$/, async (route) => {
      const response = await route.fetch();
      const body = (await response.text())
        .replaceAll(':popover-open', ':unknown-state')
        .replace(/<meta http-equiv[^>]*>|<script type="module".*?<\/script>/gs, '');
      await route.fulfill({ response, body });
    });
    await page.goto(file);
    await expect(page.locator('body > :visible')).toHaveText(/too old.*Safari 17, Firefox 125/);
  });
