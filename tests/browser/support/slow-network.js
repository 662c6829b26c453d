// A network on which the test decides when a file arrives.

/**
 * Makes the downloads that match a pattern wait.
 * @param {import('@playwright/test').Page} page
 * @param {string | RegExp} pattern a glob, or an expression for the URL
 * @returns {Promise<() => void>} a function that lets them continue
 */
export async function holdDownloads(page, pattern) {
  let release = () => {};
  const released = new Promise((resolve) => (release = () => resolve(null)));
  await page.route(pattern, (route) => released.then(() => route.continue()));
  return release;
}
