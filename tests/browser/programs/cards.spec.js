// A reader changes a run of Raft. The cards are read as a screen reader gets them.

import { IS_LONG } from '../../page/support/level.js';
import { expect, test } from '../support/test.js';
import { formatScenarioTime } from '../../../www/trace/time.js';

/** @typedef {import('@playwright/test').Page} Page */
/**
 * How a reader selects a node, uses one of its actions, and starts the run.
 * @typedef {{ select: (node: number) => Promise<unknown>, use: (name: string) => Promise<unknown>,
 *   play: () => Promise<unknown> }} Reader
 */

/** Node 0 has just been elected. */
const RAFT = 'v=2&alg=raft&n=5&schedule=timeout-0-at-1ms&at=60ms';
const NODES = [0, 1, 2, 3, 4];

/** @param {Page} page */
const canvas = (page) => page.locator('.stage-canvas');
/** @param {Page} page */
const selected = (page) => page.locator('#stage [role=option][aria-selected=true]');
/**
 * @param {Page} page
 * @param {string} name
 */
const action = (page, name) =>
  page
    .locator('#actions')
    .getByRole('button', { name: new RegExp(`^${name}( now| from the start)?$`) });
/** @param {Page} page */
const digest = (page) => page.locator('[data-digest]').first().getAttribute('data-digest');

/**
 * @param {Page} page
 * @returns {Reader}
 */
const mouse = (page) => ({
  async select(node) {
    const position = await page
      .locator('#stage')
      .evaluate((el, id) => Reflect.get(el, 'nodes')[id], node);
    await canvas(page).click({ position });
  },
  use: (name) => action(page, name).click(),
  play: () => page.locator('#timeline').getByRole('button', { name: 'Play', exact: true }).click(),
});

/**
 * @param {Page} page
 * @returns {Reader}
 */
const keyboard = (page) => ({
  async select(node) {
    await page.keyboard.press('Escape');
    await expect(selected(page)).toHaveCount(0);
    await canvas(page).focus();
    for (let i = 0; i <= node; i++) await page.keyboard.press('ArrowRight');
  },
  async use(name) {
    await action(page, name).press('Enter');
    // The button may go, but the focus stays in the stage.
    await expect(page.locator('#stage:focus-within')).toBeVisible();
  },
  async play() {
    await canvas(page).focus();
    await page.keyboard.press('Space');
  },
});

/**
 * @param {Page} page
 * @param {string} url
 */
async function open(page, url) {
  await page.goto(url);
  await expect(page.locator('#stage [role=option]')).toHaveCount(5);
  await expect
    .poll(() => page.locator('#stage').evaluate((el) => Reflect.get(el, 'nodes').length))
    .toBe(5);
  await canvas(page).focus();
}

/**
 * @param {Page} page
 * @param {Reader} reader
 * @param {number} node
 */
async function read(page, reader, node) {
  await reader.select(node);
  await expect(selected(page)).toContainText(`Node ${node},`);
  return (await selected(page).textContent()) ?? '';
}

/**
 * Plays until the selected card says something. The page itself waits and pauses, so that a slow
 * test does not miss the moment.
 * @param {Page} page
 * @param {Reader} reader
 * @param {RegExp} pattern
 */
async function playUntil(page, reader, pattern) {
  await page.locator('#stage').evaluate((stage, source) => {
    const observer = new MutationObserver(() => {
      if (!stage.querySelector('[aria-selected=true]')?.textContent?.match(source)) return;
      observer.disconnect();
      /** @type {HTMLElement} */ (document.querySelector('.tool-play')).click();
    });
    observer.observe(stage, { subtree: true, characterData: true, childList: true });
  }, pattern.source);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await reader.play();
  await expect(selected(page)).toContainText(pattern);
  await expect(page.locator('.tool-play')).toHaveAccessibleName('Play');
  await page.emulateMedia({ reducedMotion: 'reduce' });
}

for (const readerOf of IS_LONG ? [mouse, keyboard] : [keyboard]) {
  test(`by ${readerOf.name}: an isolated leader's entry is replaced, also from the link`, async ({
    page,
    context,
  }) => {
    const reader = readerOf(page);
    // The run must wait after each action, so that the next one meets a known state.
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await open(page, `./#${RAFT}`);
    await page.getByRole('combobox', { name: 'Speed' }).selectOption('4');
    await canvas(page).focus();
    expect(await read(page, reader, 0)).toContain('leader, term 1');
    await reader.use('Split off…');
    await reader.use('Split off');
    await expect(selected(page)).toContainText('isolated');
    await reader.use('Request');
    await expect(selected(page)).toContainText('log: 1; 1 x, 1 of 2 committed');

    await read(page, reader, 1);
    await reader.use('Time out');
    await expect(selected(page)).toContainText('candidate, term 2');
    await playUntil(page, reader, /leader, term 2/);
    await reader.use('Request');
    await expect(selected(page)).toContainText('log: 1; 2; 2 y');
    await playUntil(page, reader, /3 of 3 committed/);

    expect(await read(page, reader, 0)).toMatch(/leader, term 1.*1 x, 1 of 2 committed/);
    await reader.use('Heal');
    await expect(selected(page)).not.toContainText('isolated');
    await playUntil(page, reader, /follower, term 2.*log: 1; 2; 2 y, 3 of 3 committed/);

    const now = await page.getByRole('slider', { name: 'Time' }).getAttribute('aria-valuenow');
    await expect(page).toHaveURL(new RegExp(`heal.*at=${formatScenarioTime(Number(now))}`));
    const other = await context.newPage();
    await open(other, page.url());
    expect(await digest(other)).toBe(await digest(page));
    for (const node of NODES)
      expect(await read(other, readerOf(other), node)).toContain('log: 1; 2; 2 y');
  });
}

test('a crash and a restart do not stop the run, and can be undone', async ({ page }) => {
  const reader = mouse(page);
  await open(page, `./#${RAFT}`);
  await page.getByRole('combobox', { name: 'Speed' }).selectOption('0.25');
  await read(page, reader, 0);
  await expect(action(page, 'Restart')).toHaveCount(0);
  await reader.play();
  await reader.use('Crash');
  await expect(selected(page)).toContainText('crashed');
  await reader.use('Restart');
  await expect(selected(page)).toContainText('follower');
  await expect(page.locator('.tool-play')).toHaveAccessibleName('Pause');
  await page.keyboard.press('Control+z');
  await expect(selected(page)).toContainText('crashed');
  await page.keyboard.press('Control+z');
  await expect(selected(page)).not.toContainText('crashed');
  await expect(page).not.toHaveURL(/crash-0/);
});
