// Faults with the mouse and by keyboard alone, and undo. The verdict changes, and the events
// before stay.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from './support/test.js';
import { built } from './support/site.js';

/** @typedef {import('@playwright/test').Page} Page */

// The run waits after each change, so that a test can read what the change has done.
test.use({ contextOptions: { reducedMotion: 'reduce' } });

const SEVEN = 'v=2&alg=om&n=7&t=1&m=1&messengers=each';
const VOTES = 'v=2&alg=majority&n=7&t=2&values=3&strategy=same&rounds=6';

/**
 * @param {Page} page
 * @param {string} text
 */
async function open(page, text) {
  await page.goto(`./#${text}`);
  await expect(page.locator('[data-digest]').first()).toBeVisible();
}

/**
 * @param {Page} page
 * @returns {Promise<string>} what the address says
 */
const address = (page) => page.evaluate(() => window.location.hash);

/** @param {Page} page */
const playhead = async (page) =>
  Number(await page.getByRole('slider').getAttribute('aria-valuenow'));

/**
 * Selects a camp with the keyboard.
 * @param {Page} page
 * @param {number} node
 */
async function choose(page, node) {
  await page.locator('.stage-canvas').focus();
  for (let i = 0; i <= node; i++) await page.keyboard.press('ArrowRight');
  await expect(page.locator(`[data-node="${node}"]`)).toBeVisible();
}

/**
 * @param {Page} page
 * @param {string} fault
 */
const act = (page, fault) => page.locator(`[data-fault="${fault}"]`);

test('a second traitor breaks agreement, and undo and redo work @main', async ({ page }) => {
  await open(page, `${SEVEN}&strategy=attack&order=retreat`);
  const verdict = page.locator('#verdicts');
  await page.keyboard.press('End');
  await expect(verdict).toContainText('Validity');
  await page.keyboard.press('Home');
  await choose(page, 0);
  await act(page, 'turn').click();
  await expect.poll(() => address(page)).toContain('faulty=0,6');
  await expect(act(page, 'turn')).toContainText('loyal');
  await page.keyboard.press('End');
  await expect(verdict).toContainText('Validity does not apply');
  await page.keyboard.press('Control+z');
  await expect.poll(() => address(page)).not.toContain('faulty=0,6');
  await expect(verdict).not.toContainText('Validity does not apply');
  await page.keyboard.press('Control+Shift+z');
  await expect(verdict).toContainText('Validity does not apply');
  await page.getByRole('button', { name: 'Undo', exact: true }).click();
  await expect(verdict).not.toContainText('Validity does not apply');
});

test('a general that becomes a traitor lies from then on, and the playhead stays', async ({
  page,
}) => {
  await open(page, `${SEVEN}&strategy=flip&at=4ms`);
  await choose(page, 1);
  await page.getByRole('button', { name: 'Next event' }).click();
  await expect.poll(() => playhead(page)).toBeGreaterThan(4000);
  const tick = await playhead(page);
  await act(page, 'turn').click();
  await expect.poll(() => address(page)).toMatch(/schedule=corrupt-1-at-[\d.]+ms&at=/);
  expect(await playhead(page)).toBe(tick);
  await expect(page.locator('#narration')).toContainText('General 1 becomes a traitor');
  await expect(page.locator('[data-node="1"] .role')).toContainText('Traitor');
  // The first steps back lead to the entries of the same moment.
  while ((await playhead(page)) === tick)
    await page.getByRole('button', { name: 'Previous event' }).click();
  await expect(page.locator('[data-node="1"] .role')).toContainText('Loyal');
});

test('a message can be lost, delayed and changed, and each has a sentence', async ({ page }) => {
  await open(page, `${SEVEN}&at=2ms`);
  await choose(page, 1);
  await page.locator('[data-under-way]').first().click();
  await expect(page.locator('[data-faults="message"]')).toBeVisible();
  await act(page, 'alter-r').click();
  await expect.poll(() => address(page)).toMatch(/schedule=alter-0-to-1-msg-1-says-r/);
  await expect(page.locator('[data-applied="alter"]')).toBeVisible();
  const delay = page.getByLabel('Delay it by');
  await delay.fill('');
  await delay.fill('1.234');
  await expect(delay).toHaveValue('1.234');
  await act(page, 'delay').click();
  await expect.poll(() => address(page)).toMatch(/delay-0-to-1-msg-1-by-1.234ms/);
  await act(page, 'drop').click();
  await expect(page.locator('[data-applied="drop"]')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.locator('[data-entry]')).toHaveCount(3);
  await page.locator('[data-remove-fault="1"]').click();
  await expect(page.locator('[data-entry]')).toHaveCount(2);
  await expect.poll(() => address(page)).not.toContain('delay');
});

test('a traitor sends each general the value that the reader chooses', async ({ page }) => {
  await open(page, 'v=2&alg=om&n=7&t=2');
  await choose(page, 6);
  const toggle = (/** @type {string} */ name) => page.locator(`[data-lie="${name}"]`);
  await toggle('6-to-1-round-2').click();
  await toggle('6-to-2-round-2').dblclick();
  await expect
    .poll(() => address(page))
    .toContain('schedule=alter-6-to-1-round-2-says-a,drop-6-to-2-round-2');
  await expect(toggle('6-to-2-round-2')).toHaveText('General 2 nothing');
  await toggle('all').click();
  await expect.poll(() => address(page)).toMatch(/schedule=(alter-6-to-\d-round-2-says-r,?){5}/);
  await page.getByRole('combobox', { name: 'Round' }).selectOption('Round 3');
  await toggle('6-to-2-via-0-1-6').click();
  await expect.poll(() => address(page)).toContain('alter-6-to-2-via-0-1-6-says-a');
  await expect(toggle('6-to-2-via-0-1-6')).toBeFocused();
});

test('by keyboard alone a node is made faulty, a link is cut, and both are undone', async ({
  page,
}) => {
  await open(page, `${VOTES}&at=6ms`);
  await page.locator('.stage-canvas').focus();
  for (let i = 0; i < 3; i++) await page.keyboard.press('ArrowRight');
  await expect(page.locator('[data-node="2"]')).toBeVisible();
  await act(page, 'turn').focus();
  await page.keyboard.press('Enter');
  // The node has already sent its last vote, so it becomes faulty from the start.
  await expect.poll(() => address(page)).toMatch(/faulty=2,5,6/);
  await page.locator('.more-faults summary').press('Enter');
  await page.locator('#cut-value').focus();
  await page.keyboard.press('ArrowDown');
  await act(page, 'cut').focus();
  await page.keyboard.press('Enter');
  await expect.poll(() => address(page)).toMatch(/cut-\d-from-\d/);
  await act(page, 'crash').focus();
  await page.keyboard.press('Control+z');
  await page.keyboard.press('Control+z');
  await expect.poll(() => address(page)).not.toMatch(/schedule=|faulty=2/);
});

test('the page says which faults of a link had no effect', async ({ page }) => {
  await open(page, `${SEVEN}&schedule=crash-2-at-0.003ms,drop-0-to-1-msg-9`);
  await page.locator('#tab-details').click();
  await expect(page.locator('[data-missed="no_message"]')).toContainText('drop-0-to-1-msg-9');
});

test('a crashed node restarts, and a partition heals', async ({ page }) => {
  await open(page, `${VOTES}&at=6ms`);
  await choose(page, 2);
  for (const [verb, sentence] of [
    ['crash', 'crashes'],
    ['restart', 'restarts'],
    ['isolate', 'is separated'],
    ['heal', 'are restored'],
  ]) {
    if (verb === 'isolate') await page.locator('[data-action=split]').click();
    await (verb === 'isolate' ? page.locator('[data-action=picked]') : act(page, verb)).click();
    await expect(page.locator('#narration')).toContainText(sentence);
  }
  await expect
    .poll(() => address(page))
    .toContain('schedule=crash-2-at-6ms,restart-2-at-6ms,isolate-2-at-6ms,heal-at-6ms');
});

// tests/core/faults.rs writes these links, after it has seen the effect of each entry.
test('every kind of fault in every algorithm gives the run of the command', async ({ page }) => {
  test.slow();
  const links = readFileSync(new URL('../data/golden/faults.txt', import.meta.url), 'utf8');
  for (const link of links.trim().split('\n')) {
    const { digest, schedule } = JSON.parse(
      execFileSync(built('debug/bivouac'), ['run', link, '--format', 'json'], { encoding: 'utf8' }),
    );
    await page.goto(`./?view=details#${link}`);
    await expect(page.locator('[data-digest]').first()).toHaveAttribute('data-digest', digest);
    await expect(page.locator('[data-entry] .link')).toHaveCount(schedule.length);
  }
});
