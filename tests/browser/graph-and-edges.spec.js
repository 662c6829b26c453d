// What a reader does with the execution graph and with a majority among neighbours, with the
// mouse and with the keyboard.

import { pack } from '../../www/platform/packed-text.js';
import { expect, test } from './support/test.js';
import { pointBetween } from '../../www/draw/points.js';
import { draw, sceneAt } from '../page/support/stage.js';
import { load } from '../page/support/store.js';

/** @typedef {import('@playwright/test').Page} Page */

const GROUPS = 'v=2&alg=neighbours&n=6&edges=0-1,0-2,1-2,2-3,3-4,3-5,4-5&inputs=a,a,a,b,b,b';

/** @param {Page} page */
const stageOf = (page) => page.locator('.stage-canvas');

/**
 * Opens a run, and computes the picture on its stage.
 * @param {Page} page
 * @param {string} text
 */
async function open(page, text, tick = 0) {
  const run = load(text);
  await page.goto(`./#${text}&at=${tick}us`);
  await expect(page.locator('[data-digest]')).toHaveAttribute('data-digest', run.report.digest);
  const [width, height] = await stageOf(page).evaluate((el) => [el.clientWidth, el.clientHeight]);
  return draw(sceneAt(run, { now: tick }), { width, height });
}

test('clicks on the stage remove an edge, and undo brings it back', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const { nodes } = (await open(page, GROUPS)).layout;
  await stageOf(page).click({ position: nodes[2] });
  await page.getByRole('button', { name: 'Edges…' }).click();
  await stageOf(page).click({ position: nodes[3] });
  await page.getByRole('button', { name: 'Add or remove' }).click();
  await expect(page).toHaveURL(/edges=0-1,0-2,1-2,3-4,/);
  await expect(page.locator('.narration-text')).toHaveText(
    'Edges changed between node 2 and node 3.',
  );
  await page.locator('[data-action=undo]').click();
  await expect(page).toHaveURL(/1-2,2-3,3-4/);
});

for (const press of /** @type {const} */ (['click', 'tap'])) {
  test.describe(press, () => {
    test.use({ hasTouch: press === 'tap' });

    test('on the selected node changes its starting value', async ({ page }) => {
      const { nodes } = (await open(page, GROUPS)).layout;
      for (const id of [1, 0, 0]) await stageOf(page)[press]({ position: nodes[id] });
      await expect(page).toHaveURL(/inputs=b,a,a,b,b,b/);
      await stageOf(page)[press]({ position: nodes[0] });
      await expect(page).toHaveURL(/inputs=a,a,a,b,b,b/);
    });

    test('on an edge offers to remove it', async ({ page }) => {
      const { nodes } = (await open(page, GROUPS)).layout;
      const position = pointBetween(nodes[2], nodes[3], 0.5);
      const offer = page.getByRole('button', { name: 'Remove the edge 2–3' });
      await stageOf(page)[press]({ position });
      await expect(offer).toBeVisible();
      await page.keyboard.press('Escape');
      await expect(offer).toBeHidden();
      await stageOf(page)[press]({ position });
      await offer[press]();
      await expect(page).toHaveURL(/edges=0-1,0-2,1-2,3-4,/);
      await expect(offer).toBeHidden();
    });
  });
}

test('keys change a value and add an edge, and the link opens the same run', async ({ page }) => {
  await open(page, GROUPS);
  await stageOf(page).press('ArrowRight');
  await page.locator('[data-choice=b]').press('Enter');
  await expect(page).toHaveURL(/inputs=b,a,a,b,b,b/);
  await expect(page.locator('[data-choice=b]')).toHaveAttribute('aria-pressed', 'true');
  await page.locator('[data-action=edges]').press('Enter');
  await expect(stageOf(page)).toBeFocused();
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('Enter');
  await page.locator('[data-action=picked]').press('Enter');
  await expect(page).toHaveURL(/0-5/);
  const { digest } = load(GROUPS.replace('=a,', '=b,').replace('0-2', '0-2,0-5')).report;
  await expect(page.locator('[data-digest]')).toHaveAttribute('data-digest', digest);
  await page.reload();
  await expect(page.locator('[data-digest]')).toHaveAttribute('data-digest', digest);
});

test('the execution graph tells the paths of a square, and can be enlarged', async ({ page }) => {
  await open(page, 'v=2&alg=om&n=7&t=2', 1e7);
  await page.locator('#tab-diagram').click();
  const graph = page.locator('.graph');
  const list = page.locator('.graph-messages');
  await graph.press('ArrowLeft');
  await expect(list).toContainText('Round 3: General 5 to General 6');
  await expect(list.getByRole('listitem')).toHaveCount(4);
  await expect(list).toContainText('C › 1 › 5 › 6: retreat, a lie');
  await page.getByRole('button', { name: 'Enlarge' }).click();
  await expect(stageOf(page)).toBeHidden();
  await expect.poll(async () => (await graph.boundingBox())?.width).toBeGreaterThan(1200);
  await graph.locator('[data-round="2"]').getByText('R', { exact: true }).first().click();
  await expect(list).toContainText('C › 5 › 1: retreat');
  await page.locator('#tab-story').click();
  await expect(stageOf(page)).toBeVisible();
});

test('after the guess, each of many runs is a square that opens it', async ({ page }) => {
  const lesson = [
    '# Risk',
    '## Six confirmations',
    '::run{scenario="v=2&alg=lottery&n=4&t=1&strategy=private&power=0.3"}',
    ':::question{ask="percent of 100 runs where shipped_lost=1" tolerance="7"}',
    '- `0` None\n- `16` A sixth',
    '---\nIt needs luck.\n:::',
  ];
  await page.goto(`./#lesson-text=${pack(lesson.join('\n\n'))}.1`);
  await expect(page.locator('[data-answer="0"]')).toBeVisible();
  const squares = page.getByRole('radio');
  await expect(squares).toHaveCount(0);
  await page.locator('[data-answer="0"]').click();
  await expect(squares).toHaveCount(100);
  const losses = await page.getByRole('radio', { name: 'the merchant loses money' }).count();
  await expect(page.locator('[data-figure=runs]')).toContainText(`${losses} of 100`);
  await expect(page.locator('[data-figure=formula]')).toContainText('15.6');
  const digest = page.locator('[data-digest]');
  for (const choose of [() => squares.nth(41).click(), () => page.keyboard.press('ArrowRight')]) {
    const before = await digest.getAttribute('data-digest');
    await choose();
    await expect(digest).not.toHaveAttribute('data-digest', before ?? '');
    await expect(digest).toHaveCount(1);
  }
  await expect(squares.nth(42)).toBeChecked();
});
