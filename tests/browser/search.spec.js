// The search for the worst lie: three generals are broken by a lie that opens on the stage, four
// are not, and a search that is too long is stopped.

import { expect, test } from './support/test.js';

/** Moves to the end of the run as soon as it has arrived.
 * @param {import('@playwright/test').Page} page
 * @param {string} verdict */
async function endsWith(page, verdict) {
  const validity = page.locator('[data-verdict-name=validity]');
  await expect(async () => {
    await page.keyboard.press('End');
    await expect(validity).toHaveAttribute('data-verdict', verdict, { timeout: 500 });
  }).toPass();
}

// Seed row 12.
test('a lie that breaks three generals is found, and its run opens', async ({ page }) => {
  await page.goto('./#v=1&alg=om&n=3&m=1&bad=2&order=a&adv=honest');
  await endsWith(page, 'held');
  await page.locator('[data-action=search-most]').click();
  const said = page.locator('[data-search]');
  await expect(said).toContainText('Lies: 1.');
  await page.locator('[data-action=search-open]').click();
  await expect(page).toHaveURL(/adv=scripted.*say=/);
  await expect(said).toContainText('This is the run shown.');
  await endsWith(page, 'violated');
});

test('no lie breaks four generals', async ({ page }) => {
  await page.goto('./#v=1&alg=om&n=4&m=1&bad=0');
  await page.locator('[data-action=search-most]').click();
  await expect(page.locator('[data-search]')).toHaveText(
    /^No lies break this\. This holds for the traitors 0\./,
  );
  await expect(page.locator('[data-action=search-open]')).toHaveCount(0);
});

test('a long search shows the number of its tries and can be stopped', async ({ page }) => {
  await page.goto('./#v=1&alg=om&n=22&m=2&t=1&rule=flat');
  await page.locator('[data-action=search-agreement]').click();
  await expect(page.locator('[data-search-progress]')).toContainText(
    /[1-9][\d,]* combinations of lies tried/,
  );
  await page.locator('[data-action=search-stop]').click();
  await expect(page.locator('[data-search]')).toContainText(/Stopped after [\d,]+ combinations?\./);
  await expect(page.locator('[data-action=search-most]')).toBeVisible();
});
