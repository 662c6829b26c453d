// A lesson as homework: a lecturer saves its SCORM package, and a student works on it in an LMS.

import { readFileSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import { pack } from '../../../www/platform/packed-text.js';
import { goal, prose, question } from '../../page/support/lesson-texts.js';
import { byLevel, IS_LONG } from '../../page/support/level.js';
import { saved } from '../support/downloads.js';
import { launch, LESSON_FRAMES } from '../support/lms.js';
import { outOfView } from '../support/out-of-view.js';
import { expect, test } from '../support/test.js';
import { fillWorksheet, SEED, submitAnswer } from '../support/worksheets.js';

/** @import { FrameLocator, Page } from '@playwright/test' */

const TITLE = `Tom & Jerry’s "a < b" 'lesson'`;
/** @type {(title: string, ...steps: string[]) => string} */
const ownLesson = (title, ...steps) =>
  `lesson-text=${pack([`# ${title}\n`, ...steps].join('\n'))}.1`;
const OWN = ownLesson(TITLE, question(), goal(), prose());
const PRACTICE = `lesson=practice.1&seed=${SEED}`;
const STATUS = 'cmi.core.lesson_status';
const COMPLETED = { [STATUS]: 'completed', 'cmi.core.score.raw': '100' };
const SENT = 'You have completed all the tasks. Your result has been sent to the course platform.';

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
  const files = await savePackage(page);
  packages.set(fragment, files);
  return files;
}

/** @param {Page} page */
async function savePackage(page) {
  await openSection(page);
  const file = await saved(page, () => page.locator('[data-action=save-homework]').click());
  await expect(page.locator('.export-said')).toContainText(file.name);
  return unzipSync(file.bytes);
}

/** @param {Page} page */
async function openSection(page) {
  await page.locator('#lesson-heading').waitFor();
  await page.keyboard.press('s');
  await page.locator('[data-action=homework]').click();
}

/** @type {(lesson: Page | FrameLocator, action: string) => Promise<void>} */
const press = (lesson, action) => lesson.locator(`[data-action=${action}]`).click();
/** @type {(lesson: Page | FrameLocator, step: number) => Promise<void>} */
const expectStep = (lesson, step) =>
  expect(lesson.locator('.lesson-mark[aria-current]')).toHaveText(`${step}`);
/** @type {(lesson: FrameLocator, steps: number[]) => Promise<void>} */
const expectFilled = (lesson, steps) =>
  expect(lesson.locator('.lesson-mark[data-credit=earned]')).toHaveText(steps.map(String));

/** @param {FrameLocator} lesson */
const answer = (lesson) => lesson.locator('.answer').first().click();

/** @param {FrameLocator} lesson */
const reachGoal = (lesson) => lesson.locator('[data-step=n-more]').click();

/**
 * Opens the lesson `OWN`, and does all but its last task.
 * @param {Page} page
 * @param {Parameters<typeof launch>[2]} runtime
 * @param {Parameters<typeof launch>[3]} [options]
 */
async function goToLastTask(page, runtime, options) {
  const files = await packageOf(page, OWN);
  const visit = await launch(page, files, runtime, options);
  await answer(visit.lesson);
  await press(visit.lesson, 'lesson-next');
  await expect.poll(visit.record).toMatchObject({ 'cmi.core.lesson_location': '2' });
  await expect(visit.line).toHaveText('Remaining steps: 2.');
  return { ...visit, files };
}

/**
 * For each lesson, what does the task of each step.
 * @type {Record<string, [string, (((lesson: FrameLocator) => Promise<void>) | null)[]]>}
 */
const LESSONS = {
  'a built-in lesson': ['lesson=gossip', [null, answer, null, answer]],
  ...(IS_LONG && { Practice: [PRACTICE, Array(7).fill(fillWorksheet)] }),
  'an author’s lesson': [OWN, [answer, reachGoal, null]],
};

for (const [name, [fragment, tasks]] of Object.entries(LESSONS))
  test(`the package of ${name} resumes, and is completed by its tasks but not by skipping${fragment === OWN ? ' @main' : ''}`, async ({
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
    await expect(first.line).toHaveText(`Remaining steps: ${required.slice(1).join(', ')}.`);
    await expect
      .poll(first.record)
      .toMatchObject({ [STATUS]: 'incomplete', 'cmi.core.lesson_location': `${tasks.length}` });
    await first.leave();
    expect(await first.errors()).toEqual([]);

    const second = await launch(page, files, 'strict', { record: await first.record() });
    await expectFilled(second.lesson, [required[0]]);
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
    await expect(second.line).toHaveText(SENT);
    await expectFilled(second.lesson, required);
    expect(await second.record()).toMatchObject(COMPLETED);
    await second.leave();
    expect(await second.errors()).toEqual([]);
  });

test('a package that is saved from a link with a seed has the exercises of that seed', async ({
  page,
}) => {
  /** @param {Page | FrameLocator} lesson */
  async function readExercises(lesson) {
    const texts = [];
    for (let step = 1; step <= 7; step++) {
      if (step > 1) await lesson.locator('[data-action=lesson-next]').click();
      await expectStep(lesson, step);
      await lesson.locator('.typed-answer').waitFor();
      texts.push(await lesson.locator('.lesson-text').textContent());
    }
    return texts;
  }
  const files = await packageOf(page, PRACTICE);
  // Leave the lesson first, or the test could read its text while the page reopens it.
  await page.goto('about:blank');
  await page.goto(`./#${PRACTICE}`);
  const inLink = await readExercises(page);
  const { lesson } = await launch(page, files, 'moodle');
  expect(await readExercises(lesson)).toEqual(inLink);
});

/**
 * Goes to an exercise of Practice, and returns its run.
 * @param {Page | FrameLocator} lesson
 * @param {number} step
 */
async function exerciseAt(lesson, step) {
  await lesson.locator('.lesson-mark', { hasText: `${step}` }).click();
  await expectStep(lesson, step);
  return lesson.locator('[data-lesson=asking] [data-digest]').getAttribute('data-digest');
}

test('a package has the numbers of all steps, and keeps half-done exercises over a new login', async ({
  page,
}) => {
  await page.goto(`./#lesson=practice.4&seed=${SEED}`);
  await press(page, 'another');
  await expect(page).not.toHaveURL(RegExp(`seed=${SEED}$`));
  const [ofTeacher] = [await exerciseAt(page, 4), await exerciseAt(page, 3)];
  const files = await savePackage(page);

  const first = await launch(page, files, 'moodle');
  expect(await exerciseAt(first.lesson, 4)).toBe(ofTeacher);
  await press(first.lesson, 'another');
  const digest = first.lesson.locator('[data-digest]');
  await expect(digest).not.toHaveAttribute('data-digest', `${ofTeacher}`);
  const ofStudent = await exerciseAt(first.lesson, 4);
  await exerciseAt(first.lesson, 3);
  await submitAnswer(first.lesson, '4321');
  await exerciseAt(first.lesson, 1);
  await expect.poll(first.record).toMatchObject({ 'cmi.core.lesson_location': '1' });
  await first.leave();
  const record = await first.record();
  expect(JSON.stringify(record)).not.toContain('"4321');

  const { lesson } = await launch(page, files, 'moodle', { record });
  expect(await exerciseAt(lesson, 4)).toBe(ofStudent);
  await exerciseAt(lesson, 3);
  await expect(lesson.locator('.lesson-guess')).toHaveText('Your answer: 4321');
});

test('a package continues where the same lesson’s package from Bivouac 5.4 was left', async ({
  page,
}) => {
  const read = (/** @type {string} */ file) =>
    readFileSync(new URL(`../../data/storage/${file}`, import.meta.url), 'utf8');
  const { gossip, custom } = JSON.parse(read('format-2.json')).homework;
  for (const [fragment, { record, localStorage: storage }, step] of [
    ['lesson=gossip', gossip, 2],
    [`lesson-text=${pack(read('custom-lesson.md'))}.1`, custom, 1],
  ]) {
    await page.unrouteAll();
    // Without its steps, the record is that of a student whose progress has not reached the server.
    const data = record['cmi.suspend_data'].replace(`;${step};`, ';;');
    const options =
      step === 1 ? { record } : { record: { ...record, 'cmi.suspend_data': data }, storage };
    const { lesson } = await launch(page, await packageOf(page, fragment), 'moodle', options);
    await expectStep(lesson, step + 1);
    await expectFilled(lesson, [step]);
  }
});

/** Runs in the LMS's page: fills the database in which a package keeps its copies. */
function storeAttempts(attempts) {
  const request = indexedDB.open('bivouac-homework');
  request.onupgradeneeded = () => {
    const store = request.result.createObjectStore('attempts');
    for (const [key, value] of Object.entries(attempts)) store.put(value, key);
  };
  return new Promise((resolve) => (request.onsuccess = () => resolve()));
}

// In Practice, the student drew another exercise for step 4, and answered the first blank of step 3.
test('a package continues the exercises that a package from Bivouac 5.5.0 stored', async ({
  page,
}) => {
  const file = new URL('../../data/storage/lessons-5.5.0.json', import.meta.url);
  const { record, attempts, digestOfStep4 } = JSON.parse(readFileSync(file, 'utf8')).homework;
  await page.goto('./hosts/empty.html');
  await page.evaluate(storeAttempts, attempts);
  const { lesson } = await launch(page, await packageOf(page, PRACTICE), 'moodle', { record });
  expect(await exerciseAt(lesson, 4)).toBe(digestOfStep4);
  await exerciseAt(lesson, 3);
  await expect(lesson.locator('.lesson-guess')).toHaveText('Your answer: 4321');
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

test('Share does not report a file that was saved for another lesson or run', async ({ page }) => {
  for (const [first, second, section, save] of [
    ['lesson=gossip', 'lesson=lottery', 'homework', '[data-action=save-homework]'],
    ['v=2&alg=om', 'v=2&alg=lottery', 'export', '[data-take=svg]'],
  ]) {
    await page.goto('about:blank');
    await page.goto(`./#${first}`);
    const digest = await page.locator('[data-digest]').first().getAttribute('data-digest');
    await page.keyboard.press('s');
    await page.locator(`[data-action=${section}]`).click();
    const file = await saved(page, () => page.locator(save).click());
    await expect(page.locator('.export-said')).toContainText(file.name);
    await page.keyboard.press('Escape');
    await page.goto(`./#${second}`);
    await expect(page.locator('[data-digest]').first()).not.toHaveAttribute(
      'data-digest',
      `${digest}`,
    );
    await page.keyboard.press('s');
    await expect(page.locator('#share-link')).toHaveValue(/lottery/);
    await expect(page.locator('.export-said')).toBeEmpty();
  }
});

test('the manifest and the launch page keep a title, except what XML forbids', async ({ page }) => {
  const forbidden = '\u0001\u0008\u001F\uFFFE\uFFFF';
  const files = await packageOf(page, ownLesson(`${TITLE}${forbidden}🏕`, prose()));
  const title = `${TITLE}${' '.repeat(forbidden.length)}🏕`;
  await launch(page, files, 'none');
  const manifest = await page.evaluate((text) => {
    const xml = new DOMParser().parseFromString(text, 'application/xml');
    const all = (/** @type {string} */ selector) => [...xml.querySelectorAll(selector)];
    return {
      titles: all('title, parsererror').map(({ textContent }) => textContent),
      files: all('file').map((file) => file.getAttribute('href')),
    };
  }, strFromU8(files['imsmanifest.xml']));
  expect(manifest).toEqual({ titles: [title, title], files: Object.keys(files).slice(1) });
  expect(await page.frames()[1].title()).toBe(`${TITLE} 🏕`);
  await expect(page.frames()[1].locator('iframe')).toHaveAttribute('title', title);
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
    'Offene Schritte: 2, 4. Ohne Lernplattform wird nichts gespeichert.',
  );
  await expect(lesson.locator('[data-action=lesson-next]')).toHaveText('Weiter');
  await press(lesson, 'lesson-next');
  await answer(lesson);
  await expect(line).toHaveText(/Schritte: 4\./);
});

test('in Moodle, a lesson that was only opened is incomplete, and has its time', async ({
  page,
}) => {
  const { leave, record } = await launch(page, await packageOf(page, OWN), 'moodle');
  await page.frames()[1].evaluate(() => {
    performance.now = () => ((26 * 60 + 3) * 60 + 4) * 1000;
  });
  await leave();
  expect(await record()).toMatchObject({
    [STATUS]: 'incomplete',
    'cmi.core.total_time': '0026:03:04',
  });
});

test('in Moodle, a preview or a review changes nothing, whatever was recorded', async ({
  page,
}) => {
  const files = await packageOf(page, OWN);
  for (const mode of ['browse', 'review'])
    for (const status of IS_LONG ? ['not attempted', 'incomplete', 'completed'] : ['incomplete']) {
      const before = { [STATUS]: status, 'cmi.core.lesson_mode': mode };
      const visit = await launch(page, files, 'moodle', { record: before });
      await answer(visit.lesson);
      await expectFilled(visit.lesson, [1]);
      await visit.leave();
      expect(await visit.record()).toEqual(before);
    }
});

test('a later visit never lowers the status', async ({ page }) => {
  const files = await packageOf(page, OWN);
  for (const status of ['completed', 'passed']) {
    const before = { [STATUS]: status, 'cmi.core.lesson_mode': 'normal' };
    const { line, leave, record } = await launch(page, files, 'moodle', { record: before });
    await expect(line).toHaveText(
      'According to the course platform, you have completed this activity.',
    );
    await leave();
    expect(await record()).toMatchObject(before);
  }
});

for (const runtime of /** @type {const} */ (['moodle', 'strict']))
  test(`a completion arrives when the server (${runtime}) comes back`, async ({ page }) => {
    const { lesson, line, record, setOutage } = await goToLastTask(page, runtime);
    await setOutage('down');
    await reachGoal(lesson);
    await expect(line).toContainText(/may not have reached .* keeps trying/);
    await expect(line).toHaveClass('warning');
    expect(await record()).toMatchObject({ [STATUS]: 'incomplete' });
    await setOutage(null);
    await expect(line).toHaveText(SENT);
    await expect(line).not.toHaveClass('warning');
    expect(await record()).toMatchObject(COMPLETED);
  });

test('in Moodle, a completion arrives on the next visit, but only for the same attempt', async ({
  page,
}) => {
  const first = await goToLastTask(page, 'moodle');
  await first.setOutage('down');
  await reachGoal(first.lesson);
  await expect(first.line).toContainText(/If you have to leave .* open the activity again/);
  await first.leave();
  const record = await first.record();
  expect(record).toMatchObject({ [STATUS]: 'incomplete' });

  const otherStudent = await launch(page, first.files, 'moodle');
  await expect(otherStudent.line).toHaveText('Remaining steps: 1, 2.');
  const second = await launch(page, first.files, 'moodle', { record });
  await expect.poll(second.record).toMatchObject(COMPLETED);
});

test('a completion that is lost at the last moment is never reported as sent', async ({
  page,
  browser,
}) => {
  const first = await goToLastTask(page, 'moodle');
  await first.setOutage('down at commit');
  await reachGoal(first.lesson);
  await expect(first.line).toContainText('keeps trying');
  await first.setOutage(null);
  await expect(first.line).toContainText(/result may not have reached .* exit this activity/);
  const record = await first.record();
  expect(record).toMatchObject({ [STATUS]: 'incomplete' });
  // The steps have arrived, so even another browser can complete the attempt.
  const second = await launch(await browser.newPage(), first.files, 'moodle', { record });
  await expect.poll(second.record).toMatchObject(COMPLETED);
  await second.lesson.owner().page().close();
});

for (const status of byLevel([303], [303], [302, 303, 401, 403]))
  test(`after the login has expired (${status}), the student is told to log in, and loses nothing`, async ({
    page,
  }) => {
    const first = await goToLastTask(page, 'moodle');
    await first.setOutage(status);
    await first.hideTab();
    await reachGoal(first.lesson);
    await expect(first.line).toContainText(
      /has not been sent.* Log in .* open this activity again/,
    );
    // A login in another tab does not revive this page.
    await first.setOutage(null);
    await press(first.lesson, 'lesson-back');
    await expectStep(first.lesson, 1);
    await expect(first.line).toContainText('has not been sent');
    await first.leave();
    const record = await first.record();
    expect(record).toMatchObject({ [STATUS]: 'incomplete' });
    const second = await launch(page, first.files, 'moodle', { record });
    await expect(second.line).toHaveText(SENT);
    expect(await second.record()).toMatchObject(COMPLETED);
  });

test('after the deadline, Moodle hides the package but still gets the completion', async ({
  page,
}) => {
  const { lesson, line, record } = await goToLastTask(page, 'moodle');
  await page.route('**/index.html', (route) => route.fulfill({ status: 404 }));
  await reachGoal(lesson);
  await expect(line).toHaveText(SENT);
  expect(await record()).toMatchObject(COMPLETED);
});

test('a host that always refuses the package’s own requests still gets the completion', async ({
  page,
}) => {
  const { lesson, line, record } = await goToLastTask(page, 'moodle', { outage: 403 });
  await reachGoal(lesson);
  await expect(line).toHaveText(SENT);
  expect(await record()).toMatchObject(COMPLETED);
});

test('a commit that the platform refuses is repeated', async ({ page }) => {
  const { lesson, line, record, setOutage } = await goToLastTask(page, 'strict');
  await setOutage('commits fail');
  await reachGoal(lesson);
  await expect(line).toContainText('keeps trying');
  await setOutage(null);
  await expect.poll(record).toMatchObject(COMPLETED);
});

test('a host that allows no requests still gets what was done offline', async ({
  page,
  context,
}) => {
  const { lesson, line, record } = await goToLastTask(page, 'moodle', { allowsRequests: false });
  await context.setOffline(true);
  await reachGoal(lesson);
  await expect(line).toContainText('keeps trying');
  await context.setOffline(false);
  await expect.poll(record).toMatchObject(COMPLETED);
});

test('a replaced package keeps the progress only if it has the same tasks', async ({ page }) => {
  const record = await (await goToLastTask(page, 'moodle')).record();
  const changed = 'The lesson has changed, so you are starting again.';
  for (const [fragment, text, step] of /** @type {const} */ ([
    [ownLesson('Another title', question(), goal(), prose()), 'Remaining steps: 2.', 2],
    [ownLesson(TITLE, goal(), question(), prose()), `${changed} Remaining steps: 1, 2.`, 1],
    [ownLesson(TITLE, question(), prose()), `${changed} Remaining steps: 1.`, 1],
  ])) {
    await page.unrouteAll();
    const visit = await launch(page, await packageOf(page, fragment), 'moodle', { record });
    await expect(visit.line).toHaveText(text);
    await expectStep(visit.lesson, step);
    expect(await visit.record()).toMatchObject({ [STATUS]: 'incomplete' });
  }
});

test('progress is restored whatever "entry" says, and what is damaged is left out', async ({
  page,
}) => {
  const files = await packageOf(page, OWN);
  const first = await launch(page, files, 'moodle');
  const [fingerprint] = (await first.record())['cmi.suspend_data'].split(';');
  for (const [data, location, missing, step] of /** @type {const} */ ([
    [`${fingerprint};a;1`, '2', '2', 2],
    [`${fingerprint};b;{"a":[x,,-1,2,1e3,77`, '2&exits=on', '1', 1],
    [`${fingerprint};c;null,1e0,0x2`, '98', '1, 2', 3],
    ['1,2,3,4', '2', '1, 2', 1],
  ])) {
    const record = { 'cmi.suspend_data': data, 'cmi.core.lesson_location': location };
    const { lesson, line } = await launch(page, files, 'moodle', { record });
    await expect(line).toHaveText(new RegExp(`Remaining steps: ${missing}\\.$`));
    await expectStep(lesson, step);
  }
});

test('a message from another window is ignored', async ({ page }) => {
  const { lesson, line } = await launch(page, await packageOf(page, OWN), 'moodle');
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
  await expect(line).toHaveText('Remaining steps: 2.');
});

for (const [frameWidth, screen] of /** @type {const} */ ([
  [714, { width: 1366, height: 680 }],
  [367, { width: 390, height: 664 }],
]))
  test(`in Moodle’s frame of ${frameWidth} px, question, answers and picture are in view together`, async ({
    page,
  }) => {
    for (const [fragment, control, steps] of /** @type {const} */ ([
      ['lesson=three-generals', '.answer', [1]],
      [PRACTICE, '.typed-answer', [1, 2, 4, 5]],
    ])) {
      const files = await packageOf(page, fragment);
      await page.setViewportSize(screen);
      const { lesson } = await launch(page, files, 'moodle', { frameWidth });
      for (const step of steps) {
        if (step > 1) await lesson.locator('.lesson-mark', { hasText: `${step}` }).click();
        await expectStep(lesson, step);
        const required = ['.stage-canvas', '.lesson-question', control];
        const parts = { required, optional: [control] };
        await expect
          .poll(() => page.frames()[2].evaluate(outOfView, parts), `${fragment}, step ${step}`)
          .toEqual([]);
      }
      // every-screen.spec.js tries every step at this size.
      const size = await page
        .frames()[2]
        .evaluate(() => ({ width: innerWidth, height: innerHeight }));
      expect(size).toEqual(LESSON_FRAMES[frameWidth]);
      const { y = 0, height = 0 } = (await page.frames()[1].locator('body').boundingBox()) ?? {};
      expect(y, 'the top, below the bar').toBeGreaterThanOrEqual(61);
      expect(y + height, 'the bottom').toBeLessThanOrEqual(screen.height + 1);
      if (frameWidth < 640) {
        const drawer = await page.locator('#drawer').boundingBox();
        const text = await lesson.locator('.lesson-question').boundingBox();
        expect(text?.x, 'the text, beside the button').toBeGreaterThan(drawer?.width ?? Infinity);
      }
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
