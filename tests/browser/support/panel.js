// Opens views as a reader does: by their tab, and then by their button if the tab has two.

import { VIEWS } from '../../../www/views/index.js';

/** @import { Page } from '@playwright/test' */

/**
 * @param {Page} page
 * @param {string} name
 */
export async function openView(page, name) {
  const { tab } = VIEWS[name];
  await page.locator(`#tab-${tab}`).click();
  await page.locator(`#tab-${tab}[aria-selected=true]`).waitFor();
  // A run without a diagram of its family has no choice.
  const button = page.locator(`#view-${name}`);
  const hasChoice = (await button.count()) > 0;
  if (hasChoice) await button.click();
  await page
    .locator(hasChoice ? `.panel-${name} > *` : `:is(.panel-${tab}, .panel-blocks) > *`)
    .first()
    .waitFor({ state: 'attached' });
}

/**
 * Opens each view of the panel, and yields its name.
 * @param {Page} page
 */
export async function* eachView(page) {
  for (const name of Object.keys(VIEWS)) {
    await openView(page, name);
    yield name;
  }
}

/**
 * Presses "Skip to the result" in a lesson. On a slow machine, a short run can end first, and the link goes.
 * @param {Page | import('@playwright/test').Locator} scope
 */
export async function goToEnd(scope) {
  const link = scope.locator('[data-action=to-end]');
  await scope.locator('[data-action=to-end]:visible, .outcome-head').first().waitFor();
  await link.evaluateAll((/** @type {HTMLElement[]} */ links) => links[0]?.click());
}
