// The bar below the stage before and after “Find a run that fails”, and the text of a counterexample.

import { openView } from '../support/panel.js';
import { expect, test } from '../support/test.js';
import { programIn } from '../../../www/programs/library.js';
import { scenarioWith } from '../../../www/scenario/text.js';

const LAPTOP = { width: 1280, height: 600 };
const PHONE = { width: 390, height: 664 };

/**
 * Lists the texts that a line break interrupts. This runs in the page.
 * @param {Element[]} elements
 * @param {string} pattern matches the texts that must stay on one line
 */
function brokenTexts(elements, pattern) {
  const broken = [];
  for (const element of elements) {
    const nodes = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    for (let node = nodes.nextNode(); node; node = nodes.nextNode())
      for (const { 0: text, index } of String(node.textContent).matchAll(RegExp(pattern, 'g'))) {
        const range = new Range();
        range.setStart(node, index);
        range.setEnd(node, index + text.length);
        if (range.getClientRects().length > 1) broken.push(text);
      }
  }
  return broken;
}

for (const lang of ['en', 'de'])
  for (const [scenario, summary] of /** @type {const} */ ([
    ['om&n=3&t=1&strategy=honest', /^(Failure found with 3 generals|Fehlschlag gefunden mit 3)/],
    ['om&n=4&t=1', /No failure found with 4 generals and 1 traitor$|Nichts gefunden mit 4/],
  ]))
    test(`the result of a search fits into the bar: ${scenario}, ${lang}`, async ({ page }) => {
      const bar = page.locator('.bar');
      const button = page.locator('[data-action=find-failure]');
      const heights = async () => {
        await page.setViewportSize(PHONE);
        const onPhone = await bar.evaluate((el) => el.clientHeight);
        await page.setViewportSize(LAPTOP);
        return [onPhone, await bar.evaluate((el) => el.clientHeight)];
      };
      await page.goto(`./?lang=${lang}#v=2&alg=${scenario}`);
      await page.locator('[data-fonts] [data-digest]').waitFor();
      const before = await heights();
      // After an edit, the bar also has Undo.
      await page.locator('[data-action=another-run]').click();
      await page.locator('.undo button').first().waitFor();
      await button.press('Enter');
      await expect(button).toHaveText(summary);
      await expect(button).toBeFocused();
      // On a phone, the result may take a row of its own, because it names what was searched.
      await expect.poll(async () => (await heights())[1]).toBe(before[1]);
      await expect.poll(async () => (await heights())[0]).toBeLessThanOrEqual(before[0] + 24);
      await expect
        .poll(() => bar.locator('button').evaluateAll(brokenTexts, '\\S.*\\S'))
        .toEqual([]);
      await button.press('Enter');
      await expect(page.locator('#search-result')).toBeInViewport({ ratio: 1 });
    });

test('a search without a finding goes on from its result', async ({ page }) => {
  const button = page.locator('[data-action=find-failure]');
  await page.goto('./#v=2&alg=om&n=4&t=1');
  await button.click();
  await page.getByRole('button', { name: 'No failure found' }).click();
  await page.getByRole('button', { name: 'Check further' }).click();
  await expect(page.locator('#search-result')).toContainText(
    'in 40,000 runs. This is not a proof of correctness.',
  );
  await expect(button).toBeFocused();
});

test('no search is offered for a run that has failed', async ({ page }) => {
  const button = page.locator('[data-action=find-failure]');
  await page.goto('./#v=2&alg=om&n=4&t=1');
  await expect(button).toBeVisible();
  await page.locator('[data-control=n] [data-step=less]').click();
  await expect(page.locator('#stage [role=option]')).toHaveCount(3);
  expect(await button.count()).toBe(0);
});

test('the many badges of Raft take one row, and all are printed', async ({ page }) => {
  await page.goto('./#v=2&alg=raft&n=3');
  await page.locator('[data-fonts] [data-digest]').waitFor();
  const badges = page.locator('.verdict-item:visible');
  const rowCount = () =>
    badges.evaluateAll((all) => new Set(all.map((el) => el.getBoundingClientRect().top)).size);
  for (const width of [1280, 1024, 1440, 1920]) {
    await page.setViewportSize({ width, height: 900 });
    await expect.poll(rowCount, `${width} px`).toBe(1);
  }
  await page.setViewportSize(PHONE);
  await expect(badges).toHaveCount(1);
  await page.emulateMedia({ media: 'print' });
  await expect(badges).toHaveCount(6);
});

test('the steps of a counterexample of Raft never break inside a word', async ({ page }) => {
  const py = programIn('alg=raft').replace('me.voted_for in (None, message.sender)', 'True');
  await page.goto(`./#${scenarioWith({ alg: 'program', n: 3, py })}`);
  await page.locator('[data-digest]').first().waitFor({ state: 'attached' });
  await openView(page, 'code');
  await page.locator('[data-action=check]').click();
  const steps = page.locator('#counterexample .story-text');
  await expect(steps.filter({ hasText: 'RequestVoteResponse(' })).not.toHaveCount(0);
  for (const size of [LAPTOP, PHONE]) {
    await page.setViewportSize(size);
    await expect.poll(() => steps.evaluateAll(brokenTexts, '[A-Z]?[a-z]+')).toEqual([]);
  }
});
