// Each field of the page that takes a number reads the numbers of tests/data/typed-numbers.json as
// they are meant, or says what is wrong. The browser's language is English throughout. The fields that
// hold a part of a scenario are read by the core, which tests/core/scenario/typed_numbers.rs tests.

import TABLE from '../data/typed-numbers.json' with { type: 'json' };
import { byLevel } from '../page/support/level.js';
import { expect, test } from './support/test.js';

const LARGE_VOTE = 'v=2&alg=neighbours&n=3000&graph=ring&rounds=1';
const CASES = byLevel(false, false, true)
  ? TABLE
  : TABLE.filter(({ text }) => ['2.500', '2,500', '3,5', 'twelve'].includes(text));

/** The whole number that a case stands for, or undefined. */
const countOf = ({ en, de }) => [Math.max(en ?? NaN, de ?? NaN)].find(Number.isInteger);

/** Opens a run with the tab that it names. */
async function open(page, fragment, language) {
  await page.goto(`./#${fragment}&lang=${language}`);
  await page.locator('[data-digest]').waitFor({ state: 'attached' });
}

/** Types each case, and expects its number in the field if that is within the range, or a notice. */
async function expectCounter(page, field, usual) {
  const [min, max] = await field.evaluate((el) => [+el.ariaValueMin, +el.ariaValueMax]);
  for (const typed of CASES) {
    await field.fill(usual);
    await field.press('Enter');
    await expect(field).toHaveAttribute('aria-valuenow', usual);
    await field.fill(typed.text);
    await field.press('Enter');
    const count = countOf(typed);
    if (count >= min && count <= max && !typed.text.endsWith('k'))
      await expect(field).toHaveAttribute('aria-valuenow', String(count));
    else await expect(page.locator('.notice', { hasText: typed.text }).first()).toBeVisible();
  }
}

for (const language of byLevel(['de'], ['de'], ['en', 'de'])) {
  test(`the counters above the stage and in Details (${language})`, async ({ page }) => {
    await open(page, `${LARGE_VOTE}&view=details`, language);
    await expectCounter(page, page.locator('#node-id'), '7');
    await page.locator('#node-id').press('ArrowUp');
    await expect(page.locator('#node-id')).toHaveValue('8');
    await expectCounter(page, page.locator('#control-n'), '400');
  });

  test(`the delay of a message (${language})`, async ({ page }) => {
    await open(page, 'v=2&alg=om&n=4&view=details&message=0', language);
    const field = page.locator('#delay-value');
    for (const typed of CASES) {
      await page.locator('.more-faults').evaluateAll((all) => all.map((el) => (el.open = true)));
      await field.fill(typed.text);
      if (await field.evaluate((el) => el.validationMessage)) continue;
      await field.press('Enter');
      const ms = typed[language];
      await expect(page).toHaveURL(new RegExp(`-by-(${ms}ms|${ms / 1000}s)`));
    }
  });

  test(`the number of runs (${language})`, async ({ page }) => {
    await open(page, 'v=2&alg=om&n=4&t=1&view=many-runs&against=t=0,1&runs=5', language);
    await page.locator('.runs-details summary').click();
    const field = page.locator('#runs-runs');
    for (const typed of CASES) {
      await field.fill(typed.text);
      await field.press('Enter');
      const count = typed.text.endsWith('k') ? NaN : countOf(typed);
      if (count > 0 && count <= 100_000)
        await expect(page).toHaveURL(new RegExp(`runs=${count}\\b`));
      else await expect(page.locator('#runs-runs-problem')).not.toBeEmpty();
    }
  });

  test(`the nonce of a block (${language})`, async ({ page }) => {
    await open(page, 'v=2&alg=lottery&n=3&blocks=3&view=blocks', language);
    const field = page.locator('.block-nonce input').first();
    for (const typed of CASES) {
      await field.fill(typed.text);
      const isValid = countOf(typed) >= 0 && !typed.text.endsWith('k');
      await expect(field).toHaveAttribute('aria-invalid', String(!isValid));
    }
  });
}

for (const [fragment, text, remedy] of [
  [LARGE_VOTE, '50000', 'The command line and Python'],
  ['v=2&alg=om&n=4&t=1', '30', 'All settings'],
])
  test(`${text} is too large for a counter, and gets the remedy that exists`, async ({ page }) => {
    await open(page, fragment, 'en');
    await page.locator('#control-n').fill(text);
    await page.locator('#control-n').press('Enter');
    await expect(page.locator('.notice')).toContainText(remedy);
  });
