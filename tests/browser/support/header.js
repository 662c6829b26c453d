// Uses the header, the examples, All settings and Share as a reader does.

import { expect } from '@playwright/test';

/** @import { FrameLocator, Page } from '@playwright/test' */

/**
 * @param {Page | FrameLocator} page
 * @param {string} name of an algorithm in links
 */
export async function openAlgorithm(page, name) {
  const button = page.locator(`[data-algorithm=${name}]`);
  await button.waitFor({ state: 'attached' });
  if (await button.isHidden()) await page.locator('[data-action=algorithms]').click();
  await button.click();
  await expect(button).toHaveAttribute('aria-current', 'true');
}

/**
 * @param {Page} page
 * @param {string} name of an example of the algorithm that is shown
 */
export async function openExample(page, name) {
  await page.locator('[data-action=examples]').click();
  await page.locator(`[data-example=${name}]`).click();
}

/**
 * Unfolds the controls, unless they are unfolded already.
 * @param {Page | FrameLocator} page
 */
export async function unfoldControls(page) {
  const more = page.locator('.more-controls');
  if ((await more.getAttribute('aria-expanded')) === 'false') await more.click();
  await expect(more).toHaveAttribute('aria-expanded', 'true');
}

/**
 * Opens All settings.
 * @param {Page | FrameLocator} page
 */
export async function openSettings(page) {
  await unfoldControls(page);
  await page.locator('[data-action=settings]').click();
}

/**
 * Types into fields of All settings, and runs the result.
 * @param {Page} page
 * @param {Record<string, string>} values by key
 */
export async function runSettings(page, values) {
  await openSettings(page);
  for (const [key, value] of Object.entries(values)) await page.fill(`#field-${key}`, value);
  await page.locator('[data-action=run]').click();
  await expect(page.locator('#dialog')).toBeHidden();
}

/**
 * @param {Page | FrameLocator} page
 * @param {'qr' | 'export' | 'embed'} part
 */
export async function openShare(page, part) {
  await page.locator('[data-action=share]').click();
  // With a long link, the files are offered at once.
  const summary = page.locator(`[data-action=${part}]`);
  if ((await summary.locator('..').getAttribute('open')) === null) await summary.click();
}

/**
 * Waits until the address has a setting.
 * @param {Page} page
 * @param {string} pair such as `n=4`
 */
export const addressHas = (page, pair) => expect(page).toHaveURL(new RegExp(`[#&]${pair}(&|$)`));
