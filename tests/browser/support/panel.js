// Opens views as a reader does: by their tab, and then by their button if the tab has several.

import { VIEWS } from '../../../www/views/index.js';

/** @import { Page } from '@playwright/test' */

/** @param {Page} page @param {string} id */
async function openTab(page, id) {
  await page.locator(`#${id}`).click();
  await page.locator(`#${id}[aria-selected=true]`).waitFor();
}

/** @param {Page} page @param {string} name */
export async function openView(page, name) {
  await openTab(page, `tab-${VIEWS.find((view) => view.name === name)?.tab}`);
  const [body, button] = [page.locator(`.panel-${name}`), page.locator(`#view-${name}`)];
  await body.or(button).first().waitFor({ state: 'attached' });
  if ((await body.count()) === 0) await button.click();
  await body.locator('> *').first().waitFor({ state: 'attached' });
}

/** Opens each view that the panel offers, and yields its name. @param {Page} page */
export async function* eachView(page) {
  for (const id of await page.getByRole('tab').evaluateAll((tabs) => tabs.map((tab) => tab.id))) {
    await openTab(page, id);
    for (const { name } of VIEWS.filter(({ tab }) => id === `tab-${tab}`)) {
      if ((await page.locator(`.panel-${name}, #view-${name}`).count()) === 0) continue;
      await openView(page, name);
      yield name;
    }
  }
}
