// A network of peers that crash: the reader opens it, plays, seeks, follows an item, and selects an
// offline peer. There are no errors, and on a phone nothing is wider than the screen.

import { expect, test } from './support/test.js';
import { indexTrace } from '../../www/trace/trace-index.js';
import { decode } from '../../www/trace/decode.js';
import { run } from '../page/support/core.js';
import { layOut } from '../../www/views/stage/dots/layout.js';
import { sceneAt } from '../page/support/stage.js';

const NAMES = Array.from({ length: 26 }, (_, id) => id + 1).join(',');
const CRASHES =
  'v=2&alg=gossip&n=25&client=conflicting&network=p2psimpy' + `&churn=0.2&names=${NAMES}`;

/** @typedef {import('@playwright/test').Page} Page */

/** @param {Page} page @returns {Promise<number>} the tick of the playhead */
const playhead = async (page) =>
  Number(await page.getByRole('slider', { name: 'Time' }).getAttribute('aria-valuenow'));

/** @param {Page} page @returns {string[]} what goes wrong from now on */
function troubles(page) {
  /** @type {string[]} */
  const found = [];
  page.on('pageerror', (error) => found.push(error.message));
  page.on('console', (message) => {
    if (message.type() === 'error') found.push(message.text());
  });
  return found;
}

/** The run as the page has it. */
function computed() {
  const { report, buffer } = run(CRASHES);
  const trace = decode(buffer);
  const { network } = indexTrace(trace);
  if (!network) throw new Error('no network');
  return { report, trace, net: network };
}

// Seed row 39.
test('a network plays, and an item and a node can be chosen', async ({ page }) => {
  const wrong = troubles(page);
  const { report, trace, net } = computed();
  const third = net.wave(net.list[2].id);
  const t = (third?.tick ?? 0) + 400_000;
  await page.goto(`./#${CRASHES}&at=${t}us`);
  await expect(page.locator('[data-digest]').first()).toHaveAttribute('data-digest', report.digest);
  expect(await playhead(page)).toBe(t);

  await page.locator('[data-follow]').selectOption({ label: '26_3' });
  const got = third?.order.filter((kept) => kept.t <= t).length ?? 0;
  await expect(page.locator('.narration-text')).toContainText(
    `26_3 has reached ${got} of 25 nodes`,
  );
  await expect(page.locator('dt:text("Received by") + dd')).toHaveText(`${got} of 25 nodes`);

  const canvas = page.locator('canvas.stage-canvas');
  const { width = 0, height = 0 } = (await canvas.boundingBox()) ?? {};
  const plan = layOut(
    sceneAt({ trace, index: indexTrace(trace) }, { followedItem: net.list[2].id }),
    { width, height },
  );
  const holder = third?.order[0].node ?? 0;
  await canvas.click({ position: plan.nodes[holder] });
  await expect(
    page.getByRole('heading', { name: `Node ${holder + 1}`, exact: true }),
  ).toBeVisible();
  await expect(page.locator('dt:text("Version of") + dd')).toHaveText(/[AB]/);
  await page.keyboard.press('Escape');

  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect.poll(() => playhead(page)).toBeGreaterThan(t);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  expect(wrong).toEqual([]);
});

// Seed row 30.
test('an offline node is marked, and the end has its sentence', async ({ page }) => {
  const wrong = troubles(page);
  const { trace, net } = computed();
  const node = net.loyal.find((id) => net.offlinePeriods(id).length > 0) ?? 0;
  const { from, to } = net.offlinePeriods(node)[0];
  await page.goto(`./#${CRASHES}&at=${Math.round((from + to) / 2)}us`);
  await expect(page.locator('[data-digest]').first()).toBeVisible();
  const canvas = page.locator('canvas.stage-canvas');
  const { width = 0, height = 0 } = (await canvas.boundingBox()) ?? {};
  const plan = layOut(sceneAt({ trace, index: indexTrace(trace) }), {
    width,
    height,
  });
  await canvas.click({ position: plan.nodes[node] });
  await expect(page.locator('[data-online]')).toHaveAttribute('data-online', 'no');
  await expect(page.locator('.timeline .down-chosen')).toHaveCount(net.offlinePeriods(node).length);

  await page.getByRole('button', { name: 'To the end', exact: true }).click();
  await expect.poll(() => playhead(page)).toBe(trace.header.ticks);
  await expect(page.locator('.narration-text')).toContainText('The honest nodes received');
  await expect(page.locator('[data-verdict-name=convergence]')).toHaveAttribute(
    'data-verdict',
    'violated',
  );
  expect(wrong).toEqual([]);
});

test('on a phone nothing of a network is wider than the screen', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(`./#${CRASHES}&at=2s`);
  await expect(page.locator('[data-digest]').first()).toBeVisible();
  const beside = await page.evaluate(
    () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
  );
  expect(beside).toBe(0);
});
