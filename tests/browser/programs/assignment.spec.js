// A student opens an assignment, sees a case fail, repairs the program and gets all points. A
// lecturer turns a file into a link.

import { readFileSync } from 'node:fs';
import { expect, test } from '../support/test.js';

/** @param {string} path from the top of the repository */
const read = (path) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');

/** @param {import('@playwright/test').Page} page */
const partsOf = (page) => ({
  task: page.locator('.task'),
  editor: page.getByRole('textbox', { name: 'Python program' }),
  button: page.locator('[data-action=check]'),
  status: page.locator('.workbench .check-result'),
  cases: page.locator('.assignment-cases > li'),
});

test('a student goes from the starting code to all points', async ({ page }) => {
  const { task, editor, button, status, cases } = partsOf(page);
  await page.goto('./#assignment=floodset');
  await expect(task).toContainText('Write FloodSet');
  await button.click();
  await expect(status).toContainText('Points: 1 of 10.');
  await expect(cases.first()).toHaveAttribute('data-result', 'passed');
  await expect(cases.first()).toBeInViewport();

  // The first failed case opens by itself.
  await expect(page).toHaveURL(/n=3.*schedule=crash/);
  await cases
    .nth(2)
    .getByRole('button', { name: 'The property “agreement” was violated.' })
    .click();
  await expect(page).toHaveURL(/n=4.*schedule=crash/);
  await expect(page.locator('.spacetime .story')).toContainText('crashes');
  await expect(status).toContainText('Points: 1 of 10.');

  await editor.press('ControlOrMeta+a');
  await page.keyboard.insertText(read('tests/data/assignments/solutions/floodset.py'));
  await expect(cases.first()).toHaveAttribute('data-result', 'unknown');
  await page.reload();
  await expect(editor).toContainText('passes on each value once');
  await expect(task).toContainText('Write FloodSet');
  // The link opens the draft, too.
  await page.goto('about:blank');
  await page.goto('./#assignment=floodset');
  await expect(editor).toContainText('passes on each value once');
  await button.click();
  await expect(status).toContainText('Points: 10 of 10.', { timeout: 120_000 });
});

test('a violated property shows the nodes, and another program leaves the assignment', async ({
  page,
}) => {
  const { task, editor, button, cases } = partsOf(page);
  await page.goto('./#assignment=raft-election');
  await expect(editor).toContainText('import random');
  await editor.press('ControlOrMeta+a');
  await page.keyboard.insertText("def start(me): me.role, me.term = 'king', me.id");
  await button.click();
  await expect(cases.first()).toContainText('The property “fields are valid” was violated.');
  await expect(page.locator('.check-heading')).toContainText("Node 2 now has role='king', term=2.");

  await page.goto('./#v=2&alg=leader&n=4&view=code');
  await expect(task).toContainText('How it works');
  await expect(cases).toHaveCount(0);
  await page.locator('[data-action=show-drafts]').click();
  await expect(page.locator('[data-action=open-draft]')).toContainText("Raft's leader election");
});

test('each assignment of the page opens from Learn', async ({ page }) => {
  await page.goto('./#v=2&alg=om&n=4');
  const titles = { floodset: 'FloodSet', 'double-spend': 'payment', 'raft-election': 'Raft' };
  for (const [name, title] of Object.entries(titles)) {
    await page.locator('[data-action=lessons]').click();
    await page.locator(`[data-assignment=${name}]`).click();
    await expect(partsOf(page).task.locator('> summary')).toContainText(title);
  }
});

test('a file becomes a link, and its long case can be stopped', async ({ page }) => {
  const { task, button, status, cases } = partsOf(page);
  const source = `title = 'Long'\ntask = 'Wait.'\nstart = 'pass'\n[[case]]\nname = 'Long'
points = 1\nruns = 1000000\nmodel = 'n=60 faults=crash timing=sync problem=custom'`;
  await page.addInitScript(() => {
    navigator.clipboard.writeText = async (copied) => void Object.assign(window, { copied });
  });
  /** @param {string} text */
  const open = (text) =>
    page
      .locator('#more input[type=file]')
      .setInputFiles({ name: 'a.toml', mimeType: 'text/plain', buffer: Buffer.from(text) });
  await page.goto('./#v=2&alg=om&n=4');
  await open(source.replace('points', 'pionts'));
  await expect(page.locator('.notice')).toContainText('error on line 6');
  await open(source);
  await page.locator('[data-action=assignment-link]').click();
  const link = await page.evaluate(() => Reflect.get(window, 'copied'));

  await page.goto('about:blank');
  await page.goto(link.slice(0, -30));
  await expect(page.locator('.notice')).toContainText('incomplete or damaged');
  await page.goto(link);
  await expect(task).toContainText('Wait.');
  await expect(task.getByRole('button')).toHaveText(['Open starting code']);
  await button.click();
  await expect(page.locator('.workbench progress')).toHaveAttribute('value', /[1-9]/);
  await button.click();
  await expect(status).toContainText('stopped');
  await expect(cases).toHaveAttribute('data-result', 'unknown');
});

test('a task is Markdown, and stays readable if that has a mistake', async ({ page }) => {
  const { task } = partsOf(page);
  /** @param {string} text */
  function open(text) {
    const source = `title = 'T'\ntask = '''${text}'''\nstart = 'pass'\n[[case]]\nname = 'C'
points = 1\nmodel = 'n=3 faults=crash timing=sync problem=custom'`;
    const file = { name: 'a.toml', mimeType: 'text/plain', buffer: Buffer.from(source) };
    return page.locator('#more input[type=file]').setInputFiles(file);
  }
  await page.goto('./#v=2&alg=om&n=4');
  await open('1. **Read** [the paper](https://example.org/).\n2. Assume $n > 2f$. <i>Why?</i>');
  await expect(task.locator('ol strong')).toHaveText('Read');
  await expect(task.getByRole('link')).toHaveAttribute('href', 'https://example.org/');
  await expect(task.locator('math mn')).toHaveText('2');
  await expect(task).toContainText('<i>Why?</i>');

  for (const [text, problem] of [
    ['[Start](javascript:alert(1))', 'is not allowed. A URL must'],
    ['Assume $\\nothing$.', 'could not be parsed'],
    [`${'> '.repeat(20)}Deep.`, 'nested too deeply'],
  ]) {
    await open(text);
    await expect(task.locator('.lesson-problems')).toContainText(problem);
    await expect(task).toContainText(text);
    await expect(task.getByRole('link')).toHaveCount(0);
  }
});
