// What the user has typed or chosen in a view is still there after a visit to another tab. The test
// changes whatever fields and choices it finds, so it also covers those that are added later.

import { openView } from './support/panel.js';
import { expect, test } from './support/test.js';

const LOTTERY = 'v=2&alg=lottery&n=3&blocks=3&client=honest&confirmations=3&seed=4&at=9s';
const TEXT_FIELDS = 'input:is(:not([type]), [type=search])';
const CHOICES = 'button[aria-pressed=false], input[type=radio]:enabled:not(:checked)';

/** @param {import('@playwright/test').Locator} view */
const inputIn = (view) =>
  view
    // The points and runs of a chart are results, which arrive at a time of their own.
    .locator('input:not(.many-runs [type=radio]), select, [aria-pressed]')
    .evaluateAll((all) =>
      all.map((/** @type {any} */ el) => [el.value, el.checked, el.ariaPressed]),
    );

for (const [name, scenario] of [
  ['blocks', LOTTERY],
  ['diagram', LOTTERY],
  ['spacetime', LOTTERY],
  ['events', LOTTERY],
  ['many-runs', LOTTERY],
  ['details', 'node=1&v=2&alg=program&n=2&py=def%20request(me%2C%20x)%3A%20pass'],
])
  test(`the view ${name} keeps its input`, async ({ page }) => {
    await page.goto(`./#view=${name}&${scenario}`);
    const view = page.locator(`.panel-${name}`);
    await view.locator(`${TEXT_FIELDS}, ${CHOICES}`).first().waitFor({ state: 'attached' });
    await expect(view.locator('progress')).toHaveCount(0);
    const initial = await inputIn(view);
    for (const summary of await view.locator('summary').all()) await summary.click();
    const fields = await view.locator(TEXT_FIELDS).all();
    for (const field of fields) await field.fill('7');
    if (fields.length === 0) await view.locator(CHOICES).first().click();
    await expect.poll(() => inputIn(view)).not.toEqual(initial);
    const changed = await inputIn(view);
    await openView(page, 'story');
    await openView(page, name);
    await expect.poll(() => inputIn(view)).toEqual(changed);
  });
