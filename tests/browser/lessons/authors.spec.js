// What an author can write, in the browser: Markdown with formulas and pictures under the content
// security policy, hostile lessons, questions with given answers, and lessons as files.

import { goToEnd } from '../support/panel.js';
import { expect, test } from '../support/test.js';
import { pack } from '../../../www/platform/packed-text.js';
import { CHOICES, MARKDOWN, NUMBER, REFUSED } from '../../page/support/authors.js';
import { stepWith, SVG_BOMB, svgAddress, svgOf } from '../../page/support/authors.js';
import { goal, lessonText, question, THREE } from '../../page/support/lesson-texts.js';

/** @import { Page } from '@playwright/test' */

/**
 * @param {string} text
 * @param {number} [step]
 */
const fragment = (text, step = 1) => `#lesson-text=${pack(stepWith(text))}.${step}`;

/**
 * @param {Page} page
 * @returns {Promise<{ files: string[], alarms: string[] }>} what it loads; and dialogs, errors and
 *   violations of the policy
 */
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

/**
 * @param {Page} page
 * @param {string} text
 */
const dropLesson = (page, text) =>
  page.evaluate((content) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([content], 'lesson.md'));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
  }, text);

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
    await expect(text.getByRole('img')).toHaveJSProperty('naturalWidth', 240);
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
    await expect(page.locator('.lesson-text em')).toContainText('a (This image cannot be shown.');
    await expect(page.locator('#lesson img')).toHaveCount(0);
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

test('a short picture that would take gigabytes or hours leaves its description @firefox', async ({
  page,
}) => {
  // Its header says 1 × 1, and its frame 12,288 × 12,288.
  const gif = 'data:image/gif;base64,R0lGODlhAQABAIAAAAAAAP///ywAAAAAADAAMAACAkQBADs=';
  await page.goto(`./${fragment(`![Many circles](${svgAddress(SVG_BOMB)})\n\n![A dot](${gif})`)}`);
  await expect(page.locator('.lesson-text')).toContainText('Many circles (This image cannot be');
  await expect(page.getByRole('img', { name: 'A dot' })).toHaveJSProperty('naturalWidth', 0);
});

test('every text of an author in Hebrew runs from right to left', async ({ page }) => {
  const sentence = 'שלום עולם?';
  const text = `# X

## X

::run{scenario="${THREE}"}
::remark[X]{from="0ms"}

X

- X

> X

| X |
| - |

### X

:::question
X

- [x] X
- [ ] X

---

X
:::

## X

::world[X]{with="order=retreat"}
::world[X]{with="n=4"}

${goal().replace(/Goal|Add generals\.|Generals|Enough\./g, 'X')}`.replaceAll('X', sentence);
  /** For each Hebrew text on the page, whether its question mark is to the left of its words. */
  const directions = () =>
    page.evaluate((wanted) => {
      const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
      const found = [];
      for (let node = walker.nextNode(); node; node = walker.nextNode()) {
        const start = String(node.textContent).indexOf(wanted);
        if (start < 0 || node.parentElement?.closest('.unseen')) continue;
        const [letter, mark] = [2, 1].map((fromEnd) => {
          const range = new Range();
          range.setStart(node, start + wanted.length - fromEnd);
          range.setEnd(node, start + wanted.length - fromEnd + 1);
          return range.getBoundingClientRect();
        });
        if (mark.width > 0) found.push(mark.x < letter.x || node.parentElement?.outerHTML);
      }
      return found;
    }, sentence);
  await page.goto(`./#lesson-text=${pack(text)}.1`);
  await page.locator('.answer').first().click();
  await goToEnd(page);
  await page.locator('.outcome').waitFor();
  // Title, heading, five blocks, question, the user's answer, explanation and remark.
  await expect.poll(directions).toEqual(Array(11).fill(true));
  await page.locator('[data-action=lesson-next]').click();
  await page.locator('.world-title').first().waitFor();
  await expect.poll(directions).toEqual(Array(4).fill(true));
  await page.locator('[data-action=lesson-next]').click();
  await page.locator('.lesson-question').waitFor();
  await expect.poll(directions).toEqual(Array(4).fill(true));
});

test('a dropped lesson names its broken line, plays once it is corrected, and has a link', async ({
  page,
  browser,
}) => {
  const text = lessonText(question(), goal());
  /**
   * Answers the first question.
   * @param {Page} reader
   */
  async function play(reader) {
    await reader.locator('[data-answer=r]').click();
    await expect(reader.locator('#timeline [role=slider]')).not.toHaveAttribute(
      'aria-valuenow',
      '0',
    );
    await goToEnd(reader);
    await expect(reader.locator('#lesson .outcome')).toContainText('Correct');
  }
  await page.goto('./#v=2&alg=om&n=5');
  await page.locator('[data-digest]').first().waitFor();
  await dropLesson(page, text.replace('n=3', 'n=0'));
  await expect(page.locator('.lesson-problems li')).toHaveText(/^\s*Line 5 n\b/);
  await dropLesson(page, text);
  await play(page);

  await page.locator('[data-action=share]').click();
  const link = await page.getByRole('textbox', { name: 'Link', exact: true }).inputValue();
  await page.locator('[data-action=embed]').click();
  await expect(page.locator('#embed-code')).toHaveValue(RegExp(`${new URL(link).hash}"`));
  const profile = await browser.newContext({ locale: 'en-US' });
  const student = await profile.newPage();
  await student.goto(link);
  await play(student);
  await profile.close();
});

test('given answers are asked and explained', async ({ page }) => {
  await page.goto(`./${fragment(CHOICES + NUMBER, 2)}`);
  const [outcome, next] = [page.locator('.outcome'), page.locator('[data-action=lesson-next]')];
  await page.getByRole('button', { name: 'Three are enough' }).click();
  await goToEnd(page);
  await expect(outcome).toHaveText(
    /Not quite\. The answer is: Four are enough\s*Not against a traitor\.\s*3 × 1 \+ 1 is 4\./,
  );
  await expect(page.locator('.lesson-guess')).toHaveText('Your answer: Three are enough');
  await next.click();

  const number = page.getByRole('textbox', { name: 'What share of the generals lies?' });
  // What is no number is not taken as the answer.
  for (const typed of ['a third', '0,33']) {
    await number.fill(typed);
    await number.press('Enter');
  }
  await goToEnd(page);
  await expect(outcome).toHaveText(/Correct\s*One of three\./);
});

test('markup does not break the question of a blank into several lines', async ({ page }) => {
  const worksheet = `## Count\n\n::run{scenario="${THREE}"}\n\n:::worksheet\n- \`messages\` Is :a[it] *few*?\n:::`;
  await page.goto(`./#lesson-text=${pack(lessonText(worksheet))}`);
  const question = page.locator('.lesson-question');
  await expect(question).toHaveText('Is it few?');
  expect(await question.innerText()).toBe('Is it few?');
  await page.locator('.typed-answer input').fill('4');
  await page.keyboard.press('Enter');
  await page.locator('.solution-working').waitFor();
  expect(await question.innerText()).toBe('Is it few?');
});
