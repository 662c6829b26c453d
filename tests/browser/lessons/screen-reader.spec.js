// A student who has only the keyboard and the accessibility tree answers the first question on
// neighbours, and solves its puzzles.

import { expect, test } from '../support/test.js';

/** @import { Page } from '@playwright/test' */

/**
 * Selects the next node with the arrow key, and returns what a screen reader says about it.
 * @param {Page} page
 * @param {number} node the id that comes next
 */
async function hearNext(page, node) {
  await page.getByRole('listbox').press('ArrowRight');
  // Browsers expose the content of a canvas, which `getByRole` takes for hidden.
  const option = page.locator('[role=listbox] [aria-selected=true]');
  await expect(option).toContainText(`Node ${node},`);
  return String(await option.textContent());
}

/**
 * @param {Page} page
 * @param {number} step
 */
async function open(page, step) {
  await page.goto(`./#lesson=neighbours.${step}`);
  await page.locator('[data-digest]').waitFor({ state: 'attached' });
}

test('the nodes tell all that the first question needs, and not its answer', async ({ page }) => {
  await open(page, 1);
  const changing = [];
  for (let node = 0; node < 10; node++) {
    const text = await hearNext(page, node);
    expect(text).not.toMatch(/changes from|keeps/);
    const count = (/** @type {string} */ value) =>
      RegExp(`[:;] ([^:;]*) says? ${value}`).exec(text)?.[1].match(/\d+/g)?.length ?? 0;
    expect(count('A') + count('B'), text).toBe(
      /Neighbours: ([^.]*)/.exec(text)?.[1].match(/\d+/g)?.length,
    );
    const [own, other] = /holds a/i.test(text) ? 'AB' : 'BA';
    if (count(other) > count(own)) changing.push(node);
  }
  await page.getByRole('button', { name: changing.join(' and ') }).press('Enter');
  await page.keyboard.press('End');
  await expect(page.getByRole('status').filter({ hasText: 'Correct' })).toBeVisible();
});

for (const [how, finish] of Object.entries({
  'its button': (/** @type {Page} */ page) =>
    page.getByRole('button', { name: 'Try it' }).press('Enter'),
  'the key End': (/** @type {Page} */ page) => page.keyboard.press('End'),
}))
  test(`a puzzle that is finished with ${how} moves the focus to its outcome`, async ({ page }) => {
    await open(page, 5);
    for (let node = 0; node <= 4; node++) await hearNext(page, node);
    await page.getByRole('group', { name: 'Actions' }).getByRole('button').first().press('Enter');
    await expect(page.getByText('0 moves left')).toBeVisible();
    await finish(page);
    await page.keyboard.press('End');
    await expect(page.locator('.outcome')).toContainText('Goal reached');
    await expect(page.locator('.outcome')).toBeFocused();
  });
