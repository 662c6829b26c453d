// All views share the playhead, the selection and the hovered thing. Also: a click on a messenger
// shows its message, Details shows a general, and a whole visit works by keyboard alone.

import { expect, test } from './support/test.js';
import { openView } from './support/panel.js';
import { positionOf, stageOf } from './support/stage.js';
import { draw, sceneAt } from '../page/support/stage.js';
import { load } from '../page/support/store.js';

const SEVEN = 'v=2&alg=om&n=7&t=2&rule=flat';

/** @typedef {import('@playwright/test').Page} Page */

/**
 * @param {Page} page
 * @param {string} text
 */
async function open(page, text) {
  await page.goto(`./#${text}`);
  await page.locator('[data-digest]').first().waitFor();
}

/**
 * @param {Page} page
 * @returns {Promise<number>} the tick of the playhead
 */
const playhead = async (page) =>
  Number(await page.getByRole('slider', { name: 'Time' }).getAttribute('aria-valuenow'));

/**
 * Everybody at which a tick is selected.
 * @param {Page} page
 * @param {number} node
 */
async function selectedEverywhere(page, node) {
  await expect(page.locator(`#stage-node-${node}`)).toHaveAttribute('aria-selected', 'true');
  await expect(page.locator('#stage [aria-selected=true]')).toHaveCount(1);
  await openView(page, 'diagram');
  await expect(page.locator(`.graph [data-node="${node}"] path`).first()).toBeVisible();
  await openView(page, 'details');
  await expect(page.locator(`.card > header[data-node="${node}"]`)).toBeVisible();
}

for (const [where, layout, scenario] of [
  ['on the ring', 'ring', `${SEVEN}&at=187ms`],
  ['on its way to an inbox', '', `${SEVEN}&messengers=lockstep&at=28ms`],
]) {
  test(`a click on a message ${where} shows its path`, async ({ page }) => {
    await page.goto(`./?layout=${layout}#${scenario}`);
    await positionOf(page, 0);
    const run = load(scenario);
    const { trace, index } = run;
    const { width = 0, height = 0 } = (await stageOf(page).boundingBox()) ?? {};
    const scene = sceneAt(run, { now: await playhead(page), stage: { layout } });
    const [{ id, x, y }] = draw(scene, { width, height }).messages;
    await stageOf(page).click({ position: { x, y } });
    await expect(page.locator(`.card > header[data-message="${id}"]`)).toBeVisible();
    const hops = [...index.relayPath(id), trace.messages.to[id]];
    const names = hops.map((node) => (node === 0 ? 'the commander' : `General ${node}`));
    await expect(page.locator('.relay-path li')).toHaveText(names);
  });
}

test('Details shows what a general has heard so far', async ({ page }) => {
  await open(page, `${SEVEN}&at=187ms`);
  await page.locator('#tab-details').click();
  const { index } = load(SEVEN);
  const tick = await playhead(page);
  for (const node of [1, 4, 6]) {
    const [retreat, attack] = index.receivedCounts(tick, node);
    await expect(page.locator(`[data-heard="${node}"]`)).toHaveText(`${attack} / ${retreat}`);
    await page.locator('.node-choice').selectOption(`${node}`);
    await expect(page.locator('.reason')).toContainText(
      `So far, ${attack + retreat} messages have`,
    );
    await page.keyboard.press('Escape');
  }
});

test('a selection in one view is the selection in all views @main', async ({ page }) => {
  await open(page, `${SEVEN}&at=187ms`);
  const { x, y } = await positionOf(page, 3);
  await page.locator('.stage-canvas').click({ position: { x, y: y - 8 } });
  await selectedEverywhere(page, 3);
  await page.keyboard.press('Escape');
  await page.locator('.node-choice').selectOption('5');
  await selectedEverywhere(page, 5);
  await openView(page, 'diagram');
  await page.locator('.graph [data-node="2"] text').first().click();
  await selectedEverywhere(page, 2);
});

test('what the pointer is on in one view is highlighted in the others', async ({ page }) => {
  await page.setViewportSize({ width: 1500, height: 900 });
  await open(page, `${SEVEN}&at=187ms`);
  await openView(page, 'diagram');
  await page.locator('.graph [data-node]').first().waitFor();
  const graph = () =>
    page.locator('.graph').evaluate((svg) => new XMLSerializer().serializeToString(svg));
  const stage = () =>
    page.locator('.stage-canvas').evaluate((element) => {
      const canvas = /** @type {HTMLCanvasElement} */ (element);
      const { data } = canvas.getContext('2d')?.getImageData(0, 0, canvas.width, canvas.height) ?? {
        data: [],
      };
      let sum = 0;
      for (let i = 0; i < data.length; i += 4) sum = (sum * 31 + data[i] + data[i + 1]) >>> 0;
      return sum;
    });
  await page.mouse.move(2, 2);
  const [quietGraph, quietStage] = [await graph(), await stage()];
  const box = await page.locator('.stage-canvas').boundingBox();
  const { x, y } = await positionOf(page, 2);
  await page.mouse.move((box?.x ?? 0) + x, (box?.y ?? 0) + y - 8);
  await expect.poll(async () => (await graph()) === quietGraph).toBe(false);
  await page.locator('.graph [data-node="4"]').first().hover();
  await expect.poll(stage).not.toBe(quietStage);
  await page.mouse.move(2, 2);
  await expect.poll(stage).toBe(quietStage);
  await expect.poll(async () => (await graph()) === quietGraph).toBe(true);
});

test('a whole visit by keyboard alone', async ({ page }) => {
  await open(page, SEVEN);
  const press = (/** @type {string[]} */ ...keys) =>
    keys.reduce((before, key) => before.then(() => page.keyboard.press(key)), Promise.resolve());
  await press('Space');
  await expect.poll(() => playhead(page)).toBeGreaterThan(0);
  await press('Space');
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  const paused = await playhead(page);
  await press('ArrowRight');
  await expect.poll(() => playhead(page)).toBeGreaterThan(paused);
  await press('ArrowLeft', 'ArrowLeft');
  await expect.poll(() => playhead(page)).toBeLessThan(paused);
  await press('End', '2', '3', '4', '5', '6', '1');
  await expect(page.locator('#tab-story')).toHaveAttribute('aria-selected', 'true');
  await page.locator('.stage-canvas').focus();
  await press('ArrowRight', 'ArrowRight', 'ArrowRight');
  await expect(page.locator('#stage-node-2')).toHaveAttribute('aria-selected', 'true');
  await press('Escape');
  await expect(page.locator('#stage [aria-selected=true]')).toHaveCount(0);
  for (const key of ['e', 's', '?']) {
    await press(key);
    await expect(page.getByRole('dialog')).toBeVisible();
    const inside = await page.evaluate(() => document.activeElement?.closest('dialog') !== null);
    expect(inside, `${key} leads into its dialog`).toBe(true);
    await press('Escape');
    await expect(page.getByRole('dialog')).toBeHidden();
  }
  await page.locator('#control-n').focus();
  await press('ArrowDown', 'Tab', 'ArrowDown');
  await expect(page.locator('.run-title')).toHaveText('6 generals, 1 traitor');
  await page.locator('[data-action=examples]').focus();
  await press('Enter', 'Tab', 'Tab', 'Enter');
  await expect(page.locator('.run-title')).toHaveText('Seven generals, two traitors');
});
