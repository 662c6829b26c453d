// Operates the book that mdBook builds from the guides.

/** @import { Page } from '@playwright/test' */

/**
 * Searches the book, and returns the links to the results.
 * @param {Page} page
 * @param {string} word
 */
export async function searchFor(page, word) {
  await page.getByRole('button', { name: 'Toggle Searchbar' }).click();
  await page.getByRole('searchbox').pressSequentially(word);
  await page.getByText(`for '${word}':`).waitFor();
  return page.locator('#mdbook-searchresults a');
}
