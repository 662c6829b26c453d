// What a lecturer does: writes a lesson with a preview, sees mistakes with their lines, shares the
// lesson as a link, shows it with a clicker, also on a slide, and puts it on a learning platform.

import { expect, test } from './support/test.js';
import { strFromU8, unzipSync } from 'fflate';
import { unpack } from '../../www/platform/packed-text.js';
import { lessonIn } from '../../www/store/link.js';
import { withoutNotes } from '../../www/lessons/notes.js';
import { lessonText, NOTES, question } from '../page/support/homework.js';
import { saved, watchSaves } from './support/downloads.js';
import { onPlatform } from './support/platform.js';

/** @import { Locator, Page } from '@playwright/test' */

const MARKUP = '<b data-markup onfocus="alert(1)" autofocus>x</b>';
const STEPS = 10;
const LAST = `Step ${STEPS} of ${STEPS}`;

/** The address follows the editor after a pause, so this waits until it has the whole text.
 * @param {Page} page @returns {Promise<string>} the fragment that opens the first step */
async function linkOfText(page) {
  const packed = () => lessonIn(new URL(page.url()).hash.slice(1))?.packed ?? '';
  const text = await page.locator('.lesson-editor > textarea').inputValue();
  await expect.poll(() => unpack(packed(), Infinity)).toBe(withoutNotes(text));
  return `#lesson-text=${packed()}.1`;
}

test('a lesson is written on the page, and its link opens it in a frame', async ({ page }) => {
  await page.goto('./#v=1&alg=om&n=5&t=1');
  await expect(page.locator('[data-digest]').first()).toBeVisible();
  await page.locator('[data-action=more]').click();
  await page.locator('[data-action=lessonEditor]').click();
  const text = page.locator('.lesson-editor > textarea');
  const heading = page.locator('#lesson h2');
  await expect(heading).toHaveText('First step');
  await expect(text).toBeFocused();

  // Markup is shown as text everywhere.
  const begun = await text.inputValue();
  const [run] = begun.match(/::run.*/) ?? [];
  await text.fill(
    `# ${MARKUP}\n\n${MARKUP}\n\n## ${MARKUP}\n\n${run}\n\n${MARKUP}\n\n` +
      `:::question{ask="agreement"}\n${MARKUP}\n\n- \`held\` ${MARKUP}\n\n  ${MARKUP}\n\n` +
      `- \`violated\` ${MARKUP}\n\n  ${MARKUP}\n:::`,
  );
  await expect(heading).toHaveText(MARKUP);
  await expect(page.locator('#lesson .answer').first()).toHaveText(MARKUP);
  await expect(page.locator('[data-markup]')).toHaveCount(0);
  await text.fill(begun);
  await expect(heading).toHaveText('First step');
  await text.press('ControlOrMeta+End');

  // The preview follows the text while the lecturer writes.
  for (const word of ['One', 'Two']) {
    await page.keyboard.type(`${word}.`);
    await expect(page.locator('#lesson .lesson-text')).toContainText(`${word}.`);
  }
  await page.locator('[data-part=question]').click();
  await expect(page.locator('#lesson .answer')).toHaveCount(2);

  // A mistake is reported, and the text stays as it was typed.
  await text.press('ControlOrMeta+End');
  await page.keyboard.type('::film');
  await expect(page.locator('.lesson-problems')).toContainText('Line 23');
  await expect(text).toHaveValue(/::film$/);
  for (let i = 0; i < '::film'.length; i += 1) await page.keyboard.press('Backspace');
  await expect(page.locator('.lesson-problems')).toBeHidden();

  await page.goto(`./embed.html?controls=basic${await linkOfText(page)}`);
  await expect(heading).toHaveText('First step');
  await page.locator('[data-answer=held]').click();
  await page.locator('[data-action=to-end]').click();
  await expect(page.locator('#lesson .outcome')).toContainText('Say why');
});

test('a package is made from the text as it is, also before the preview shows it', async ({
  page,
}) => {
  await watchSaves(page);
  await page.goto('./#v=1&alg=om&n=4&t=1');
  await page.locator('[data-digest]').first().waitFor();
  await page.locator('[data-action=more]').click();
  await page.locator('[data-action=lessonEditor]').click();
  await expect(page.locator('#lesson h2')).toHaveText('First step');
  const { name } = await saved(page, () =>
    page.locator('.lesson-editor').evaluate((editor) => {
      const text = /** @type {HTMLTextAreaElement} */ (editor.querySelector('textarea'));
      text.value = text.value.replace(/^# .*/, '# Homework');
      for (const button of ['[data-part=question]', '[data-action=save-scorm]']) {
        /** @type {HTMLElement} */ (editor.querySelector(button)).click();
      }
    }),
  );
  expect(name).toMatch(/^homework-scorm/i);
});

/** Writes a lecture of ten steps with the buttons of the page: a question in the first step, and a
 * goal in the last one.
 * @param {Page} page @returns {Promise<{ address: string, files: Record<string, Uint8Array> }>} its
 *   link, and its package for learning platforms */
async function writeLecture(page) {
  await page.goto('./#v=1&alg=om&n=5&t=2&m=2&messengers=each');
  await page.locator('[data-digest]').first().waitFor();
  await page.locator('[data-action=more]').click();
  await page.locator('[data-action=lessonEditor]').click();
  const text = page.locator('.lesson-editor > textarea');
  const position = page.locator('#lesson .lesson-position');
  for (const part of ['question', ...Array(STEPS - 1).fill('step'), 'goal', 'notes']) {
    // Waits for the preview before the goal is added, so that the preview has an older text.
    if (part === 'goal') await expect(position).toHaveAttribute('aria-label', LAST);
    await text.press('ControlOrMeta+End');
    await page.locator(`[data-part=${part}]`).click();
  }
  const { bytes } = await saved(page, () => page.locator('[data-action=save-scorm]').click());
  return { address: await linkOfText(page), files: unzipSync(bytes) };
}

/** Shows a lecture with Page Down alone. @param {Page} page @param {Locator} lesson */
async function present(page, lesson) {
  const next = () => page.keyboard.press('PageDown');
  const outcome = lesson.locator('.outcome');
  await expect(lesson.locator('.answer').first()).toBeEnabled();
  await next();
  await expect(lesson.locator('[data-action=to-end]')).toBeVisible();
  await next();
  await expect(outcome).toContainText('The answer');
  for (let step = 2; step <= STEPS; step++) {
    await next();
    await expect(lesson.locator('.lesson-position')).toHaveAttribute(
      'aria-label',
      `Step ${step} of ${STEPS}`,
    );
  }
  await next();
  await expect(lesson.locator('[data-action=to-end]')).toBeVisible();
  await next();
  await expect(outcome).toContainText('Goal reached');
}

test('a lecture is written, shown with a clicker, put on a slide and marked', async ({ page }) => {
  await watchSaves(page);
  const { address, files } = await writeLecture(page);
  expect(await unpack(address.split(/[=.]/)[1], Infinity)).not.toContain('Only you see this');
  expect(strFromU8(files['scenario.js'])).toContain(address.slice(1));
  await page.goto('about:blank');
  await page.goto(`./${address}`);
  await present(page, page.locator('#lesson'));

  // On a slide, the clicker leads through the lecture and back to the slides.
  await page.goto('./examples/slides.html');
  await page
    .locator('iframe')
    .nth(2)
    .evaluate((frame, hash) => {
      const [source] = /** @type {HTMLElement} */ (frame).dataset.src?.split('#') ?? [];
      frame.setAttribute('data-src', source + hash);
    }, address);
  const slide = page.locator('.slides > section.present h3');
  const titles = ['Two of seven lie', 'Two of four lie', 'A question for the audience'];
  for (const title of titles) {
    await page.keyboard.press('PageDown');
    await expect(slide).toHaveText(title);
  }
  const frame = page.frameLocator('section.present iframe');
  await expect(frame.locator('[data-digest]').first()).toBeAttached();
  await present(page, frame.locator('#lesson'));
  await page.keyboard.press('PageDown');
  await expect(slide).toHaveText('Back to the slides');

  await onPlatform(page, files, async ({ told, scene }) => {
    await scene.locator('[data-answer=held]').click();
    await scene.locator('[data-action=to-end]').click();
    await expect.poll(async () => (await told()).data['cmi.core.score.raw']).toMatch(/^(0|50)$/);
    expect((await told()).data['cmi.core.lesson_status']).toBe('incomplete');
  });
});

test('a link opens the notes only in the browser of the lecturer', async ({ page }) => {
  await page.goto('./#v=1&alg=om&n=4&t=1');
  await page.locator('[data-digest]').first().waitFor();
  await page.evaluate(
    (text) => {
      const dataTransfer = { types: ['Files'], files: [new File([text], 'lesson.md')] };
      document.dispatchEvent(Object.assign(new Event('drop'), { dataTransfer }));
    },
    lessonText(question(), NOTES),
  );
  await expect.poll(() => page.evaluate(() => location.hash)).toContain('lesson-text=');
  for (const expected of ['Secret', 'This step has no notes.']) {
    await page.reload();
    await page.locator('[data-answer=a]').waitFor();
    await page.locator('[data-action=more]').click();
    const [notes] = await Promise.all([
      page.waitForEvent('popup'),
      page.locator('[data-action=notes]').click(),
    ]);
    await expect(notes.locator('body')).toContainText(expected);
    await notes.close();
    await page.evaluate(() => localStorage.clear());
  }
});
