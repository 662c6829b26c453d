// A reader's own algorithm: the reader writes it in the editor, errors have their line, the lines
// that ran are marked, and a run that breaks it is found and opened.

import { expect, test } from '../support/test.js';
import { slowEngine } from '../support/slow-engine.js';
import { openView } from '../support/panel.js';
import { t } from '../../../www/i18n/index.js';

const WRONG = `def start(me):
    me.votes = [
    me.broadcast(me.input)
`;
const TRUSTING = `def start(me):
    if me.id == 0:
        me.broadcast(me.input)

def receive(me, message):
    me.heard = message.value
    me.decide(message.value)
`;

/** @param {import('@playwright/test').Page} page */
const hasRun = (page) => page.locator('[data-digest]').first().waitFor();

/**
 * @param {import('@playwright/test').Page} page
 * @param {string} text
 */
async function write(page, text) {
  // A program with an error shows that error instead of a run.
  await page.locator('[data-digest], .program-error').first().waitFor();
  const editor = page.getByRole('textbox', { name: 'Python program' });
  await editor.focus();
  await page.keyboard.press('ControlOrMeta+a');
  // In the editor the keys of the page's shortcuts write text.
  await page.keyboard.type('sxeg1');
  await expect(editor).toHaveText('sxeg1');
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
  await page.keyboard.press('ControlOrMeta+Enter');
}

test('a program is written, corrected, run, watched, broken and shared @main', async ({
  page,
  browser,
}) => {
  await page.goto('./#v=2&alg=om&n=4');
  await expect(page.locator('[data-verdict-name=validity]')).toBeVisible();
  await page.locator('[data-action=own-program]').click();
  await expect(page.getByRole('textbox', { name: 'Python program' })).toContainText('One line is');

  await write(page, WRONG);
  await expect(page.locator('.program-error')).toContainText('line 2, column 16');
  await write(page, TRUSTING);
  await expect(page.locator('.program-error')).toHaveCount(0);
  await expect(page).toHaveURL(/py=def/);
  await hasRun(page);

  await page.keyboard.press('Escape');
  await page.locator('[data-action=run-program]').focus();
  await page.keyboard.press('End');
  await page.keyboard.press('ArrowLeft');
  await expect(page.locator('.program-variables')).toContainText('me.heard');
  await expect(page.locator('.line-ran').first()).toContainText('me.heard');

  // Now nobody decides.
  await write(page, TRUSTING.replace('me.decide(message.value)', 'pass'));
  await expect(page).toHaveURL(/py=.*pass/);
  await hasRun(page);
  // The model is never guessed. The reader's choice becomes the first line.
  await page.locator('[data-action=check]').click();
  await expect(page.locator('[name=check-faults]')).toBeFocused();
  const choices = { faults: '1 may crash', timing: 'synchronous', problem: 'broadcast' };
  for (const [key, label] of Object.entries(choices)) {
    await page.locator(`[name=check-${key}]`).selectOption({ label });
  }
  await expect(page.locator('.cm-line').first()).toHaveText(
    '# bivouac: n=4 f=1 faults=crash timing=sync problem=broadcast',
  );
  await page.locator('[data-action=check]').click();
  await expect(page.locator('.check-heading')).toContainText('Termination is violated');

  const digest = (await page.locator('[data-digest]').first().getAttribute('data-digest')) ?? '';
  await page.locator('[data-action=share]').click();
  const link = await page.locator('#share-link').inputValue();
  const elsewhere = await browser.newPage();
  await elsewhere.goto(link);
  await expect(elsewhere.locator('[data-digest]').first()).toHaveAttribute('data-digest', digest);
  await elsewhere.close();
});

test('the table of logs shows the newest entries, and the names of the nodes', async ({ page }) => {
  const py = `def start(me):\n    me.log, me.committed = [(1, i) for i in range(40)], 39`;
  await page.goto(`./?view=diagram#v=2&alg=program&n=3&py=${encodeURIComponent(py)}`);
  const row = page.locator('.replicated-logs tbody tr').first();
  await expect(row.getByRole('cell').last()).toHaveText(/39\s+1\s+not committed/);
  await expect(row.getByRole('cell').last()).toBeInViewport();
  await expect(row.getByRole('rowheader')).toBeInViewport();
});

test('a program decides about a double spend, and the log shows what it prints', async ({
  page,
}) => {
  await page.goto('./?view=code#v=2&alg=program&n=4&faulty=0');
  await write(page, `${TRUSTING}    print('got', message.value)\n`);
  await expect(page).toHaveURL(/py=def/);
  await page.evaluate(() => {
    location.hash = 'v=2&alg=gossip&n=7&client=conflicting&gossip=flood&at=1s';
  });
  await page.locator('#tab-story').click();
  await page.locator('[data-decide=program]').click();
  await page.locator('#tab-code').click();
  await expect(page).toHaveURL(/alg=program&n=7&inputs=[ab,]{13}.*py=def.*got/);
  await expect(page.locator('.cm-content')).toContainText("print('got'");
  await hasRun(page);
  await page.locator('.track[aria-disabled=false]').press('End');
  await openView(page, 'events');
  await expect(page.locator('.log-list')).toContainText(/Node \d printed “got [ab]”/);
});

test('a program of the library is explained, and an edit makes it your own', async ({ page }) => {
  await page.goto('./?view=code#v=2&alg=raft&n=5');
  await expect(page.locator('.cm-content')).toContainText('# Raft');
  await page.locator('.task summary', { hasText: 'How it works' }).click();
  await expect(page.locator('.task .sources')).toContainText('Ongaro');
  await page.locator('.cm-content').press('ControlOrMeta+End');
  await page.keyboard.insertText('# Mine');
  await page.keyboard.press('Control+Enter');
  await expect(page).toHaveURL(/alg=program&n=5.*strategy=crash.*py=.*Mine/);
});

test('a text that is written while a program runs stays', async ({ page }) => {
  await page.goto('./?view=code#v=2&alg=program&n=4&faulty=0');
  const digest = page.locator('[data-digest]').first();
  await digest.waitFor();
  const before = (await digest.getAttribute('data-digest')) ?? '';
  await write(page, TRUSTING);
  await page.keyboard.type('# and then');
  await expect(digest).not.toHaveAttribute('data-digest', before);
  await expect(page).toHaveURL(/py=def/);
  await expect(page.getByRole('textbox', { name: 'Python program' })).toContainText('# and then');
});

test('what was written stays while other views and scenarios are open', async ({ page }) => {
  await page.goto('./?view=code#v=2&alg=program&n=4&faulty=0');
  await write(page, TRUSTING);
  await expect(page).toHaveURL(/py=def/);
  const editor = page.getByRole('textbox', { name: 'Python program' });
  await hasRun(page);
  await page.keyboard.type('# not run yet');
  await openView(page, 'spacetime');
  await openView(page, 'code');
  await expect(editor).toContainText('# not run yet');
  await page.evaluate(() => {
    location.hash = 'v=2&alg=om&n=4&t=1&view=code';
  });
  await expect(page.locator('.algorithm')).toContainText('commander');
  await page.locator('[data-action=own-program]').click();
  await expect(editor).toContainText('me.heard = message.value');
  await expect(editor).toContainText('# not run yet');
});

test('a run that ends late does not replace a newer program in the editor', async ({ page }) => {
  await slowEngine(page, 800);
  await page.goto('./?view=code#v=2&alg=program&n=4&faulty=0');
  await write(page, TRUSTING);
  await expect(page).toHaveURL(/py=def/);
  await page.keyboard.insertText('# newer');
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(page).toHaveURL(/newer/);
  await hasRun(page);
  await expect(page.getByRole('textbox', { name: 'Python program' })).toContainText('# newer');
});

test('the first run does not replace what was typed while it was computed', async ({ page }) => {
  await slowEngine(page, 2000);
  await page.goto('./?view=code#v=2&alg=program&n=4&faulty=0');
  const editor = page.getByRole('textbox', { name: 'Python program' });
  await editor.click();
  await page.keyboard.insertText('# early');
  await hasRun(page);
  await expect(editor).toContainText('# early');
});

test('if the editor cannot be loaded, the page says so', async ({ page }) => {
  await page.route('**/assets/editor-*.js', (route) => route.abort());
  await page.goto('./?view=code#v=2&alg=program&n=4');
  await expect(page.getByText(t('markup-load-failed'))).toBeVisible();
});
