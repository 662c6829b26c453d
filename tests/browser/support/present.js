// Lets a test act as a presenter, who has keys that a student does not have.

/**
 * Marks the page as a deck does. Unlike full screen, this leaves the layout as it is.
 * @param {import('@playwright/test').Page} page
 */
export const present = (page) =>
  page.evaluate(() => void (document.documentElement.dataset.inDeck = ''));
