// The way from the first screen to the table of answers, into the run of each row, and back.

import { run } from '../../page/support/core.js';
import { addressHas, openAlgorithm, openExample } from '../support/header.js';
import { expect, test } from '../support/test.js';

/** @import { Page } from '@playwright/test' */

/** @param {Page} page */
const goToEnd = (page) => page.locator('.track[aria-disabled=false]').press('End');

/** @param {Page} page */
const tableOf = (page) => page.getByRole('table', { name: /Which version of payment/ });

test('Payment leads to three answers, whose runs lead back to the table', async ({ page }) => {
  await page.goto('./');
  await openAlgorithm(page, 'gossip');
  await addressHas(page, 'seed=1716');
  await goToEnd(page);
  const table = tableOf(page);
  await expect(table.locator('tbody')).toHaveText([
    /All vote\s+A\s*after 1 round/,
    /Neighbours\s+none\s*stuck after 3 rounds/,
    /Lottery\s+B\s*after 3 blocks/,
  ]);
  await expect(table).toBeInViewport({ ratio: 0.99 });
  await expect(page.locator('[data-action=answers]')).toBeHidden();

  await table.getByRole('button', { name: 'All vote' }).press('Enter');
  await addressHas(page, 'alg=majority');
  await expect(page.locator('#narration')).toBeFocused();
  await page.goBack();
  await expect(table).toBeInViewport({ ratio: 0.99 });

  await table.getByText('after 3 blocks').click();
  await addressHas(page, 'alg=lottery');
  await page.reload();
  await openAlgorithm(page, 'gossip');
  await expect(table).toBeInViewport({ ratio: 0.99 });
});

test('on a phone, a button below the stage leads to the table, and a row back to the stage', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./?view=diagram');
  await page.locator('[data-action=algorithms]').click();
  await page.locator('#algorithms button').first().click();
  await addressHas(page, 'seed=1716');
  await goToEnd(page);
  const button = page.getByRole('button', { name: 'Which version wins?' });
  await expect(button).toBeInViewport({ ratio: 1 });
  await button.click();
  await expect(tableOf(page)).toBeInViewport({ ratio: 0.99 });
  await tableOf(page).getByRole('button', { name: 'Neighbours' }).click();
  await addressHas(page, 'alg=neighbours');
  await expect(page.locator('.stage-canvas')).toBeInViewport({ ratio: 0.99 });
});

test('the other algorithms decide the payment that the user follows, and Undo returns', async ({
  page,
}) => {
  await page.goto('./');
  await openAlgorithm(page, 'gossip');
  await openExample(page, 'crash-gossip');
  await addressHas(page, 'network=p2psimpy');
  const { report } = run(new URL(page.url()).hash.slice(1));
  const { subject, decide } = report.payments.filter((one) => one.decide.om)[2];
  const digest = page.locator('[data-digest]').first();
  await expect(digest).toHaveAttribute('data-digest', report.digest);
  await goToEnd(page);
  const number = await page.locator(`[name=follow] [value="${subject}"]`).textContent();
  for (const name of ['om', 'ben-or', 'program']) {
    await page.locator('[name=follow]').selectOption(String(subject));
    await expect(tableOf(page)).toContainText(`payment ${number} wins`);
    await page.locator(`[data-decide=${name}]`).click();
    await expect(digest).toHaveAttribute('data-digest', run(decide[name]).report.digest);
    await page.locator('[data-action=undo]').click();
    await expect(digest).toHaveAttribute('data-digest', report.digest);
  }
});
