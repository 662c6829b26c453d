// Escape cancels each kind of drag. The pointer moves on after the key, which must change nothing.

import { expect, test } from './support/test.js';
import { run } from '../page/support/core.js';

/** @import { Locator, Page } from '@playwright/test' */
/** @import { Point } from '../../www/draw/pen.js' */

/** @type {(page: Page, scenario: string) => Promise<void>} */
const expectRun = (page, scenario) =>
  expect(page.locator('[data-digest]').first()).toHaveAttribute(
    'data-digest',
    run(scenario).report.digest,
  );

/**
 * Drags over three points of an element, and presses Escape at the second.
 * @param {Locator} element
 * @param {Point[]} [points] in px; by default, they lie along the element
 */
async function dragAndCancel(element, points) {
  const { mouse, keyboard } = element.page();
  const { x = 0, y = 0, width = 0, height = 0 } = (await element.boundingBox()) ?? {};
  const way = points ?? [0.3, 0.6, 0.9].map((share) => ({ x: share * width, y: height / 2 }));
  const moveTo = (/** @type {Point} */ at) => mouse.move(x + at.x, y + at.y, { steps: 2 });
  await moveTo(way[0]);
  await mouse.down();
  await moveTo(way[1]);
  await keyboard.press('Escape');
  await moveTo(way[2]);
  await mouse.up();
}

/**
 * Edits are applied in order, so the run after one more edit shows that the drag has left none.
 * @param {Page} page
 * @param {string} scenario
 */
async function expectUnchanged(page, scenario) {
  await page.getByRole('button', { name: 'Another run' }).click();
  await expect(page).toHaveURL(/seed=/);
  await expectRun(page, `${scenario}&${page.url().match(/seed=\d+/)}`);
}

for (const [name, n] of Object.entries({ 'an edge': 9, 'a stroke of the brush': 100 })) {
  test(`Escape cancels ${name}`, async ({ page }) => {
    const scenario = `v=2&alg=neighbours&n=${n}`;
    await page.goto(`./#${scenario}&at=0ms`);
    await expectRun(page, scenario);
    const nodes = await page.locator('#stage').evaluate((el) => Reflect.get(el, 'nodes'));
    await dragAndCancel(page.locator('.stage-canvas'), [nodes[0], nodes[4], nodes[8]]);
    await expect(page.locator('.action-row')).toHaveCount(0);
    await expectUnchanged(page, scenario);
  });
}

test('Escape returns the timeline and a slider to where they were @firefox', async ({ page }) => {
  const scenario = 'v=2&alg=gossip&n=7';
  await page.goto(`./#${scenario}&at=1ms`);
  await expectRun(page, scenario);
  await dragAndCancel(page.locator('.track'));
  await expect(page.locator('.track')).toHaveAttribute('aria-valuenow', '1000');
  await dragAndCancel(page.locator('#controls [type=range]'));
  await expectUnchanged(page, scenario);
});
