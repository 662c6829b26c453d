// The editor helps: 80 columns fit, it completes and explains, it shows errors while the reader
// types, and an error leads to its line, its node and its moment.

import { expect, test } from '../support/test.js';
import { scenarioWith } from '../../../www/scenario/text.js';

/** @import { Page } from '@playwright/test' */

const PROGRAM = `# ${'x'.repeat(78)}
def share(me):
    return 6 // (me.id - 2)

def start(me):
    me.votes = []
    me.broadcast(me.input, term=1)
    me.wake_in(900 + me.id)

def receive(me, message):
    me.votes.append(message.value)

def wake(me, name):
    print('woke', me.id)
    me.tried = True
    me.share = share(me)
`;

/** @type {string[]} */
let blocked = [];

test.beforeEach(({ page }) => {
  blocked = [];
  page.on('console', (message) => {
    if (/Content.Security.Policy|Trusted/i.test(message.text())) blocked.push(message.text());
  });
  page.on('pageerror', (error) => blocked.push(error.message));
});
test.afterEach(() => expect(blocked).toEqual([]));

/**
 * @param {Page} page
 * @returns the editor, with the cursor at its end
 */
async function open(page) {
  await page.goto(`./?view=code#${scenarioWith({ alg: 'program', n: 4, py: PROGRAM })}`);
  await expect(page.locator('.program-error')).toBeVisible();
  const editor = page.locator('.cm-content');
  await expect(editor).toContainText('def share');
  await editor.press('ControlOrMeta+End');
  await expect(page.locator('.cm-line').last()).toBeInViewport();
  return editor;
}

test('80 columns fit into a line', async ({ page }) => {
  await open(page);
  const height = async (/** @type {number} */ index) =>
    (await page.locator('.cm-line').nth(index).boundingBox())?.height;
  for (const size of [
    { width: 1280, height: 800 },
    { width: 1440, height: 900 },
  ]) {
    await page.setViewportSize(size);
    await expect.poll(async () => Number(await height(0)) / Number(await height(1))).toBeCloseTo(1);
  }
});

test('me. and message. are completed and explained', async ({ page }) => {
  const editor = await open(page);
  const options = page.getByRole('listbox', { name: 'Completions' }).getByRole('option');
  await page.keyboard.type('    me.');
  await expect(options).toContainText(['share', 'tried', 'votes', 'broadcast(value=None']);
  await page.keyboard.type('dec');
  await expect(options).toHaveText(['decide(value)']);
  await expect(page.locator('.cm-completionInfo')).toContainText('decision cannot be changed');
  await options.click();
  await page.keyboard.type('(message.te');
  await expect(options).toHaveText(['term']);
  await options.click();
  await expect(editor).toContainText('me.decide(message.term');
});

test('an error shows while typing, and goes when it is corrected', async ({ page }) => {
  const editor = await open(page);
  const error = page.locator('.program-error');
  const before = await editor.boundingBox();
  await page.keyboard.insertText('    shares(me)');
  await expect(error).toContainText('Perhaps you mean “share”');
  await expect(page.locator('.cm-lintRange-error')).toHaveText('shares');
  expect((await editor.boundingBox())?.y).toBe(before?.y);
  await page.getByRole('button', { name: 'Go to line 17' }).click();
  for (let i = 0; i < 'shares'.length; i++) await page.keyboard.press('Delete');
  await page.keyboard.insertText('print');
  await expect(error).not.toContainText('NameError');
  await expect(page.locator('.cm-lintRange-error')).toHaveCount(0);
});

test('an error has a traceback, and leads to its node and its moment', async ({ page }) => {
  await open(page);
  const error = page.locator('.program-error');
  await expect(error).toContainText('Node 2 stopped with an error at 902 ms.');
  await expect(error).toContainText('ZeroDivisionError');
  await expect(error.getByRole('listitem')).toHaveText([
    'line 16 in wake me.share = share(me)',
    'line 3 in share return 6 // (me.id - 2)',
  ]);
  await error.getByRole('button', { name: 'line 3 in share' }).click();
  await expect(page.locator('.cm-activeLine')).toContainText('return 6');

  await page.locator('[data-action=error-moment]').click();
  await expect(page.locator('.workbench-more')).toContainText(/Variables: node 2/i);
  await expect(page.locator('.program-variables dt')).toContainText([
    'me.votes',
    'me.tried',
    'me.id',
  ]);
  await expect(page.locator('.line-ran.line-failed')).toContainText('return 6');
  await expect(page.locator('.program-printed li')).toHaveCount(3);
  await page.keyboard.press('Home');
  await expect(page.locator('.program-printed li')).toHaveCount(0);
});

test('on a Mac, both Ctrl+Enter and Command+Enter run the program', async ({ page }) => {
  await page.addInitScript(() =>
    Object.defineProperty(navigator, 'platform', { value: 'MacIntel' }),
  );
  await page.goto(`./?view=code#${scenarioWith({ alg: 'program', n: 4, py: PROGRAM })}`);
  const editor = page.locator('.cm-content');
  for (const key of ['Control', 'Meta']) {
    await editor.pressSequentially(`# ${key} `);
    await editor.press(`${key}+Enter`);
    await page.waitForURL(({ hash }) => hash.includes(key));
  }
});
