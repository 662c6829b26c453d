// The map: its cells are computed and stopped, a broken cell and a bar open a run, also by keyboard
// and on a phone. The pool uses real workers of the browser.

import { expect, test } from './support/test.js';
import { openView } from './support/panel.js';

/** @typedef {import('@playwright/test').Page} Page */

const GENERALS = 'v=2&alg=om&n=4&faulty=3&order=attack';
const VOTE = 'v=2&alg=ben-or&n=6&t=1&strategy=split';

/** @param {Page} page @param {string} scenario */
async function openMap(page, scenario) {
  await page.goto(`./#${scenario}`);
  await expect(page.locator('[data-digest]').first()).toHaveAttribute(
    'data-digest',
    /^[0-9a-f]{16}$/,
  );
  await openView(page, 'map');
}

/** @param {Page} page @param {string} name such as n = 3, t = 1 */
const cell = (page, name) => page.locator(`[role=gridcell][aria-label^="${name}."]`);

/** @param {Page} page */
async function isDrawn(page) {
  await expect(page.locator('[data-map]')).toHaveAttribute('data-map', 'idle');
  await expect(page.locator('[role=gridcell][data-kind=pending]')).toHaveCount(0);
}

/** Computes a smaller map than the usual one, which would take long on a busy machine.
 * @param {Page} page @param {string} down @param {string} across @param {string} seeds */
async function redraw(page, down, across, seeds) {
  if (!(await page.locator('.map-settings[open]').count())) {
    await page.locator('.map-settings summary').click();
  }
  await page.locator('[data-seeds]').fill(seeds);
  await page.locator('[data-values=across]').fill(across);
  await page.locator('[data-values=down]').fill(down);
}

// Seed row 24.
test('one click shows for which n and t validity holds, and a broken cell opens its run', async ({
  page,
}) => {
  await openMap(page, GENERALS);
  await expect(cell(page, 'n = 7, t = 2')).toHaveAttribute('aria-label', /Validity: in 100 of 100/);
  await expect(cell(page, 'n = 6, t = 2')).toHaveAttribute('aria-label', /Validity: in 0 of 100/);
  await cell(page, 'n = 6, t = 2').click();
  await expect(page).toHaveURL(/n=6&t=2.*seed=/);
  const validity = page.locator('[data-verdict-name=validity]');
  await expect(page.locator('[role=slider]')).toHaveAttribute('aria-valuenow', '0');
  await expect(async () => {
    await page.locator('[role=slider]').press('End');
    await expect(validity).toHaveAttribute('data-verdict', 'violated', { timeout: 500 });
  }).toPass();
  // The map has not changed, and marks the cell that was opened.
  await expect(cell(page, 'n = 6, t = 2')).toHaveAttribute('aria-selected', 'true');
});

// Seed row 54.
test('a vote is a share of runs with its interval; a bar opens one of its runs', async ({
  page,
}) => {
  await openMap(page, VOTE);
  await redraw(page, '6, 11', '1, 2', '60');
  await page.locator('[data-action=map-draw]').click();
  await isDrawn(page);
  const one = cell(page, 'n = 6, t = 1');
  await expect(one).toHaveAttribute('aria-label', /Agreement: in \d+ of 60 runs, .* confidence/);
  await one.click();
  const bar = page.locator('[data-bar]:enabled').last();
  const rounds = await bar.getAttribute('aria-label');
  await bar.click();
  await expect(page).toHaveURL(/n=6.*seed=\d+/);
  await expect(page.locator('[data-digest]').first()).toHaveAttribute(
    'data-digest',
    /^[0-9a-f]{16}$/,
  );
  await openView(page, 'inspector');
  await expect(page.locator('[role=slider]')).toHaveAttribute('aria-valuemax', /^[1-9]/);
  expect(rounds).toMatch(/^Rounds: \d+/);
  await openView(page, 'map');
  await expect(page.locator('[role=gridcell]')).toHaveCount(4);
});

test('a stopped map keeps its finished cells, and another map can be computed', async ({
  page,
}) => {
  await openMap(page, 'v=2&alg=gossip&n=60&t=2');
  await expect(page.locator('[data-map]')).toContainText('Press the button to start');
  // The first cell is small. The last one would take many minutes.
  await redraw(page, '4, 100', '0, 1, 2, 3', '2000');
  await page.locator('[data-action=map-draw]').click();
  await expect(
    page.locator('[role=gridcell][data-kind=share], [role=gridcell][data-kind=vacuous]').first(),
  ).toBeVisible();
  await page.locator('[data-action=map-stop]').click();
  await expect(page.locator('[data-map]')).toContainText('Stopped.');
  const left = await page.locator('[role=gridcell][data-kind=pending]').count();
  expect(left).toBeGreaterThan(0);
  await redraw(page, '5', '0, 1', '2');
  await page.locator('[data-action=map-draw]').click();
  await isDrawn(page);
  await expect(page.locator('[role=gridcell]')).toHaveCount(2);
});

test('an invalid range is explained, and no map is drawn', async ({ page }) => {
  await openMap(page, GENERALS);
  await redraw(page, '4', '1, 2', '10');
  await isDrawn(page);
  await redraw(page, '9..4', '0..5', '10');
  await expect(page.locator('[data-map]')).toContainText('Write values such as 4..16');
  await expect(page.locator('[data-action=map-draw]')).toBeDisabled();
  await redraw(page, '4..6', '0..2', '0');
  await expect(page.locator('[data-map]')).toContainText('1 to 10,000 runs');
});

test('by keyboard alone the reader reaches a cell and opens the run that breaks it', async ({
  page,
}) => {
  await page.goto(`./#${GENERALS}`);
  await expect(page.locator('[data-digest]').first()).toHaveAttribute(
    'data-digest',
    /^[0-9a-f]{16}$/,
  );
  await page.keyboard.press('5');
  await expect(cell(page, 'n = 6, t = 2')).toHaveAttribute('data-kind', 'share');
  await page.locator('[role=gridcell][tabindex="0"]').focus();
  for (let i = 0; i < 3; i++) await page.keyboard.press('ArrowDown');
  await page.keyboard.press('End');
  await page.keyboard.press('ArrowLeft');
  await expect(cell(page, 'n = 6, t = 2')).toBeFocused();
  await expect(page.locator('[data-cell-says]')).toContainText('in 0 of 100 runs');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/n=6&t=2/);
});

test('the map can fill the whole page until a run opens', async ({ page }) => {
  await openMap(page, GENERALS);
  await redraw(page, '4, 6', '1, 2', '50');
  await isDrawn(page);
  await page.locator('[data-action=map-wide]').click();
  await expect(page.locator('#stage')).toBeHidden();
  await cell(page, 'n = 6, t = 2').click();
  await expect(page.locator('#stage')).toBeVisible();
});

for (const width of [320, 390]) {
  test(`at ${width} px the map has room and nothing scrolls sideways`, async ({ page }) => {
    await page.setViewportSize({ width, height: 844 });
    await openMap(page, GENERALS);
    await expect(cell(page, 'n = 10, t = 3')).toHaveAttribute('data-kind', 'share');
    const wide = await page.evaluate(() => document.documentElement.scrollWidth);
    expect(wide).toBeLessThanOrEqual(width);
    const box = await cell(page, 'n = 10, t = 3').boundingBox();
    expect(box && box.x + box.width).toBeLessThanOrEqual(width);
    expect(box?.width).toBeGreaterThanOrEqual(32);
    expect(box?.height).toBeGreaterThanOrEqual(32);
  });
}
