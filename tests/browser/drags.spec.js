// A drag is one change, or none if Escape or another scenario ends it. The pointer moves on after
// that, which must change nothing.

import { drag, dragOver, PHONE, pointsAlong, positionOf, stageOf } from './support/stage.js';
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
  await expect(page.locator('.control-row')).toHaveAttribute('aria-busy', 'false');
  await expect(page.locator('#undo button')).toHaveCount(0);
  await expectUnchanged(page, scenario);
});

const ATTACK = 'v=2&alg=lottery&n=3&t=1&strategy=private&blocks=4';

for (const verb of /** @type {const} */ (['click', 'tap']))
  test.describe(() => {
    test.use(verb === 'tap' ? PHONE : {});

    test(`each drag of a slider is one step for Undo, by ${verb === 'tap' ? 'touch' : 'mouse @firefox'}`, async ({
      page,
    }) => {
      await page.goto(`./#${ATTACK}&power=0.3`);
      await expectRun(page, `${ATTACK}&power=0.3`);
      const slider = page.locator('#control-power');
      // The first drag passes its starting value again.
      await dragOver(page, verb, await pointsAlong(slider, [0.43, 0.2, 0.43, 0.7, 0.99]));
      await expectRun(page, `${ATTACK}&power=0.6`);
      await dragOver(page, verb, await pointsAlong(slider, [0.95, 0.7, 0.4, 0.01]));
      await expectRun(page, `${ATTACK}&power=0.05`);
      for (const power of [0.6, 0.3]) {
        await page.keyboard.press('Control+z');
        await expectRun(page, `${ATTACK}&power=${power}`);
      }
    });
  });

for (const [name, scenario] of Object.entries({
  'an edge': 'v=2&alg=neighbours&n=9',
  'a stroke of the brush': 'v=2&alg=neighbours&n=100',
  'a slider': `${ATTACK}&power=0.3`,
}))
  test(`opening another scenario ends the drag of ${name}`, async ({ page }) => {
    await page.goto(`./#${scenario}&at=0ms`);
    await expectRun(page, scenario);
    const { x = 0, y = 0 } = (await stageOf(page).boundingBox()) ?? {};
    const nodeAt = (/** @type {number} */ id) =>
      positionOf(page, id).then((at) => ({ x: x + at.x, y: y + at.y }));
    const points = await (name === 'a slider'
      ? pointsAlong(page.locator('#control-power'), [0.43, 0.7, 0.99])
      : Promise.all([0, 4, 8].map(nodeAt)));
    const other = `${scenario}&jitter=0`;
    await dragOver(page, 'click', points, async () => {
      await page.evaluate((hash) => (location.hash = hash), other);
      await expectRun(page, other);
    });
    await expectUnchanged(page, other);
  });

test.describe('on a phone', () => {
  test.use({ ...PHONE, viewport: { width: 390, height: 664 } });

  test('an edge that is dragged in a lesson can be undone', async ({ page }) => {
    await page.goto('./#lesson=neighbours.4');
    const digest = () => page.locator('[data-digest]').getAttribute('data-digest');
    const before = await digest();
    await positionOf(page, 0);
    await drag(page, 'tap', [0, 4]);
    await expect.poll(digest).not.toBe(before);
    await page.locator('[data-action=undo]').tap();
    await expect.poll(digest).toBe(before);
    await expect(page.locator('#lesson-heading')).toBeVisible();
  });

  for (const taps of [0, 2])
    test(`a swipe over the field scrolls, after ${taps} taps on a brush`, async ({ page }) => {
      await page.goto('./#v=2&alg=neighbours&n=400');
      const { x, y } = await positionOf(page, 310);
      for (let tap = 0; tap < taps; tap++) await page.locator('.brush [data-choice=b]').tap();
      await expect(page.locator('.brush [aria-pressed=true]')).toHaveCount(0);
      const top = async () => (await stageOf(page).boundingBox())?.y ?? 0;
      const before = await top();
      await dragOver(
        page,
        'tap',
        [0, 30, 60, 90].map((up) => ({ x, y: before + y - up })),
      );
      await expect.poll(top).toBeLessThan(before);
    });
});
