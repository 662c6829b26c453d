// Every algorithm, built in or of the library, and the longest program, by every way to use it.
// Each way takes what the one before gave to the reader, and must show the run that the native
// command computed.

import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { expect, test } from './support/test.js';
import { describe } from '../page/support/core.js';
import { IS_LONG } from '../page/support/level.js';
import { longestProgram } from '../page/support/longest-program.js';
import { saved, watchSaves } from './support/downloads.js';
import { built } from './support/site.js';

/** @import { FrameLocator, Page } from '@playwright/test' */

const OTHER = 'v=2&alg=om&n=2';
/** Without `--long`, only these run: the ways do not depend on the algorithm. */
const SAMPLE = ['om', 'raft', 'longest.py'];

/** @type {{ name: string, program?: string }[]} */
const CASES = [
  ...describe().algorithms.map(({ name }) => ({ name })),
  { name: 'longest.py', program: longestProgram() },
].filter(({ name }) => IS_LONG || SAMPLE.includes(name));

/**
 * @param {string[]} args
 * @returns {{ scenario: string, digest: string }}
 */
const command = (...args) =>
  JSON.parse(
    execFileSync(built('debug/bivouac'), ['run', ...args, '--format', 'json'], {
      encoding: 'utf8',
    }),
  );

/**
 * @param {Page | FrameLocator} page
 * @param {string} digest
 */
async function expectRun(page, digest) {
  await expect(page.locator('[data-digest]').first()).toHaveAttribute('data-digest', digest);
  await expect(page.locator('.notice[data-code^=E_]')).toHaveCount(0);
}

/**
 * Loads the page anew, so that the run before cannot pass for the next one.
 * @param {Page} page
 * @param {string} address
 */
async function visit(page, address) {
  await page.goto('about:blank');
  await page.goto(address);
}

/**
 * Drops a file on a page that shows another run.
 * @param {Page} page
 * @param {string} name
 * @param {string} text
 */
async function dropFile(page, name, text) {
  await visit(page, `./#${OTHER}`);
  await page.locator('[data-digest]').first().waitFor();
  await page.evaluate(
    (file) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([file.text], file.name));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
    },
    { name, text },
  );
}

/**
 * @param {Page} page
 * @returns {Promise<string>} the link of the Share dialog, which stays open
 */
async function share(page) {
  await page.locator('[data-action=share]').click();
  return page.getByRole('textbox', { name: 'Link', exact: true }).inputValue();
}

/**
 * Lets node 0 crash at the start.
 * @param {Page} page
 * @param {string} scenario
 */
async function crashNode(page, scenario) {
  await page.keyboard.press('Home');
  await page.locator('.stage-canvas').focus();
  await page.keyboard.press('ArrowRight');
  await page.locator('[data-fault=crash]').click();
  await expect(page.locator('[data-fault=restart]')).toBeEnabled();
  await page.keyboard.press('Escape');
  await expectRun(page, command(`${scenario}&schedule=crash-0-at-0ms`).digest);
}

/**
 * @param {string} link
 * @returns {string} a lesson that shows this run
 */
const lessonWith = (link) => `# A lesson\n\nAbout a run.\n\n## The run\n
::run{scenario="${link}"}\n\nWatch it.\n`;

for (const { name, program } of CASES) {
  test(`${name} is the same run by every way to use it`, async ({ page }, info) => {
    if (program) writeFileSync(info.outputPath(name), program);
    const { scenario, digest } = program
      ? command(info.outputPath(name), 'n=5')
      : command(`alg=${name}&n=5`);
    await watchSaves(page);

    const { link, file, embedCode } = await test.step('the scenario of the command', async () => {
      await page.goto(`./#${scenario}`);
      await expectRun(page, digest);
      const link = await share(page);
      if (!program) expect(link).toMatch(new RegExp(`&alg=${name}&.{0,40}$`));
      await expect(page.locator('[data-share-long]')).toHaveCount(link.length > 2000 ? 1 : 0);
      if (link.length <= 2000) await page.locator('[data-action=export]').click();
      const file = await saved(page, () => page.locator('[data-take=bivouac]').click());
      await page.locator('[data-action=embed]').click();
      return { link, file, embedCode: await page.locator('#embed-code').inputValue() };
    });
    const fragment = new URL(link).hash.slice(1);

    await test.step('link', async () => {
      await visit(page, link);
      await expectRun(page, digest);
      expect(command(link).digest).toBe(digest);
    });
    await test.step('crash of a node', () => crashNode(page, scenario));
    await test.step('file and reload', async () => {
      await dropFile(page, file.name, file.bytes.toString());
      await expectRun(page, digest);
      await expect.poll(() => page.evaluate(() => location.hash)).toBe(`#${scenario}`);
      await page.reload();
      await expectRun(page, digest);
    });
    await test.step('lesson', async () => {
      await dropFile(page, 'lesson.md', lessonWith(fragment));
      await expectRun(page, digest);
      await visit(page, await share(page));
      await expect(page.locator('#lesson h2')).toHaveText('The run');
      await expectRun(page, digest);
    });
    await test.step('embed', async () => {
      await page.goto('./hosts/empty.html');
      await page.setContent(embedCode);
      await expectRun(page.frameLocator('iframe'), digest);
    });
  });
}
