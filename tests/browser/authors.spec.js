// What an author can write, in the browser: Markdown with formulas and pictures under the content
// security policy, hostile lessons, questions with given answers, and the table of homework.

import { expect, test } from './support/test.js';
import { pack } from '../../www/platform/packed-text.js';
import { CHOICES, CIRCLES, MARKDOWN, NUMBER, REFUSED } from '../page/support/authors.js';
import { stepWith, svgAddress, svgOf } from '../page/support/authors.js';
import { SEND } from '../page/support/homework.js';
import { saved, watchSaves } from './support/downloads.js';

/** @import { Page } from '@playwright/test' */

/** @param {string} text @param {number} [step] */
const fragment = (text, step = 1) => `#lesson-text=${pack(stepWith(text))}.${step}`;

/** @param {Page} page @returns {Promise<{ files: string[], alarms: string[] }>} what it loads; and
 *   dialogs, errors and violations of the policy */
async function watch(page) {
  /** @type {{ files: string[], alarms: string[] }} */
  const seen = { files: [], alarms: [] };
  page.on(
    'request',
    (request) => request.url().startsWith('http') && seen.files.push(request.url()),
  );
  page.on('dialog', (dialog) => seen.alarms.push(dialog.message()) && dialog.dismiss());
  page.on('pageerror', ({ message }) => seen.alarms.push(message));
  await page.exposeFunction('alarm', (/** @type {string} */ what) => seen.alarms.push(what));
  await page.addInitScript(() =>
    document.addEventListener('securitypolicyviolation', (event) =>
      Reflect.get(window, 'alarm')(event.violatedDirective),
    ),
  );
  return seen;
}

/** @param {Page} page @param {number} width of the picture in the lesson */
const expectPicture = (page, width) =>
  expect(page.locator('#lesson img')).toHaveJSProperty('naturalWidth', width);

/** @param {Page} page */
async function openEditor(page) {
  await page.locator('[data-action=more]').click();
  await page.locator('[data-action=lessonEditor]').click();
  await expect(page.locator('.lesson-editor > textarea')).toBeFocused();
}

for (const file of ['index.html', 'embed.html']) {
  test(`${file} draws Markdown, and loads formulas only when it needs them`, async ({ page }) => {
    const { files, alarms } = await watch(page);
    const hasFormulas = () => files.some((url) => url.includes('/formulas-'));
    await page.goto(`./${file}${fragment('Plain')}`);
    await expect(page.locator('.lesson-text')).toHaveText('Plain');
    expect(hasFormulas()).toBe(false);
    await page.goto('about:blank');
    await page.goto(`./${file}${fragment(`## A vote of 3:1\n\n${MARKDOWN}`, 2)}`);
    const text = page.locator('.lesson-text');
    await expect(page.locator('#lesson h2')).toHaveText('A vote of 3:1');
    await expect(text.locator('math')).toHaveText(['n≥3f+1', /^∑k=0n/]);
    await expect(text.getByRole('link')).toHaveAttribute('href', 'https://example.org/paper');
    await expect(text.getByRole('link')).toHaveAttribute('rel', 'noopener noreferrer');
    await expect(text.locator('td')).toHaveText(['4', '1']);
    await expect(text.locator('blockquote')).toHaveText('A quote');
    expect(await text.locator('pre').innerText()).toContain('(me):\n    me.decide');
    await expectPicture(page, 240);
    expect(hasFormulas()).toBe(file === 'index.html');
    expect(alarms).toEqual([]);
  });

  test(`in ${file} a hostile lesson runs no script and loads nothing`, async ({ page }) => {
    const { files, alarms } = await watch(page);
    const html = '<img src="hostile.png" onerror="alert(1)"><script>alert(2)</script>';
    const svg = svgOf(
      `<script>alert(3)</script><image href="https://hostile.example/a.png" onerror="alert(4)"/>`,
    );
    const formula = '$\\text{<img src=hostile.png>} \\rule{9999em}{9999em}$';
    await page.goto(`./${file}${fragment(`${html}\n\n![a](${svgAddress(svg)})\n\n${formula}`)}`);
    await expect(page.locator('.lesson-text p').first()).toHaveText(html);
    await expectPicture(page, 240);
    expect((await page.locator('#lesson math').boundingBox())?.height).toBeLessThan(400);

    await page.goto('about:blank');
    // Each has names of its own for its definitions.
    const all = REFUSED.map(([text], index) => text.replace(/\[a\](?!\()/g, `[a${index}]`));
    await page.goto(`./${file}${fragment(all.join('\n\n'))}`);
    await expect(page.locator('.lesson-problems li').first()).toContainText('Line 7');
    await expect(page.locator('#lesson :is(a, img, math)')).toHaveCount(0);
    expect(files.filter((url) => /hostile|example\.org/.test(url))).toEqual([]);
    expect(alarms).toEqual([]);
  });
}

test('the editor stores a chosen picture, and makes a dropped large one smaller', async ({
  page,
}) => {
  await page.goto(`./${fragment('')}`);
  await page.locator('#lesson h2').waitFor();
  await openEditor(page);
  const text = page.locator('.lesson-editor > textarea');
  const choose = (/** @type {string} */ content) =>
    page
      .locator('.lesson-editor [type=file]')
      .setInputFiles({ name: 'a.svg', mimeType: 'image/svg+xml', buffer: Buffer.from(content) });
  await choose('Not a picture');
  await expect(page.locator('.lesson-editor footer')).toContainText('a.svg is no picture');
  await choose(CIRCLES);
  await expectPicture(page, 240);
  await page.keyboard.type('Circles');
  await expect(page.locator('#lesson img')).toHaveAttribute('alt', 'Circles');

  await text.fill(stepWith(''));
  await page.evaluate(async () => {
    const canvas = new OffscreenCanvas(4000, 3000);
    const context = /** @type {OffscreenCanvasRenderingContext2D} */ (canvas.getContext('2d'));
    for (let x = 0; x < 4000; x += 200) context.strokeRect(x, x / 2, 900, 900);
    const file = new File([await canvas.convertToBlob()], 'a.png', { type: 'image/png' });
    const dataTransfer = { types: ['Files'], files: [file] };
    for (const type of ['dragover', 'drop']) {
      const event = new Event(type, { bubbles: true, cancelable: true });
      document.body.dispatchEvent(Object.assign(event, { dataTransfer }));
    }
  });
  await expectPicture(page, 960);
  await expect(page.locator('.file-drop-over')).toHaveCount(0);
  expect((await text.inputValue()).length).toBeLessThan(73_000);
});

test('given answers are asked, explained and counted in the table of homework', async ({
  page,
}) => {
  await watchSaves(page);
  await page.goto(`./${fragment(CHOICES + NUMBER + SEND, 2)}`);
  const [outcome, next] = [page.locator('.outcome'), page.locator('[data-action=lesson-next]')];
  await page.getByRole('button', { name: 'Three are enough' }).click();
  await page.locator('[data-action=to-end]').click();
  await expect(outcome).toHaveText(/Not correct\s*Not against a traitor\.\s*3 × 1 \+ 1 is 4\./);
  await expect(page.locator('[data-right]')).toContainText('Four are enough');
  await next.click();

  const number = page.getByRole('textbox', { name: 'What share of the generals lies?' });
  // What is no number does not count as the first answer.
  for (const typed of ['a third', '0,33']) {
    await number.fill(typed);
    await number.press('Enter');
  }
  await page.locator('[data-action=to-end]').click();
  await expect(outcome).toHaveText(/Correct\s*The answer is 0\.3 ± 0\.1\.\s*One of three\./);
  await next.click();

  await expect(page.locator('.homework')).toContainText('2 of 2 tasks');
  await page.getByLabel('Your name').fill('=Ana');
  await page.locator('[data-action=homework-code]').click();
  const code = await page.getByLabel('Code for your lecturer').inputValue();
  await openEditor(page);
  await page.locator('.homework-check summary').click();
  await page.locator('.homework-check textarea').fill(`${code}\n${code}`);
  await expect(page.locator('.homework-table tfoot td')).toHaveText(['1 of 2', '0 of 1', '1 of 1']);
  const { name, bytes } = await saved(page, () =>
    page.locator('[data-action=save-homework]').click(),
  );
  expect(name).toBe('homework.csv');
  expect(bytes.toString()).toContain("'=Ana,1,wrong,right,\n'=Ana,,,,This code was handed in");
});
