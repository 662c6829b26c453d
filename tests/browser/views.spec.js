// The views of a run: the reader searches an event, watches a tree grow, and changes the time scale.

import { expect, test } from './support/test.js';
import { openView } from './support/panel.js';

const SEVEN = 'v=2&alg=om&n=7&t=2&rule=flat';
/** The flat rule has squares in place of a tree. */
const RECURSIVE = 'v=2&alg=om&n=7&t=2';

/** @typedef {import('@playwright/test').Page} Page */

/**
 * @param {Page} page
 * @param {string} [text]
 */
async function open(page, text = SEVEN) {
  await page.goto(`./#${text}`);
  await page.locator('[data-digest]').first().waitFor();
}

/**
 * @param {Page} page
 * @returns {Promise<number>} the tick of the playhead
 */
const playhead = async (page) =>
  Number(await page.getByRole('slider', { name: 'Time' }).getAttribute('aria-valuenow'));

test('the search in Events finds an event, and the playhead moves there', async ({ page }) => {
  await open(page);
  await openView(page, 'events');
  const field = page.getByRole('searchbox', { name: 'Find an event' });
  await field.fill('general 2 decided');
  await field.press('Enter');
  const found = page.locator('.event-found');
  await expect(found).toContainText('General 2 decided to retreat.');
  await expect(found).toBeInViewport();
  await expect.poll(() => playhead(page)).toBeGreaterThan(0);
  await expect(found).toContainText(`${Math.round((await playhead(page)) / 1000)} ms`);
  await field.fill('General 2 deserts');
  await field.press('Enter');
  await expect(page.locator('.log-find [role=status]')).toHaveText('Nothing found.');
});

test('Details begins with a general, whose tree grows with time and selects messages', async ({
  page,
}) => {
  await open(page, RECURSIVE);
  await page.locator('#tab-details').click();
  await expect(page.locator('.node-choice')).toHaveValue('1');
  const reports = page.locator('svg.tree [data-message]');
  await expect(page.locator('svg.tree')).toBeVisible();
  await expect(reports).toHaveCount(0);
  await page.locator('.node-choice').selectOption('2');
  await page.locator('.track[aria-disabled=false]').press('End');
  await expect(page.locator('.reason')).toContainText('4 for attack and 2 for retreat');
  await expect(reports).not.toHaveCount(0);
  // The element under the pointer outlasts its highlight, or a quick click would be lost.
  const report = reports.filter({ hasText: 'C' }).last();
  const label = await report.getByText('C').elementHandle();
  await label?.hover();
  await expect(report.locator('[stroke-dasharray]')).toBeAttached();
  await label?.click();
  await expect(page.getByRole('heading', { level: 2 })).toHaveText(/The commander to General 2/);
});

test('the space-time view has time scales and zoom, and a click moves the playhead', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 900 });
  await open(page);
  await openView(page, 'spacetime');
  const canvas = page.locator('.spacetime canvas');
  const seen = async () =>
    Number(await canvas.getAttribute('data-until')) -
    Number(await canvas.getAttribute('data-from'));
  const near = await seen();
  await page.getByRole('button', { name: 'The whole run' }).click();
  await expect.poll(seen).toBeGreaterThan(near);
  const ticks = await page.getByRole('slider', { name: 'Time' }).getAttribute('aria-valuemax');
  await expect.poll(seen).toBe(Number(ticks));
  // The rounds of OM(m) overlap, so they are no time scale.
  await expect(page.getByRole('button', { name: 'rounds' })).toHaveCount(0);
  for (const way of ['milliseconds', 'events']) {
    await page.getByRole('button', { name: way, exact: true }).click();
    await expect(page.getByRole('button', { name: way, pressed: true })).toBeVisible();
  }
  const { width = 0, height = 0 } = (await canvas.boundingBox()) ?? {};
  await canvas.click({ position: { x: width - 4, y: height * 0.5 } });
  await expect.poll(() => playhead(page)).toBeGreaterThan(0);
  await canvas.press('ArrowDown');
  await openView(page, 'details');
  await expect(page.locator('.card > header[data-message]')).toBeVisible();
});

test('five tabs fit into one row of a phone, also in German', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  for (const language of ['en', 'de']) {
    await page.goto(`./?lang=${language}#${SEVEN}`);
    await expect(page.getByRole('tab')).toHaveCount(5);
    const boxes = await page.getByRole('tab').evaluateAll((tabs) =>
      tabs.map((tab) => {
        const { top, right } = tab.getBoundingClientRect();
        return { top, fits: right <= 321 && tab.scrollWidth <= tab.clientWidth };
      }),
    );
    expect(boxes).toEqual(Array(5).fill({ top: boxes[0].top, fits: true }));
  }
});

test('a link opens a view in its tab, and keys lead away from it and back', async ({ page }) => {
  await page.goto(`./?view=spacetime#${SEVEN}`);
  await expect(page.locator('.spacetime canvas')).toBeVisible();
  await page.getByRole('tab', { name: 'Diagram', selected: true }).press('ArrowLeft');
  await expect(page.getByRole('tab', { name: 'Details', selected: true })).toBeFocused();
  await page.keyboard.press('3');
  await expect(page.getByRole('button', { name: 'Execution graph', pressed: true })).toBeVisible();
  await page.goto(`./embed.html?controls=basic&view=details#${RECURSIVE}`);
  await expect(page.locator('svg.tree')).toBeVisible();
});

test('Share shows the digest of the run, and a QR code', async ({ page }) => {
  await open(page);
  const digest = await page.locator('[data-digest]').getAttribute('data-digest');
  await page.keyboard.press('s');
  await expect(page.locator('.share-digest')).toHaveText(`${digest}`);
  await expect(page.locator('.share-digest')).toBeHidden();
  await page.getByText('Digest of the run').click();
  await expect(page.locator('.share-digest')).toBeVisible();
  await page.locator('[data-action=qr]').click();
  await expect(page.locator('img.qr')).not.toHaveJSProperty('naturalWidth', 0);
});

test('in a wide frame, time runs from left to right, and the diagram scrolls that way', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1000, height: 500 });
  await page.goto(`./embed.html?view=spacetime#${SEVEN}`);
  const canvas = page.locator('.spacetime canvas');
  await expect(canvas).toHaveAttribute('data-from', /./);
  await page.locator('.track[aria-disabled=false]').press('Home');
  await expect(canvas).toHaveAttribute('data-from', '0');
  const before = await canvas.boundingBox();
  await page.locator('.canvas-scroll').evaluate((box) => box.scrollBy(600, 0));
  await expect(canvas).not.toHaveAttribute('data-from', '0');
  expect(await canvas.boundingBox()).toEqual(before);
});

test('the reader of a program puts space-time on the stage, and so does a link', async ({
  page,
}) => {
  await page.goto('./#v=2&alg=pbft&n=4');
  await page.locator('[data-choice="spacetime"]').click();
  await expect(page.locator('[data-choice="nodes"]')).toHaveAttribute('aria-pressed', 'false');
  await page.goto('./?layout=spacetime#v=2&alg=pbft&n=4');
  await expect(page.locator('[data-choice="spacetime"]')).toHaveAttribute('aria-pressed', 'true');
});
