// Tests that the exercises of Practice work by touch, with the keyboard and with a screen reader. Also
// tests their links and the tree of OM(2). The answers themselves are checked in tests/page.

import { sum } from 'd3-array';
import { byLevel } from '../../page/support/level.js';
import { expectAccessible } from '../support/axe.js';
import { outOfView } from '../support/out-of-view.js';
import { goToEnd } from '../support/panel.js';
import { PHONE } from '../support/stage.js';
import { expect, test } from '../support/test.js';
import { fillWorksheet, SEED, submitAnswer } from '../support/worksheets.js';

/** @import { Locator, Page } from '@playwright/test' */

const STEPS = [1, 2, 3, 4, 5, 6, 7];
const LAPTOP = { width: 1280, height: 600 };
/** What an on-screen keyboard leaves of a phone's window. */
const ABOVE_KEYBOARD = { width: 390, height: 360 };
const QUESTION = ['#lesson-question', '.typed-answer input', '[data-action=send-answer]'];
const VERDICT = '[data-newest] .outcome-head';
const NEXT = '[data-action=lesson-next]';
const ANOTHER = '[data-action=another]';
const OTHER_PAGES = ['?lang=de', 'embed.html?controls=basic'];

/** @type {(step: number, file?: string) => string} */
const linkTo = (step, file = '') => `./${file}#lesson=practice.${step}&seed=${SEED}`;

/** @type {(page: Page, ...required: string[]) => Promise<void>} */
const expectInView = (page, ...required) =>
  expect.poll(() => page.evaluate(outOfView, { required, optional: [] })).toEqual([]);

/**
 * Waits until the exercise of a step is asked and its run is there.
 * @param {Page} page
 * @param {number} step
 * @returns {Promise<string | null>} the run's digest
 */
async function exerciseAt(page, step) {
  await expect(page.locator('.lesson-mark[aria-current]')).toHaveText(`${step}`);
  return page.locator('[data-lesson=asking] [data-digest]').getAttribute('data-digest');
}

/**
 * Moves the focus forwards to an element.
 * @param {Locator} target
 */
async function tabTo(target) {
  for (let presses = 0; !(await target.evaluate((el) => el.matches(':focus'))); presses++) {
    expect(presses, 'presses of Tab').toBeLessThan(20);
    await target.page().keyboard.press('Tab');
  }
}

/**
 * Enters letters with the worksheet's on-screen keys. The picture must stay in view for the first
 * blank, except in a frame, where the lesson's text lies between the picture and the keys.
 * @param {Page} page
 * @param {string} letters
 */
async function tapLetters(page, letters) {
  const isFirst = (await page.locator('.solutions').count()) === 0;
  const picture = isFirst && !page.url().includes('controls') ? ['.stage-canvas'] : [];
  const keys = page.locator('.letter-keys button');
  await expect(page.locator('.typed-answer input')).toHaveAttribute('inputmode', 'none');
  await keys.nth(1).tap();
  await keys.last().tap();
  for (const letter of letters) await keys.getByText(letter).tap();
  await expect(page.locator('.typed-answer input')).toHaveValue(letters);
  await expectInView(page, ...QUESTION, '.letter-keys', ...picture);
  await page.locator('[data-action=send-answer]').tap();
}

/**
 * Enters a number while an on-screen keyboard takes half of the window.
 * @param {Page} page
 * @param {string} number
 */
async function tapNumber(page, number) {
  const field = page.locator('.typed-answer input');
  await field.tap();
  await page.setViewportSize(ABOVE_KEYBOARD);
  await page.keyboard.type(number);
  await expectInView(page, ...QUESTION);
  await page.setViewportSize(PHONE.viewport);
  await expect(field).toHaveValue(number);
  await page.setViewportSize(ABOVE_KEYBOARD);
  await page.locator('[data-action=send-answer]').tap();
  // The keyboard closes when the field loses the focus.
  await expect(page.locator('[data-newest]')).toBeFocused();
  await page.setViewportSize(PHONE.viewport);
}

test.describe('on a phone', () => {
  test.use(PHONE);
  for (const file of byLevel(['?lang=de'], ['?lang=de'], ['', ...OTHER_PAGES]))
    test(`each exercise works by touch in ./${file}`, async ({ page }) => {
      await page.goto(linkTo(1, file));
      for (const step of STEPS) {
        if (step > 1) await page.locator(NEXT).tap();
        await exerciseAt(page, step);
        await fillWorksheet(page, async (answer) => {
          // In a frame, the question is not pinned, so the student has to scroll to it.
          if (file.includes('controls'))
            await page.locator('.lesson-task').evaluate((el) => el.scrollIntoView(false));
          await expectInView(page, ...QUESTION);
          await (/\d/.test(answer) ? tapNumber : tapLetters)(page, answer);
          await expectInView(page, VERDICT);
        });
        await expectInView(page, ANOTHER);
      }
    });
});

for (const file of byLevel([''], [''], ['', ...OTHER_PAGES]))
  test(`each exercise works with the keyboard alone in ./${file}`, async ({ page }) => {
    await page.setViewportSize(LAPTOP);
    await page.goto(linkTo(1, file));
    const field = page.locator('.typed-answer input');
    for (const step of STEPS) {
      const digest = await exerciseAt(page, step);
      await fillWorksheet(page, async (answer) => {
        await tabTo(field);
        await expectInView(page, ...QUESTION);
        await page.keyboard.type(answer.toLowerCase());
        await page.keyboard.press('Enter');
        await expectInView(page, VERDICT);
      });
      await expect(page.locator('[data-digest]')).toHaveAttribute('data-digest', `${digest}`);
      await tabTo(page.locator(step < 7 ? NEXT : ANOTHER));
      await page.keyboard.press('Enter');
      await expect(page.locator('#lesson-heading')).toBeFocused();
    }
    await expect(page).not.toHaveURL(RegExp(`seed=${SEED}$`));
    await exerciseAt(page, 7);
    await tabTo(field);
    // Outside the field, these keys would open dialogs, switch the view and play the run.
    await page.keyboard.type('se?f2 r');
    for (const key of ['Home', 'ArrowRight', 'Delete', 'End']) await page.keyboard.press(key);
    await expect(field).toHaveValue('s?f2 r');
    await expect(field).toBeFocused();
    await expect(page.locator('dialog[open], :fullscreen, .solutions')).toHaveCount(0);
  });

test('a screen reader gets each question with its hint, and then its solution', async ({
  page,
}) => {
  await page.goto(linkTo(1));
  const field = page.getByRole('textbox');
  for (const step of STEPS) {
    if (step > 1) await page.getByRole('button', { name: 'Next', exact: true }).press('Enter');
    await exerciseAt(page, step);
    await fillWorksheet(page, async (answer) => {
      const question = await page.locator('#lesson-question').innerText();
      await expect(field).toHaveAccessibleName(question);
      await expect(field).toHaveAccessibleDescription(/^Enter /);
      await submitAnswer(page, 'x');
      await expect(page.getByRole('status').getByText(/cannot be checked\. Enter /)).toBeVisible();
      await submitAnswer(page, answer);
      const solution = page.getByRole('listitem').filter({ hasText: question });
      await expect(solution).toBeFocused();
      expect(await solution.ariaSnapshot()).toMatch(/Your answer: .*(Correct|Not quite).*table/s);
    });
  }
});

test('the accessibility tree has both graphs, and names a wrong letter', async ({ page }) => {
  /** @param {number} step */
  async function readGraph(step) {
    await page.goto(linkTo(step));
    await exerciseAt(page, step);
    await page.getByRole('listitem').getByText('Node 0 holds').waitFor();
    const tree = await page.locator('#stage').ariaSnapshot();
    return [...tree.matchAll(/listitem: "?Node \d holds (\w)\.(.*)/g)].map(([, value, rest]) => ({
      value,
      neighbours: rest.match(/\d/g)?.map(Number) ?? [],
    }));
  }
  const graph = await readGraph(4);
  const values = graph.map(({ value, neighbours }) => {
    const lead = sum(neighbours, (id) => (graph[id].value === 'A' ? 1 : -1));
    return lead === 0 ? value : lead > 0 ? 'A' : 'B';
  });
  await expectAccessible(page);
  const wrong = values[9] === 'A' ? 'B' : 'A';
  await submitAnswer(page, [...values.slice(0, 9), wrong].join(''));
  await expect(page.locator('[data-newest]')).toBeFocused();
  expect(await page.locator(':focus').ariaSnapshot()).toMatch(
    RegExp(
      `Your answer: ${values.slice(0, 9).join(' ')}\\W+(deletion: )?${wrong}\\W+(text: )?\\(wrong\\)`,
    ),
  );
  await expectAccessible(page);

  const voters = await readGraph(5);
  const degrees = (/** @type {string} */ held) =>
    sum(voters, ({ value, neighbours }) => (held.includes(value) ? neighbours.length : 0));
  await submitAnswer(page, `${degrees('A')}/${degrees('AB')}`);
  await expect(page.locator(':focus')).toContainText('Correct');
});

test('a visit gets a seed, and its link gives the same exercise, also after Another one @main', async ({
  page,
  browser,
}) => {
  const student = await browser.newPage({ locale: 'en-US' });
  async function expectSameInLink() {
    const digest = await exerciseAt(page, 4);
    await expect(page).toHaveURL(/#lesson=practice\.4&seed=\d+$/);
    await student.goto(page.url());
    await expect(student.locator('[data-digest]')).toHaveAttribute('data-digest', `${digest}`);
  }
  await page.goto('./#lesson=practice.4');
  await expectSameInLink();
  await fillWorksheet(page);
  await page.locator(ANOTHER).click();
  await expect(page).not.toHaveURL(student.url());
  await expectSameInLink();
  await student.close();
});

test('a reload and a change of language keep the exercise, its answers and half-typed text', async ({
  page,
}) => {
  await page.goto('./#lesson=practice.3');
  const digest = await exerciseAt(page, 3);
  await submitAnswer(page, '4321');
  await page.locator('.solutions').waitFor();
  await page.getByRole('textbox').fill('12');
  /** @param {string} answer */
  async function expectKept(answer) {
    await expect(page.locator('.lesson-guess')).toHaveText(answer);
    await expect(page.getByRole('textbox')).toHaveValue('12');
    expect(await exerciseAt(page, 3)).toBe(digest);
  }
  await expect(page).toHaveURL(/&seed=/);
  await page.reload();
  await expectKept('Your answer: 4321');
  await page.locator('[data-action=more]').click();
  await page.getByRole('combobox', { name: 'Language' }).selectOption('de');
  await expectKept('Deine Antwort: 4321');
});

for (const screen of [PHONE.viewport, LAPTOP])
  test(`at ${screen.width} x ${screen.height} the tree of OM(2) needs no full core`, async ({
    page,
    context,
  }) => {
    await context.route('**/bivouac_wasm_bg*.wasm', () => {});
    await page.setViewportSize(screen);
    await page.goto('./#lesson=oral-messages.5');
    const open = page.locator('.worksheet-values li', { hasText: /\?$/ });
    const right = page.locator('.answer[data-right]');
    await open.first().waitFor();
    const count = await open.count();
    let score = count;
    for (let left = count; left > 0; left--) {
      await expectInView(page, '#step-view svg', '.worksheet-values', '.answers');
      await page.locator('.answer').first().click();
      await expect.poll(async () => (await open.count()) < left || right.isVisible()).toBe(true);
      if (await right.isVisible()) {
        await right.press('Enter');
        score--;
      }
      await expect(open).toHaveCount(left - 1);
    }
    await expect(page.locator('.outcome-head')).toHaveText(`${score} of ${count} correct`);
  });

test('an exercise that waits for the core says so, and can be closed', async ({
  page,
  context,
}) => {
  await context.route('**/bivouac_wasm_bg*.wasm', () => {});
  await page.goto(linkTo(1));
  await expect(page.locator('#lesson .working')).toContainText('Preparing the exercise');
  await page.locator('[data-action=close-lesson]').click();
  await page.locator('body:not([data-lesson]) [data-digest]').waitFor();
});

test('a lesson that arrives late does not replace the run that the user has opened', async ({
  page,
}) => {
  const goTo = (/** @type {string} */ text) => page.evaluate((it) => (location.hash = it), text);
  await page.goto('./#v=2&alg=om&n=4');
  await page.locator('[data-digest]').waitFor();
  /** @type {Promise<import('@playwright/test').Route>} */
  const download = new Promise((resolve) => void page.route('**/en_lessons-*.js', resolve));
  await goTo('lesson=practice');
  const route = await download;
  await goTo('v=2&alg=om&n=5');
  await expect(page.locator('h1')).toContainText('5 generals');
  await route.continue();
  // The list of lessons waits for the same download.
  await page.getByRole('button', { name: 'Learn' }).click();
  await page.locator('.lesson-card').first().waitFor();
  await expect(page.locator('body')).not.toHaveAttribute('data-lesson');
});

test('Learn begins with Practice, and a lesson ends with its exercise', async ({ page }) => {
  await page.goto('./#lesson=oral-messages.10');
  await submitAnswer(page, '156');
  await goToEnd(page);
  await page.locator('[data-action=practise]').click();
  await expect(page.locator('#lesson-heading')).toHaveText('The branches of OM(2)');
  await page.getByRole('button', { name: 'Learn' }).click();
  await expect(page.locator('.lesson-card').first()).toHaveAttribute('data-lesson', 'practice');
});
