// A network of peers that crash: the reader opens it, plays, seeks, follows an item, and selects an
// offline peer. There are no errors, and on a phone nothing is wider than the screen.

import { expect, test } from '../support/test.js';
import { layOut } from '../../../www/views/stage/frame.js';
import { sceneAt } from '../../page/support/stage.js';
import { realIndex } from '../../page/support/network-run.js';

const NAMES = Array.from({ length: 26 }, (_, id) => id + 1).join(',');
const CRASHES =
  'v=2&alg=gossip&n=25&client=conflicting&network=p2psimpy' + `&churn=0.2&names=${NAMES}`;

/** @typedef {import('@playwright/test').Page} Page */

/**
 * @param {Page} page
 * @returns {Promise<number>} the tick of the playhead
 */
const playhead = async (page) =>
  Number(await page.getByRole('slider', { name: 'Time' }).getAttribute('aria-valuenow'));

/**
 * @param {Page} page
 * @returns {string[]} what goes wrong from now on
 */
function troubles(page) {
  /** @type {string[]} */
  const found = [];
  page.on('pageerror', (error) => found.push(error.message));
  page.on('console', (message) => {
    if (message.type() === 'error') found.push(message.text());
  });
  return found;
}

test('a network plays, and an item and a node can be chosen', async ({ page }) => {
  const wrong = troubles(page);
  const { report, net } = realIndex(CRASHES);
  const third = net.spread(net.list[2].id);
  const tick = (third?.tick ?? 0) + 400_000;
  await page.goto(`./#${CRASHES}&at=${tick}us`);
  await expect(page.locator('[data-digest]').first()).toHaveAttribute('data-digest', report.digest);
  expect(await playhead(page)).toBe(tick);

  await page.locator('[name=follow]').selectOption({ label: '3' });

  const canvas = page.locator('canvas.stage-canvas');
  const { width = 0, height = 0 } = (await canvas.boundingBox()) ?? {};
  const plan = layOut(sceneAt(realIndex(CRASHES)), { width, height }).layout;
  const holder = third?.order[0].node ?? 0;
  await canvas.click({ position: plan.nodes[holder] });
  await expect(page.locator('.node-choice')).toHaveValue(String(holder));
  await expect(page.locator('.reason')).toContainText(/version [AB] of payment 3/);
  await page.keyboard.press('Escape');

  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect.poll(() => playhead(page)).toBeGreaterThan(tick);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  expect(wrong).toEqual([]);
});

test('an offline node is marked, and the end has its sentence', async ({ page }) => {
  const wrong = troubles(page);
  const { trace } = realIndex(CRASHES);
  const event = trace.events.kind.indexOf(trace.header.kinds.indexOf('offline'));
  const node = trace.events.node[event];
  await page.goto(`./#${CRASHES}&at=${trace.events.time[event]}us`);
  await expect(page.locator('[data-digest]').first()).toBeVisible();
  const canvas = page.locator('canvas.stage-canvas');
  const { width = 0, height = 0 } = (await canvas.boundingBox()) ?? {};
  const plan = layOut(sceneAt(realIndex(CRASHES)), { width, height }).layout;
  await canvas.click({ position: plan.nodes[node] });
  await expect(page.locator('.card .role')).toContainText('offline');

  await page.locator('.track[aria-disabled=false]').press('End');
  await expect.poll(() => playhead(page)).toBe(trace.header.ticks);
  await expect(page.locator('.narration-text')).toContainText('different versions of payment 1.');
  await expect(page.locator('[data-verdict-name=convergence]')).toHaveAttribute(
    'data-verdict',
    'violated',
  );
  expect(wrong).toEqual([]);
});

test('on a phone nothing of a network is wider than the screen', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto(`./#${CRASHES}&at=2s`);
  await expect(page.locator('[data-digest]').first()).toBeVisible();
  const beside = await page.evaluate(
    () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
  );
  expect(beside).toBe(0);
});
