// What the site downloads and when, and what happens if the network fails.

import { readFileSync } from 'node:fs';
import { goToEnd } from './support/panel.js';
import { expect, test } from './support/test.js';
import { pack } from '../../www/platform/packed-text.js';
import { run } from '../page/support/core.js';
import { FOUR, FOUR_DIGEST } from './support/embeds.js';
import { openAlgorithm, openSettings } from './support/header.js';
import { holdDownloads } from './support/slow-network.js';

/** @import { Page, Route } from '@playwright/test' */

/** @param {Page} page */
const shown = (page) => page.locator('[data-digest]').first();

/**
 * @param {Page} page
 * @returns {string[]} the cores that it requests from now on
 */
function coresOf(page) {
  /** @type {string[]} */
  const cores = [];
  page.on('request', (request) => {
    if (request.url().endsWith('.wasm'))
      cores.push(request.url().includes('small') ? 'small' : 'full');
  });
  return cores;
}

test('a link loads only the core that it needs', async ({ page }) => {
  const cores = coresOf(page);
  for (const [text, core] of [
    [FOUR, 'small'],
    [`v=2&z=${pack('alg=lottery&n=4')}`, 'small'],
    ['v=2&alg=raft&n=3', 'full'],
    ["v=2&alg=gossip&n=5&schedule=request-5-at-6ms('b')", 'full'],
    [`v=2&z=${pack('alg=paxos&n=3')}`, 'full'],
  ]) {
    await page.goto('about:blank');
    await page.goto(`./#${text}`);
    await expect(shown(page)).toHaveAttribute('data-digest', run(text).report.digest);
    await openSettings(page);
    await expect(page.locator('#note-seed')).toContainText('random');
    expect(cores.splice(0), text).toEqual([core]);
  }
});

/** The source modules of each script of the site, by its path. */
const CHUNKS = new URL('../../www/pkg/chunks.json', import.meta.url);

test('the three algorithms load nothing from www/programs or www/lessons', async ({ page }) => {
  /** @type {Record<string, string[]>} */
  const chunks = JSON.parse(readFileSync(CHUNKS, 'utf8'));
  /** @type {string[]} */
  const sources = [];
  page.on('request', (request) => {
    const [path] = request.url().match(/assets\/.*\.js$/) ?? [];
    if (path in chunks) sources.push(...chunks[path].filter((source) => !source.endsWith('.css')));
  });
  for (const [address, expected] of [
    [`./#${FOUR}`, []],
    ['./#v=2&alg=neighbours&n=9&t=1', []],
    ['./#v=2&alg=lottery&n=4&t=1&strategy=private', []],
    ['./#v=2&alg=raft&n=3', ['programs']],
    // The lesson player imports programs/library.js, to list the source of a step's program.
    ['./#lesson=three-generals.1', ['programs', 'lessons']],
  ]) {
    await page.goto('about:blank');
    await page.goto(String(address));
    await shown(page).waitFor({ state: 'attached' });
    // The page fetches its fonts last.
    await page.locator('[data-fonts]').waitFor();
    const loaded = sources.splice(0).join('\n');
    const features = ['programs', 'lessons', 'homework'].filter((name) =>
      new RegExp(`/www/(lessons/)?${name}/|catalog/\\w+_${name}`).test(loaded),
    );
    expect(features, String(address)).toEqual(expected);
    expect(loaded, 'the code that writes zips').not.toContain('?zips');
  }
});

test('a link waits for no dialog, no space-time diagram, and no other algorithm’s texts', async ({
  page,
}) => {
  /** @type {Record<string, string[]>} */
  const chunks = JSON.parse(readFileSync(CHUNKS, 'utf8'));
  for (const [text, family] of [
    [FOUR, 'generals'],
    ['v=2&alg=neighbours&n=9&t=1', 'votes'],
    ['v=2&alg=lottery&n=4&t=1&strategy=private', 'payments'],
  ]) {
    const needless = new RegExp(`app/dialogs/|views/spacetime/|catalog/en_(?!first|${family})`);
    await page.goto('about:blank');
    await page.unrouteAll();
    await page.route(
      ({ pathname }) => needless.test(String(chunks[pathname.replace(/.*\/assets/, 'assets')])),
      () => {},
    );
    await page.goto(`./#${text}`, { waitUntil: 'commit' });
    await expect(shown(page)).toHaveAttribute('data-digest', run(text).report.digest);
    await page.keyboard.press('End');
    await expect(page.locator('#panel li').last()).toBeVisible();
  }
});

test('a link to a program asks for the scripts of its editor before the core has arrived', async ({
  page,
}) => {
  await page.route('**/*.wasm', () => {});
  const request = page.waitForRequest(/assets\/services-.*\.js$/);
  await page.goto('./#v=2&alg=raft&n=3', { waitUntil: 'commit' });
  await request;
});

test('a link to a chart asks for the full core before the chart’s scripts have arrived', async ({
  page,
}) => {
  const cores = coresOf(page);
  await page.route(/assets\/runs-.*\.js$/, () => {});
  await page.goto(`./?view=many-runs#${FOUR}`, { waitUntil: 'commit' });
  await expect.poll(() => cores).toEqual(['small', 'full']);
});

test('a lesson says that it loads, and fetches the full core after its first picture', async ({
  page,
}) => {
  const cores = coresOf(page);
  /** @type {Route[]} */
  const held = [];
  await page.route('**/*.wasm', (route) => void held.push(route));
  await page.route('**/*_later*', () => {});
  await page.goto('./');
  await page.locator('#lesson h2').waitFor();
  await expect(page.locator('#loading progress')).toBeVisible();
  await expect(page.getByText(/computed|messages sent/)).toHaveCount(0);
  expect(cores).toEqual(['small']);
  await held[0].continue();
  await expect(shown(page)).toBeAttached();
  await expect.poll(() => cores).toEqual(['small', 'full']);
  await expect(page.locator('#loading')).toBeHidden();
});

test('the first answer plays its run without the full core, and outlasts a failed download', async ({
  page,
}) => {
  let disconnect = () => {};
  const offline = new Promise((resolve) => (disconnect = () => resolve(null)));
  await page.route('**/bivouac_wasm_bg*.wasm', (route) => offline.then(() => route.abort()));
  await page.goto('./');
  const answer = page.locator('[data-answer=r]');
  await answer.click();
  await expect(page.getByRole('slider').first()).not.toHaveAttribute('aria-valuenow', '0');
  const progress = page.locator('#loading');
  await expect(progress.locator('progress')).toBeVisible();
  const [bar, stage] = await Promise.all(
    [progress, page.locator('#stage')].map((it) => it.boundingBox()),
  );
  expect(Number(bar?.y) + Number(bar?.height)).toBeLessThanOrEqual(Number(stage?.y));

  await goToEnd(page);
  await expect(page.locator('#lesson progress')).toBeVisible();
  disconnect();
  await expect(page.getByText('A download failed.')).toBeVisible();
  await expect(page.locator('#lesson progress')).toBeHidden();
  await expect(page.locator('.lesson-guess')).toContainText('It retreats');
  await page.unrouteAll();
  await page.getByRole('button', { name: 'Try again' }).click();
  await expect(page.locator('#lesson .outcome')).toContainText('Correct');
  await expect(progress).toBeHidden();
});

test('Learn lists the assignments without the full core', async ({ page }) => {
  const cores = coresOf(page);
  await page.goto(`./#${FOUR}`);
  await page.locator('[data-action=lessons]').click();
  await expect(page.locator('[data-assignment]')).toHaveCount(4);
  expect(cores).toEqual(['small']);
  await page.locator('[data-assignment=floodset]').click();
  await page.locator('.cm-editor').waitFor();
});

test('no tab says that there is no run while the first one is loading', async ({ page }) => {
  const release = await holdDownloads(page, '**/*.wasm');
  await page.goto(`./#${FOUR}`);
  await page.locator('#tab-story').waitFor();
  for (const tab of await page.getByRole('tab').all()) {
    await tab.click();
    await expect(tab).toHaveAttribute('aria-selected', 'true');
    await expect(page.locator('#panel')).not.toContainText('no run');
  }
  release();
  await shown(page).waitFor();
  await page.locator('#tab-story').click();
  await page.evaluate(() => (location.hash = 'v=2&alg=om&n=40&t=13'));
  await expect(page.locator('#panel')).toContainText('There is no run to show.');
});

test('from generals to Many runs, to Raft and back, while the network fails in between', async ({
  page,
}) => {
  const retry = page.getByRole('button', { name: 'Try again' });
  const fail = (/** @type {RegExp} */ files) => page.route(files, (route) => route.abort());
  await page.goto(`./#${FOUR}`);
  await page.locator('[data-fonts]').waitFor();

  await fail(/\.(js|wasm)$/);
  await page.locator('#tab-many-runs').click();
  await retry.waitFor();
  await page.unrouteAll();
  await fail(/\.wasm$/);
  await retry.click();
  await page.locator('[data-sweep=running]').waitFor();
  await retry.waitFor();
  await expect(shown(page)).toHaveAttribute('data-digest', FOUR_DIGEST);

  // A scenario that waits for the full core does not hold up an edit, or the next scenario.
  await page.locator('[data-action=algorithms]').click();
  await page.locator('[data-algorithm=raft]').click();
  await page.locator('[data-control=n] [data-step=more]').click();
  await expect(page).toHaveURL(/alg=om&n=5/);
  await page.locator('[data-action=algorithms]').click();
  await page.locator('[data-algorithm=raft]').click();
  await openAlgorithm(page, 'neighbours');
  await openAlgorithm(page, 'om');
  await page.unrouteAll();
  await retry.click();
  await page.locator('[data-sweep=done]').waitFor();

  await page.locator('#tab-story').click();
  await openAlgorithm(page, 'raft');
  await expect(page.locator('#panel')).toContainText('leader');
  await fail(/\.(js|wasm)$/);
  await page.evaluate((text) => (location.hash = text), FOUR);
  await expect(shown(page)).toHaveAttribute('data-digest', FOUR_DIGEST);
  await expect(page.locator('#loading')).toBeHidden();
});

test('fonts that arrive during a click do not move the button away', async ({ page }) => {
  const release = await holdDownloads(page, '**/*.woff2');
  await page.goto('./#lesson=three-generals.1');
  await shown(page).waitFor({ state: 'attached' });
  const answer = page.locator('[data-answer=r]');
  await answer.hover();
  await page.mouse.down();
  release();
  await page.waitForFunction(() => document.fonts.size > 0);
  expect(await page.locator('[data-fonts]').count()).toBe(0);
  await page.mouse.up();
  await expect(page.locator('.lesson-guess')).toContainText('It retreats');
  await page.locator('[data-fonts]').waitFor();
});
