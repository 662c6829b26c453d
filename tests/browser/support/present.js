// Lets a test act as a presenter, who has keys that a student does not have.

/**
 * Marks the page as a deck does. Unlike full screen, this leaves the layout as it is.
 * @param {import('@playwright/test').Page} page
 */
export const present = (page) =>
  page.evaluate(() => void (document.documentElement.dataset.inDeck = ''));

/** Takes a lesson's step towards its end. Runs in the page, so that no key is pressed after the step is done. */
export function pressUntilDone() {
  const press = (/** @type {string} */ key) =>
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
  // Any key also makes the page render its pending changes.
  press('End');
  const { lesson: phase } = document.body.dataset;
  // Page Down reveals answers only to a presenter.
  document.documentElement.dataset.inDeck = '';
  if (phase === 'asking' || phase === 'trying') press('PageDown');
  delete document.documentElement.dataset.inDeck;
  return phase === 'done';
}
