// Nothing that a reader types is lost. The tests type, leave the page in some way, and then look
// for the text where a reader would.

import { t } from '../../../www/i18n/index.js';
import { expect, test } from '../support/test.js';
import { saved, watchSaves } from '../support/downloads.js';
import { openView } from '../support/panel.js';

/** @import { Page } from '@playwright/test' */

const RUN = 'v=2&alg=program&n=4&faulty=0';
/** It has an error. */
const PROGRAM = '# Mine\ndef start(me';
const LINE = 'me.broadcast(';

/**
 * @param {Page} page
 * @param {string} action
 */
const press = (page, action) => page.locator(`[data-action=${action}]:visible`).click();
/**
 * @param {Page} page
 * @param {string} action
 */
const choose = (page, action) => press(page, 'more').then(() => press(page, action));
/**
 * @param {Page} page
 * @param {string} fragment
 */
const follow = (page, fragment) =>
  page.evaluate((hash) => {
    location.hash = hash;
  }, fragment);
/** @param {Page} page */
const hasRun = (page) => page.locator('[data-digest]').first().waitFor({ state: 'attached' });
/** Waits for a run, or for the error that a program shows instead. */
const hasOpened = (/** @type {Page} */ page) =>
  page.locator('[data-digest], .notice, .program-error').first().waitFor({ state: 'attached' });
const lineField = (/** @type {Page} */ page) => page.locator('.missing-line input');
const titles = (/** @type {Page} */ page) => page.locator('.draft-list b');
/**
 * @param {Page} page
 * @param {string} text
 */
const expectProgram = (page, text) => expect(page.locator('.cm-line')).toHaveText(text.split('\n'));
/**
 * @param {Page} page
 * @param {string} name
 * @param {string | Buffer} content
 */
const openFile = (page, name, content) =>
  page
    .locator('#more input[type=file]')
    .setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(content) });

/**
 * @param {Page} page
 * @param {string} text
 */
async function typeProgram(page, text) {
  await hasOpened(page);
  await page.locator('.cm-content').click();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type(text);
  await expectProgram(page, text);
}

/**
 * @param {Page} page
 * @param {string} title
 */
async function openDraft(page, title) {
  await choose(page, 'drafts');
  await titles(page).getByText(title).click();
}

/** @param {Page} page */
async function expectAll(page) {
  await hasOpened(page);
  await openDraft(page, 'Mine');
  await expectProgram(page, PROGRAM);
  // A link to the address that the page still has would do nothing.
  await expect(page).not.toHaveURL(/lesson=/);
  await follow(page, 'lesson=own-rule.3');
  await expect(lineField(page)).toHaveValue(LINE);
}

test('a program and a line of a lesson outlast every way to leave them', async ({
  page,
  context,
}) => {
  /** @type {Record<string, () => Promise<unknown>>} */
  const ways = {
    reload: () => page.reload(),
    async back() {
      await page.evaluate(() => history.back());
      await expect(lineField(page)).toBeHidden();
    },
    async 'another document'() {
      await openDraft(page, 'Mine');
      await follow(page, 'v=2&alg=leader&n=4&view=code');
      await expect(page.locator('.cm-content')).toContainText('They trust it');
      await typeProgram(page, '# Other');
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
      await page.locator('[name=language]').selectOption('de');
      await expect(page.locator('html')).toHaveAttribute('lang', 'de');
    },
  };
  await page.goto(`./?view=code#${RUN}`);
  await typeProgram(page, PROGRAM);
  await page.reload();
  await openView(page, 'code');
  await expectProgram(page, PROGRAM);
  await follow(page, 'lesson=own-rule.3');
  await lineField(page).fill(LINE);
  for (const [name, leave] of Object.entries(ways)) {
    await test.step(name, () => leave().then(() => expectAll(page)));
  }
});

test('a deleted draft can be brought back', async ({ page }) => {
  await page.goto(`./?view=code#${RUN}`);
  await typeProgram(page, PROGRAM);
  await press(page, 'show-drafts');
  await press(page, 'delete-draft');
  await expect(titles(page)).toHaveCount(0);
  await page.keyboard.press('Enter');
  await expect(titles(page)).toHaveText(['Mine']);
});

test('replacing the whole text starts a draft, and Undo returns to the old one', async ({
  page,
}) => {
  const nodes = page.locator('#stage [role=option]');
  await page.goto(`./?view=code#${RUN}`);
  await press(page, 'new-program');
  await expect(nodes).toHaveCount(3);
  await openView(page, 'story');
  await page.locator('[data-control=n] [data-step=more]').click();
  await openView(page, 'code');
  await expect(page.locator('.cm-line').first()).toContainText('n=4 f=1');
  await page.locator('.cm-content').press('ControlOrMeta+a');
  await page.keyboard.insertText('# bivouac: n=6\n# Pasted\n');
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(nodes).toHaveCount(6);
  await page.keyboard.press('ControlOrMeta+z');
  await expect(nodes).toHaveCount(4);
  await press(page, 'show-drafts');
  await expect(titles(page)).toHaveCount(2);
  await expect(titles(page).filter({ hasText: /^(Pasted|My algorithm)$/ })).toHaveCount(2);
});

test('the focus stays on its draft when another tab adds one', async ({ page, context }) => {
  await page.goto(`./?view=code#${RUN}`);
  await typeProgram(page, PROGRAM);
  await press(page, 'show-drafts');
  await page.locator('[data-action=delete-draft]').focus();
  const second = await context.newPage();
  await second.goto('./?view=code#v=2&alg=leader&n=4');
  await typeProgram(second, '# Other');
  await page.bringToFront();
  await expect(titles(page)).toHaveText(['Other', 'Mine']);
  await page.keyboard.press('Enter');
  await expect(titles(page)).toHaveText(['Other']);
});

test('two tabs that change one program each keep their text @firefox', async ({
  page,
  context,
}) => {
  await page.goto(`./?view=code#${RUN}`);
  await typeProgram(page, PROGRAM);
  const second = await context.newPage();
  await second.goto('./#v=2&alg=om&n=4');
  await press(second, 'own-program');
  await expectProgram(second, PROGRAM);
  await typeProgram(second, '# Second');
  await page.bringToFront();
  await typeProgram(page, '# First');
  await second.bringToFront();
  await second.reload();
  await openView(second, 'code');
  await expectProgram(second, '# Second');
  await press(second, 'show-drafts');
  await expect(titles(second)).toHaveText(['First', 'Second', 'Mine']);
});

test('without storage the page offers a file, which opens again @firefox', async ({
  page,
  context,
}) => {
  await watchSaves(page);
  await page.addInitScript(() =>
    Object.defineProperty(window, 'localStorage', {
      get() {
        throw new DOMException('blocked', 'SecurityError');
      },
    }),
  );
  await page.goto(`./?view=code#${RUN}`);
  await typeProgram(page, PROGRAM);
  await expect(page.locator('#unsaved')).toContainText('Your work could not be saved');
  const mayLeave = () =>
    page.evaluate(() => dispatchEvent(new Event('beforeunload', { cancelable: true })));
  expect(await mayLeave()).toBe(false);
  const { bytes } = await saved(page, () => page.getByRole('button', { name: 'mine.py' }).click());
  expect(await mayLeave()).toBe(true);
  expect(String(bytes)).toBe(PROGRAM);

  const other = await context.newPage();
  await other.goto('./#v=2&alg=om&n=4');
  await hasRun(other);
  await openFile(other, 'mine.py', bytes);
  await expectProgram(other, PROGRAM);
  await expect(other.locator('.program-error')).toContainText('line 2');
});

test('a dropped Python file runs, and Share saves it again', async ({ page }) => {
  const program = '# From a file\ndef start(me):\n    me.decide(me.input)\n';
  await watchSaves(page);
  await page.goto(`./?view=code#${RUN}`);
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
  await press(page, 'share');
  await press(page, 'export');
  const file = await saved(page, () => page.locator('[data-take=py]').click());
  expect([file.name.slice(-3), String(file.bytes)]).toEqual(['.py', program]);
  await page.keyboard.press('Escape');
  await openDraft(page, 'Mine');
  await expectProgram(page, PROGRAM);
});

test('an edit of the library is only a draft, until Share or the Code tab runs it', async ({
  page,
}) => {
  const [link, editor] = [page.locator('#share-link'), page.locator('.cm-content')];
  await page.goto('./#v=2&alg=leader&n=4&view=code');
  await hasRun(page);
  await editor.press('ControlOrMeta+End');
  await page.keyboard.insertText('# An edit');
  await expect(page.locator('[data-action=run-draft]')).toBeVisible();

  await page.reload();
  await expect(editor).toContainText('They trust it');
  await expect(editor).not.toContainText('An edit');
  await press(page, 'show-draft');
  await expect(editor).toContainText('An edit');

  await press(page, 'share');
  await expect(link).toHaveValue(/alg=leader/);
  await press(page, 'share-run');
  await expect(link).not.toHaveValue(/alg=leader/);
  await expect(link).toBeVisible();
  await expect(page).toHaveURL(/An%20edit/);
  await expect(page.locator('[data-action=share-run], [data-action=run-draft]')).toHaveCount(0);
});

test('a program with an error cannot be checked, but shared to ask for help', async ({
  page,
  browser,
}) => {
  const program = `# bivouac: faults=crash timing=sync problem=consensus\n${PROGRAM}`;
  await page.goto(`./?view=code#${RUN}`);
  await typeProgram(page, program);
  await press(page, 'check');
  await expect(page.locator('.program-error')).toContainText('line 3');
  await expect(page.locator('[data-verdict]')).toHaveCount(0);
  await expect(page.locator('.workbench .check-result')).toContainText('could not be checked');

  await press(page, 'share');
  const friend = await browser.newPage();
  await friend.goto(await page.locator('#share-link').inputValue());
  await expectProgram(friend, program);
  await expect(friend.locator('.program-error')).toContainText('line 3');
  await friend.close();
});

test('Undo in the editor outlasts a visit to another tab', async ({ page }) => {
  await page.goto(`./?view=code#${RUN}`);
  await typeProgram(page, '# Mine\n# precious');
  await page.keyboard.press('Shift+Home');
  await page.keyboard.press('Delete');
  await page.locator('#tab-story').click();
  await expect(page.locator('.cm-content')).toHaveCount(0);
  await page.locator('#tab-code').click();
  await page.locator('.cm-content').press('ControlOrMeta+z');
  await expectProgram(page, '# Mine\n# precious');
});

test('a reload does not make the user’s own program one from a link', async ({ page }) => {
  await page.goto(`./?view=code#${RUN}`);
  await typeProgram(page, 'def start(me): pass');
  await press(page, 'run-draft');
  await expect(page).toHaveURL(/%20pass/);
  await page.locator('.cm-content').pressSequentially(' # later');
  await page.reload();
  await press(page, 'close-draft');
  await page.locator('.cm-content').press('ControlOrMeta+End');
  await page.keyboard.insertText(' # other');
  await press(page, 'show-drafts');
  await expect(titles(page)).toHaveCount(2);
  await expect(page.locator('.draft-list')).not.toContainText(t('drafts-from-link'));
});
