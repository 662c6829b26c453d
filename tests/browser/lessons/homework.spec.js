// A lesson as homework: a lecturer saves its SCORM package, and a student works on it in an LMS.

import { strFromU8, unzipSync } from 'fflate';
import { pack } from '../../../www/platform/packed-text.js';
import { goal, prose, question } from '../../page/support/lesson-texts.js';
import { saved } from '../support/downloads.js';
import { launch } from '../support/lms.js';
import { outOfView } from '../support/out-of-view.js';
import { expect, test } from '../support/test.js';

/** @import { FrameLocator, Page } from '@playwright/test' */

const TITLE = `Tom & Jerry’s "a < b" 'lesson'`;
const OWN = `lesson-text=${pack([`# ${TITLE}\n`, question(), goal(), prose()].join('\n'))}.1`;
const STATUS = 'cmi.core.lesson_status';

/** @type {Map<string, Record<string, Uint8Array>>} */
const packages = new Map();

/**
 * The files of a lesson's package, which is saved only once.
 * @param {Page} page
 * @param {string} fragment
 */
async function packageOf(page, fragment) {
  const known = packages.get(fragment);
  if (known) return known;
  await page.goto(`./#${fragment}`);
  await openSection(page);
  const file = await saved(page, () => page.locator('[data-action=save-homework]').click());
  await expect(page.locator('.export-said')).toContainText(file.name);
  const files = unzipSync(file.bytes);
  packages.set(fragment, files);
  return files;
}

/** @param {Page} page */
async function openSection(page) {
  await page.locator('#lesson-heading').waitFor();
  await page.keyboard.press('s');
  await page.locator('[data-action=homework]').click();
}

/** @type {(lesson: FrameLocator, action: string) => Promise<void>} */
const press = (lesson, action) => lesson.locator(`[data-action=${action}]`).click();
/** @type {(lesson: FrameLocator, step: number) => Promise<void>} */
const expectStep = (lesson, step) =>
  expect(lesson.locator('.lesson-mark[data-reached]')).toHaveCount(step);

/** @param {FrameLocator} lesson */
const answer = (lesson) => lesson.locator('.answer').first().click();

/** @param {FrameLocator} lesson */
async function fillWorksheet(lesson) {
  const values = lesson.locator('.worksheet-values');
  await values.waitFor();
  for (let before; (before = await lesson.locator('#lesson').innerText()).includes(': ?');) {
    await lesson
      .locator('.answer[data-right], .answers:not(:has([data-right])) .answer')
      .first()
      .click();
    await expect(lesson.locator('#lesson')).not.toHaveText(before, { useInnerText: true });
  }
}

/**
 * For each lesson, what does the task of each step.
 * @type {Record<string, [string, (((lesson: FrameLocator) => Promise<void>) | null)[]]>}
 */
const LESSONS = {
  'a built-in lesson': ['lesson=gossip', [null, answer, null, answer]],
  Practice: ['lesson=practice', Array(4).fill(fillWorksheet)],
  'an author’s lesson': [
    OWN,
    [answer, (lesson) => lesson.locator('[data-step=n-more]').click(), null],
  ],
};

for (const [name, [fragment, tasks]] of Object.entries(LESSONS))
  test(`the package of ${name} resumes, and is completed by its tasks but not by skipping`, async ({
    page,
  }) => {
    const files = await packageOf(page, fragment);
    const required = tasks.flatMap((task, i) => (task ? i + 1 : []));
    const first = await launch(page, files, 'strict');
    for (let step = 1; step <= tasks.length; step++) {
      await expectStep(first.lesson, step);
      if (step === required[0]) await tasks[step - 1]?.(first.lesson);
      if (step < tasks.length) await press(first.lesson, 'lesson-next');
    }
    await expect(first.line).toHaveText(
      `Your progress is recorded. Steps to do: ${required.slice(1).join(', ')}`,
    );
    await expect
      .poll(first.record)
      .toMatchObject({ [STATUS]: 'incomplete', 'cmi.core.lesson_location': `${tasks.length}` });
    await first.leave();
    expect(await first.errors()).toEqual([]);

    const second = await launch(page, files, 'strict', { record: await first.record() });
    for (let step = tasks.length; step > required[0]; step--) {
      await expectStep(second.lesson, step);
      await tasks[step - 1]?.(second.lesson);
      if (step === tasks.length) {
        // Nothing leads out of the lesson.
        const exits =
          '[data-action=lesson-next], [data-action=practise], [data-action=close-lesson], .frame-open';
        await expect(second.lesson.locator(exits).filter({ visible: true })).toHaveCount(0);
      }
      if (step > required[1]) await press(second.lesson, 'lesson-back');
      else break;
    }
    await expect(second.line).toHaveText('Your progress is recorded. The lesson is complete.');
    expect(await second.record()).toMatchObject({
      [STATUS]: 'completed',
      'cmi.core.score.raw': '100',
    });
    await second.leave();
    expect(await second.errors()).toEqual([]);
  });

test('Share keeps its place when the run arrives, so that no click is lost', async ({ page }) => {
  let release = () => {};
  const released = new Promise((resolve) => (release = () => resolve(null)));
  await page.route('**/*.wasm', (route) => released.then(() => route.continue()));
  await page.goto('./#lesson=gossip');
  await page.locator('#lesson-heading').waitFor();
  await page.keyboard.press('s');
  await page.locator('[data-action=homework]').hover();
  await page.mouse.down();
  release();
  await page.locator('[data-action=digest]').waitFor();
  await page.mouse.up();
  await expect(page.locator('[data-action=save-homework]')).toBeVisible();
});

test('the manifest and the launch page keep a title with <, & and quotes', async ({ page }) => {
  const files = await packageOf(page, OWN);
  await launch(page, files, 'none');
  const manifest = await page.evaluate((text) => {
    const xml = new DOMParser().parseFromString(text, 'application/xml');
    const all = (/** @type {string} */ selector) => [...xml.querySelectorAll(selector)];
    return {
      titles: all('title, parsererror').map(({ textContent }) => textContent),
      files: all('file').map((file) => file.getAttribute('href')),
    };
  }, strFromU8(files['imsmanifest.xml']));
  expect(manifest).toEqual({ titles: [TITLE, TITLE], files: Object.keys(files).slice(1) });
  expect(await page.frames()[1].title()).toBe(TITLE);
  await expect(page.frames()[1].locator('iframe')).toHaveAttribute('title', TITLE);
});

test('without an LMS the lesson works in the package’s language, and nothing is recorded', async ({
  page,
}) => {
  const { lesson, line } = await launch(
    page,
    await packageOf(page, 'lang=de&lesson=gossip.3'),
    'none',
  );
  await expect(line).toHaveText(
    'Ohne Lernplattform wird nichts gespeichert. Offene Schritte: 2, 4',
  );
  await expect(lesson.locator('[data-action=lesson-next]')).toHaveText('Weiter');
  await press(lesson, 'lesson-next');
  await answer(lesson);
  await expect(line).toHaveText(/Schritte: 4$/);
});

test('in Moodle, a lesson that was only opened is incomplete', async ({ page }) => {
  const { leave, record } = await launch(page, await packageOf(page, OWN), 'moodle');
  await leave();
  await page.waitForFunction('window.isFinished');
  expect(await record()).toMatchObject({ [STATUS]: 'incomplete' });
});

test('in Moodle, neither a review nor a later visit lowers the status', async ({ page }) => {
  const files = await packageOf(page, OWN);
  for (const mode of ['review', 'browse', 'normal']) {
    const before = { [STATUS]: 'completed', 'cmi.core.lesson_mode': mode };
    const { lesson, line, leave, record } = await launch(page, files, 'moodle', { record: before });
    await press(lesson, 'lesson-next');
    await expectStep(lesson, 2);
    await expect(line).toContainText(
      mode === 'normal' ? 'is recorded. The lesson is complete' : 'review is not recorded',
    );
    await leave();
    if (mode === 'normal') expect(await record()).toMatchObject(before);
    else expect(await record()).toEqual(before);
  }
});

test('in Moodle, what was done offline is recorded later, without an end of the session', async ({
  page,
  context,
}) => {
  const { lesson, line, record } = await launch(page, await packageOf(page, OWN), 'moodle');
  await context.setOffline(true);
  await expect(line).toContainText('until you are online');
  await answer(lesson);
  await expect(line).toHaveText(/Keep this page open\. Steps to do: 2$/);
  await context.setOffline(false);
  await expect(line).toContainText('is recorded');
  expect(await record()).toMatchObject({ 'cmi.suspend_data': '1' });
});

test('progress is restored whatever "entry" says, and what is damaged is left out', async ({
  page,
}) => {
  const files = await packageOf(page, OWN);
  for (const [data, location, missing, step] of /** @type {const} */ ([
    ['1', '2', '2', 2],
    ['{"a":[x,,-1,2,1e3,77', '2&exits=on', '1', 1],
    ['null,1e0,0x2', '98', '1, 2', 3],
  ])) {
    const record = { 'cmi.suspend_data': data, 'cmi.core.lesson_location': location };
    const { lesson, line } = await launch(page, files, 'moodle', { record });
    await expect(line).toHaveText(`Your progress is recorded. Steps to do: ${missing}`);
    await expectStep(lesson, step);
  }
});

test('a refused commit is reported, and a message from another window is ignored', async ({
  page,
}) => {
  const { lesson, line } = await launch(page, await packageOf(page, OWN), 'moodle', {
    isRefusing: true,
  });
  const name = await page.frames()[1].locator('iframe').getAttribute('data-lesson');
  const forged = {
    type: 'bivouac:step',
    lesson: name,
    step: 2,
    steps: 3,
    required: [2],
    counts: true,
  };
  await page.evaluate((message) => frames[0].postMessage(message, '*'), forged);
  await answer(lesson);
  await expect(line).toHaveText('The course platform did not record this. Steps to do: 2');
});

for (const [frameWidth, screen] of /** @type {const} */ ([
  [714, { width: 1366, height: 680 }],
  [367, { width: 390, height: 664 }],
]))
  test(`in Moodle’s frame of ${frameWidth} px, question, answers and picture are in view together`, async ({
    page,
  }) => {
    for (const [name, picture, steps] of /** @type {const} */ ([
      ['three-generals', '.stage-canvas', [1]],
      ['practice', '#step-view svg', [1, 2, 3, 4]],
    ])) {
      const files = await packageOf(page, `lesson=${name}`);
      await page.setViewportSize(screen);
      const { lesson } = await launch(page, files, 'moodle', { frameWidth });
      for (const step of steps) {
        if (step > 1) await press(lesson, 'lesson-next');
        await expectStep(lesson, step);
        const parts = { required: [picture, '.lesson-question', '.answer'], optional: ['.answer'] };
        await expect
          .poll(() => page.frames()[2].evaluate(outOfView, parts), `${name}.${step}`)
          .toEqual([]);
      }
      const { y = 0, height = 0 } = (await page.frames()[1].locator('body').boundingBox()) ?? {};
      expect(y, 'the top, below the bar').toBeGreaterThanOrEqual(61);
      expect(y + height, 'the bottom').toBeLessThanOrEqual(screen.height + 1);
      await page.unrouteAll();
    }
  });

test('a page that cannot get embed.html says what a package needs', async ({ page }) => {
  for (const address of ['./embed.html#lesson=gossip', './#lesson=gossip']) {
    await page.goto(address);
    await page.route('**/embed.html', (route) => route.fulfill({ body: 'Not here' }));
    await openSection(page);
    await page.locator('[data-action=save-homework]').click();
    await expect(page.locator('.export-said')).toContainText('bivouac open');
  }
});

test('a frame without an address does not tell its host where the user has stopped', async ({
  page,
}) => {
  await page.goto('./#lesson=gossip.3');
  await page.locator('#lesson-heading').waitFor();
  const site = page.url().split('#')[0];
  await page.goto('./hosts/empty.html');
  const message = await page.evaluate(
    (src) =>
      new Promise((resolve) => {
        addEventListener('message', ({ data }) => resolve(data));
        document.body.append(Object.assign(document.createElement('iframe'), { src }));
      }),
    site,
  );
  expect(message).toMatchObject({ lesson: 'three-generals', step: 1, counts: false });
});
