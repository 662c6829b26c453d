// Nothing that a reader types is lost. The tests type, leave the page in some way, and then look
// for the text where a reader would.

import { readFileSync } from 'node:fs';
import { expect, test } from './support/test.js';
import { pack } from '../../www/platform/packed-text.js';
import { saved, watchSaves } from './support/downloads.js';
import { openView } from './support/panel.js';

/** @import { Page } from '@playwright/test' */

const RUN = 'v=1&alg=program&n=4&bad=0';
/** It has an error, so no address ever contains it. */
const PROGRAM = '# Mine\ndef start(me';
const LINE = 'me.broadcast(';
/** @param {string} title */
const lessonText = (title) =>
  `# ${title}\n\nWhy.\n\n## Step of ${title}\n\n` +
  '::run{scenario="v=1&alg=om&n=4&t=1"}\n\nLook.\n';
const LESSON = `${lessonText('Lecture')}\n::unfinished`;
const HOMEWORK = `lesson-text=${pack(
  `${readFileSync(new URL('../../www/lessons/en/own-rule.md', import.meta.url))}\n::homework\n`,
)}`;

/** @param {Page} page @param {string} action */
const press = (page, action) => page.locator(`[data-action=${action}]:visible`).click();
/** @param {Page} page @param {string} action */
const choose = (page, action) => press(page, 'more').then(() => press(page, action));
/** @param {Page} page @param {string} fragment */
const follow = (page, fragment) =>
  page.evaluate((hash) => {
    location.hash = hash;
  }, fragment);
/** @param {Page} page */
const hasRun = (page) => page.locator('[data-digest]').first().waitFor({ state: 'attached' });
const lessonField = (/** @type {Page} */ page) => page.locator('.lesson-editor > textarea');
const lineField = (/** @type {Page} */ page) => page.locator('.missing-line input');
const titles = (/** @type {Page} */ page) => page.locator('.draft-list b');
/** @param {Page} page @param {string} text */
const expectProgram = (page, text) => expect(page.locator('.cm-line')).toHaveText(text.split('\n'));
/** @param {Page} page @param {string} name @param {string | Buffer} content */
const openFile = (page, name, content) =>
  page
    .locator('#more input[type=file]')
    .setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(content) });

/** @param {Page} page @param {string} text */
async function typeProgram(page, text) {
  await hasRun(page);
  await page.locator('.cm-content').click();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type(text);
  await expectProgram(page, text);
}

/** @param {Page} page */
async function typeLesson(page) {
  await choose(page, 'lessonEditor');
  await lessonField(page).fill(lessonText('Lecture'));
  await expect(page.locator('#lesson h2')).toHaveText('Step of Lecture');
  await lessonField(page).fill(LESSON);
}

/** @param {Page} page */
async function answer(page) {
  await follow(page, `${HOMEWORK}.1`);
  await page.locator('[data-answer=yes]').click();
  await press(page, 'lesson-next');
  await lineField(page).fill(LINE);
}

/** @param {Page} page */
async function expectAnswers(page) {
  await follow(page, `${HOMEWORK}.2`);
  await expect(lineField(page)).toHaveValue(LINE);
  await press(page, 'lesson-next');
  await expect(page.locator('#lesson h2')).toHaveText('More liars');
  await press(page, 'lesson-next');
  await expect(page.locator('#lesson h2')).toHaveText('Every run');
  await press(page, 'lesson-next');
  await expect(page.locator('.homework')).toContainText(/1 (of|von) 4/);
}

/** @param {Page} page @param {string} title */
async function openDraft(page, title) {
  await choose(page, 'drafts');
  await titles(page).getByText(title).click();
}

/** @param {Page} page */
async function expectAll(page) {
  await hasRun(page);
  await openDraft(page, 'Lecture');
  await expect(lessonField(page)).toHaveValue(LESSON);
  await expect(page.locator('.lesson-editor .lesson-problems')).toBeVisible();
  await openDraft(page, 'Mine');
  await expectProgram(page, PROGRAM);
  await expectAnswers(page);
}

test('a program, a lesson and answers outlast every way to leave them', async ({
  page,
  context,
}) => {
  test.slow();
  /** @type {Record<string, () => Promise<unknown>>} */
  const ways = {
    reload: () => page.reload(),
    async back() {
      await page.evaluate(() => history.back());
      await expect(page.locator('.homework')).toBeHidden();
    },
    async 'another document'() {
      await openDraft(page, 'Mine');
      await page.locator('[data-action=program-library]').selectOption('leader');
      await expect(page.locator('.cm-content')).toContainText('They trust it');
      await typeProgram(page, '# Other');
      await openDraft(page, 'Lecture');
      await press(page, 'new-lesson');
      await lessonField(page).fill(lessonText('Other'));
    },
    async 'a second tab'() {
      const second = await context.newPage();
      await second.goto('./');
      await expectAll(second);
      await press(second, 'close-lesson');
      await second.close();
    },
    async 'another language'() {
      await press(page, 'more');
      await page.locator('[data-action=language]').selectOption('de');
      await expect(page.locator('html')).toHaveAttribute('lang', 'de');
    },
  };
    await page.goto(`./?view=editor#${RUN}`);
    await typeProgram(page, PROGRAM);
    await page.reload();
    await openView(page, 'editor');
    await expectProgram(page, PROGRAM);
    await typeLesson(page);
    await page.reload();
    await expect(lessonField(page)).toHaveValue(LESSON);
    await answer(page);
    for (const [name, leave] of Object.entries(ways)) {
      await test.step(name, () => leave().then(() => expectAll(page)));
    }
});

test('the lesson of a link does not replace a draft, and drafts can be deleted', async ({
  page,
}) => {
  await page.goto(`./#${RUN}`);
  await typeLesson(page);
  await follow(page, `lesson-text=${pack(lessonText('Other'))}.1`);
  await expect(page.locator('#lesson h2')).toHaveText('Step of Other');
  await choose(page, 'lessonEditor');
  await expect(lessonField(page)).toHaveValue(lessonText('Other'));
  await lessonField(page).click();
  await page.goto('about:blank');
  await page.goto(`./#${RUN}`);
  await choose(page, 'lessonEditor');
  await expect(lessonField(page)).toHaveValue(LESSON);

  await press(page, 'show-drafts');
  await press(page, 'delete-draft');
  await expect(titles(page)).toHaveCount(0);
  await page.keyboard.press('Enter');
  await expect(titles(page)).toHaveText(['Lecture']);
});

test('two tabs that change one program each keep their text', async ({ page, context }) => {
  await page.goto(`./?view=editor#${RUN}`);
  await typeProgram(page, PROGRAM);
  const second = await context.newPage();
  await second.goto(`./?view=editor#${RUN}`);
  await expectProgram(second, PROGRAM);
  await typeProgram(second, '# Second');
  await page.bringToFront();
  await typeProgram(page, '# First');
  await second.bringToFront();
  await second.reload();
  await openView(second, 'editor');
  await expectProgram(second, '# Second');
  await press(second, 'show-drafts');
  await expect(titles(second)).toHaveText(['First', 'Second']);
});

test('without storage the page offers files, which open again', async ({ page, context }) => {
  await watchSaves(page);
  await page.addInitScript(() =>
    Object.defineProperty(window, 'localStorage', {
      get() {
        throw new DOMException('blocked', 'SecurityError');
      },
    }),
  );
  await page.goto(`./?view=editor#${RUN}`);
  await typeProgram(page, PROGRAM);
  await expect(page.locator('#unsaved')).toContainText('Your work is not saved');
  await typeLesson(page);
  await answer(page);
  const mayLeave = () =>
    page.evaluate(() => dispatchEvent(new Event('beforeunload', { cancelable: true })));
  const files = [];
  for (const name of ['mine.py', 'lecture.md', 'answers.json']) {
    expect(await mayLeave()).toBe(false);
    files.push((await saved(page, () => page.getByRole('button', { name }).click())).bytes);
  }
  expect(await mayLeave()).toBe(true);
  expect(files.slice(0, 2).map(String)).toEqual([PROGRAM, LESSON]);

  const other = await context.newPage();
  await other.goto('./#v=1&alg=om&n=4');
  await hasRun(other);
  await openFile(other, 'answers.json', files[2]);
  await expect(other.locator('.notice')).toContainText('The answers from the file');
  await openFile(other, 'mine.py', files[0]);
  await expectProgram(other, PROGRAM);
  await expect(other.locator('.program-error')).toContainText('line 2');
  await expectAnswers(other);
});

test('a dropped Python file runs, and Export saves it again', async ({ page }) => {
  const program = '# From a file\ndef start(me):\n    me.decide(me.input)\n';
  await watchSaves(page);
  await page.goto(`./?view=editor#${RUN}`);
  await typeProgram(page, PROGRAM);
  await page.locator('.cm-content').evaluate(
    (editor, text) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], 'mine.py'));
      editor.dispatchEvent(
        new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true, composed: true }),
      );
    },
    `\uFEFF${program.replaceAll('\n', '\r\n')}`,
  );
  await expect(page).toHaveURL(/py=%23%20From/);
  // Undo belongs to one document.
  await page.keyboard.press('ControlOrMeta+z');
  await press(page, 'export');
  const file = await saved(page, () => page.locator('[data-take=py]').click());
  expect([file.name.slice(-3), String(file.bytes)]).toEqual(['.py', program]);
  await page.keyboard.press('Escape');
  await openDraft(page, 'Mine');
  await expectProgram(page, PROGRAM);
});

test('neither Check nor Share takes the run for a program that has not run', async ({ page }) => {
  await page.goto(`./?view=editor#${RUN}`);
  await typeProgram(page, `# bivouac: faults=crash timing=sync problem=consensus\n${PROGRAM}`);
  await press(page, 'check');
  await expect(page.locator('.program-error')).toContainText('line 3');
  await expect(page.locator('.program')).toContainText('belong to the program before your changes');
  await expect(page.locator('.program-check [role=status]')).toContainText('could not be checked');
  await press(page, 'share');
  await expect(page.locator('#dialog [role=alert]')).toContainText('not in the link');
});
