// A student can see which steps of a lesson count, why a step does not, and how to earn it.

import { lessonNames, lessonOf } from '../../page/support/lessons.js';
import { present } from '../support/present.js';
import { expect, test } from '../support/test.js';

/** @import { Page } from '@playwright/test' */

/** @param {Page} page */
const filledLinks = (page) => page.locator('.lesson-mark[data-credit=earned]');

/** The first step with each kind of task. */
const stepsByKind = new Map();
for (const name of lessonNames('en'))
  for (const [index, { task }] of lessonOf(name).steps.entries())
    if (task && !stepsByKind.has(task.kind)) stepsByKind.set(task.kind, `${name}.${index + 1}`);

for (const step of stepsByKind.values())
  test(`${step} says that a revealed answer does not count, and can be started again`, async ({
    page,
  }) => {
    await page.goto(`./#lesson=${step}`);
    await page.locator('[data-digest]').first().waitFor({ state: 'attached' });
    const note = page.locator('.lesson-credit');
    await present(page);
    await page.keyboard.press('PageDown');
    await expect(note).toContainText('does not count yet');
    await expect(filledLinks(page)).toHaveCount(0);
    // A click could miss, because the note moves down when the revealed run begins to play.
    await note.getByRole('button', { name: 'Try it yourself' }).press('Enter');
    await expect(note).toBeHidden();
    await expect(page.locator('#lesson-heading')).toBeFocused();
    await expect(page.locator('body')).toHaveAttribute('data-lesson', /asking|trying/);
  });

test('a solution that is shown without an attempt is not called a success', async ({ page }) => {
  await page.goto('./?lang=de#lesson=neighbours.2');
  await page.locator('[data-digest]').first().waitFor({ state: 'attached' });
  await page.locator('[data-action=solution]').click();
  await expect(page.locator('.outcome-head')).toHaveText('Lösung');
  await expect(page.locator('.lesson-credit')).toContainText('zählt noch nicht');
});

test('the numbered links open their steps, and only those that count are filled', async ({
  page,
}) => {
  await page.goto('./#lesson=gossip');
  const link = (/** @type {string} */ name) => page.getByRole('button', { name, exact: true });
  await link('Step 4 of 4: still to do').click();
  await expect(page).toHaveURL(/gossip\.4$/);
  await expect(filledLinks(page)).toHaveCount(0);
  await page.locator('.answer').first().click();
  await expect(link('Step 4 of 4: done')).toHaveAttribute('aria-current', 'step');
  await link('Step 3 of 4').click();
  await expect(page).toHaveURL(/gossip\.3$/);
  await page.reload();
  await expect(filledLinks(page)).toHaveText(['4']);
});

for (const [step, attempt] of [
  ['attacks.10', '.stepper [data-step$=more]'],
  ['attacks.1', '.winners button'],
])
  test(`after an attempt at ${step}, its solution can be shown, and counts`, async ({ page }) => {
    await page.goto(`./#lesson=${step}`);
    await page.locator('[data-digest]').first().waitFor({ state: 'attached' });
    await page.locator(attempt).first().click();
    await page.locator('[data-action=solution]').click();
    await expect(filledLinks(page)).toHaveText([step.split('.')[1]]);
  });
