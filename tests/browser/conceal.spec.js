// While the traitors are hidden, two choices of traitors that send the same messages look the same:
// all texts, names, tooltips and pictures of the page are equal, and so are the exported pictures.

import { expect, test } from './support/test.js';
import { saved, watchSaves } from './support/downloads.js';
import { eachView } from './support/panel.js';

/** @typedef {import('@playwright/test').Page} Page */

/** Runs in the page. The digest depends on the text of the run, which names the traitors, and what
 * is read aloud depends on how long the engine took.
 * @returns {string} all else that the page shows and says */
function everything() {
  const body = /** @type {HTMLElement} */ (document.body.cloneNode(true));
  body.querySelectorAll('script, [data-digest], #live-region').forEach((one) => one.remove());
  // Their order among the attributes depends on when the page was laid out.
  for (const canvas of body.querySelectorAll('canvas')) {
    for (const name of ['width', 'height']) canvas.removeAttribute(name);
  }
  const pictures = Array.from(document.querySelectorAll('canvas'), (one) => one.toDataURL());
  const text = new XMLSerializer().serializeToString(body).replace(/<!--.*?-->/gs, '');
  const fields = Array.from(
    document.querySelectorAll('input, select, textarea'),
    (/** @type {any} */ { id, value, checked }) => `${id} ${value} ${checked}`,
  );
  return [document.title, text, ...fields, ...pictures].join('\n');
}

/** @param {Page} page @returns {Promise<string>} everything, once the page does not change */
async function settled(page) {
  let before = '';
  await expect
    .poll(async () => {
      const now = await page.evaluate(everything);
      const isSame = now === before;
      before = now;
      return isSame;
    })
    .toBe(true);
  return before;
}

/** @param {Page} page @param {string} run @returns {Promise<Map<string, string>>} what the page
 *   shows of a run with hidden traitors, by the name of the part */
async function shown(page, run) {
  /** @type {Map<string, string>} */
  const found = new Map();
  await page.goto('about:blank');
  await page.goto(`./#${run}`);
  await page.locator('[data-digest]').first().waitFor();
  await page.getByLabel('Hide the traitors').check();
  await page.getByRole('slider', { name: 'Time' }).click();
  found.set('in the middle', await settled(page));
  const settings = page.locator('[data-action=settings]');
  await settings.click();
  await page.locator('.settings-form').waitFor();
  found.set('settings', await settled(page));
  await settings.click();
  await page.keyboard.press('End');
  for await (const view of eachView(page)) {
    // The map is about other runs.
    if (view === 'map') continue;
    if (view === 'tree') await page.locator('.tree canvas[data-form]').waitFor();
    found.set(view, await settled(page));
  }
  await page.keyboard.press('x');
  await page.locator('[data-take]').first().waitFor();
  found.set('export', await settled(page));
  // The export of the map has only the cells that are computed by then.
  const buttons = page.locator('[data-take$=-svg]:not([data-take=map-svg])');
  for (const button of await buttons.all()) {
    const { name, bytes } = await saved(page, () => button.click());
    found.set(name, bytes.toString().replace(/digest \w+/, ''));
  }
  return found;
}

test('two choices of traitors that send the same messages look the same on the whole page', async ({
  page,
}) => {
  await watchSaves(page);
  const run = 'v=1&alg=om&n=5&m=1&adv=honest&messengers=each&bad=';
  const [one, other] = [await shown(page, `${run}2`), await shown(page, `${run}4`)];
  expect([...other.keys()]).toEqual([...one.keys()]);
  expect(one.size).toBeGreaterThan(10);
  for (const [name, text] of one) expect(other.get(name), name).toBe(text);
});
