// Each step of each lesson, and each link of the lecture outlines, has its subject, its task and all
// answers in view, and afterwards its verdict and Next. No text is cut off or overprinted.
// TEST_LEVEL=long visits them all. With SCREENSHOTS=folder, each screen is also saved there.

import { DECKS } from '../page/support/decks.js';
import { lessonNames, lessonOf } from '../page/support/lessons.js';
import { IS_LONG } from '../page/support/level.js';
import { troubles } from './support/covered-texts.js';
import { followLink, testInKeptPage as test } from './support/kept-page.js';
import { LESSON_FRAMES } from './support/lms.js';
import { outOfView } from './support/out-of-view.js';
import { pressUntilDone } from './support/present.js';
import { PHONE } from './support/stage.js';
import { expect, test as testInNewPage } from './support/test.js';
import { fillWorksheet, SEED } from './support/worksheets.js';

/** @import { Frame, Page } from '@playwright/test' */
/** @import { Step } from '../page/support/lessons.js' */

/**
 * A ring, three worlds, a table of reports, choices, a puzzle, a worksheet, two charts, the
 * execution graph and the blocks.
 */
const SAMPLE =
  /three-generals\.[123]|two-generals\.3|oral-messages\.2|neighbours\.4|practice\.4|attacks\.4|sample=3|view=(diagram|blocks)/;
/** The largest army in which the stage follows one lieutenant. No lesson has that size. */
const THIRTEEN = 'v=2&alg=om&n=13&t=2&messengers=lockstep';
const PROJECTOR = { viewport: { width: 1920, height: 1080 } };
const LAPTOP = { viewport: { width: 1280, height: 600 } };
const SCREENS = {
  phone: PHONE,
  laptop: LAPTOP,
  'Moodle frame of 367 px': { ...PHONE, viewport: LESSON_FRAMES[367] },
  'Moodle frame of 714 px': { viewport: LESSON_FRAMES[714] },
  projector: PROJECTOR,
};
/** The screens and languages that are tried below the long level. */
const USUAL_SCREENS = /^(phone, de|laptop, en|Moodle frame of 367 px, de|projector, en)/;
/** @type {Record<string, string>} */
const SUBJECT_BY_VIEW = {
  stage: '.stage-canvas',
  spacetime: '.stage-canvas',
  none: '.lesson-text > *',
  diagram: '.graph',
  blocks: '.block-card[aria-label="Block 1"]',
  'many-runs': '.runs-figure',
  worksheet: '#step-view svg',
};
/** These belong to the subject wherever they appear. */
const PARTS = [
  '.narration-text',
  '.world > canvas',
  '.world-inbox',
  '.same-inboxes',
  '.runs-legend',
];
const CONTROLS = '.lesson-task :is(button, input)';
const STAGE_HEIGHT_MIN = 260;
const FONT_SIZE_MIN = 15;

/**
 * @param {Frame} frame
 * @param {string} moment
 * @param {string[]} required selectors of what must be in view
 * @param {string[]} [optional] more of them, which may be absent
 */
async function audit(frame, moment, required, optional = PARTS) {
  await frame.locator('[data-fonts] [data-digest]').waitFor({ state: 'attached' });
  if (required.includes('.runs-figure'))
    await frame.locator('.runs-figure circle').first().waitFor();
  await frame.locator('[data-sweep=running]').waitFor({ state: 'detached' });
  const findings = async () => [
    ...(await frame.evaluate(outOfView, { required, optional })),
    ...(await frame.evaluate(troubles)),
  ];
  await expect.configure({ soft: true }).poll(findings, moment).toEqual([]);
  const { SCREENSHOTS } = process.env;
  const name = [...test.info().titlePath.slice(1), moment].join(' ').replace(/\W+/g, '-');
  if (SCREENSHOTS) await frame.page().screenshot({ path: `${SCREENSHOTS}/${name}.png` });
}

/**
 * @param {Step} step
 * @param {boolean} isNarrow a narrow stage shows one of three worlds
 */
function subjectOf({ show: { worlds, parts, view, follow } }, isNarrow) {
  if (worlds.length === 3 && isNarrow) return ['.world > canvas'];
  if (worlds.length > 0) return worlds.map((_, i) => `[data-world="${i}"]`);
  if (parts.includes('chart')) return ['.runs-figure'];
  if (view === 'blocks') return ['.block-levels'];
  // A step about a lieutenant's votes needs the table of the execution graph, and scrolls to it.
  if (view === 'diagram' && follow !== null) return ['.graph [data-table]'];
  return [SUBJECT_BY_VIEW[view]];
}

/**
 * Audits a step before and after its answer.
 * @param {Frame} frame
 * @param {Step} step
 */
async function auditStep(frame, step, label = '') {
  const { task, show, heading } = step;
  await frame.locator('[data-digest]').waitFor({ state: 'attached' });
  const { isPhone, isEnglish, isSlide, isHomework } = await frame.evaluate(() => ({
    isPhone: innerWidth < 640,
    isEnglish: navigator.language !== 'de',
    isHomework: 'exits' in document.documentElement.dataset,
    isSlide: 'slide' in document.documentElement.dataset,
  }));
  if (isEnglish) await expect(frame.locator('#lesson h2')).toHaveText(heading);
  await expect(frame.locator('#lesson')).not.toContainText('[object');
  // In Moodle's frame on a phone, some pictures show one part at a time.
  const isCramped = isHomework && isPhone && show.view !== 'none';
  const subject = isCramped ? ['#stage'] : subjectOf(step, isPhone || isHomework);
  const parts = isCramped ? [] : PARTS;
  // Another view could give the answer away.
  const isViewHidden = task?.kind.directive === 'question' && !/stage|none/.test(show.view);
  // Nobody can scroll through a slide with a clicker.
  const text = isSlide ? ['.lesson-text', '.outcome'] : [];
  await audit(
    frame,
    `${label} 1 start`,
    [
      ...(isViewHidden ? [SUBJECT_BY_VIEW.stage] : subject),
      task ? '.lesson-question' : isSlide ? '.lesson-text' : 'h2',
    ],
    [...parts, CONTROLS, ...text],
  );
  const { stageHeight, fontSize } = await frame.evaluate(() => ({
    stageHeight: document.querySelector('#stage')?.clientHeight,
    fontSize: parseFloat(
      getComputedStyle(document.querySelector('.lesson-text') ?? document.body).fontSize,
    ),
  }));
  if (show.view !== 'none')
    expect.soft(stageHeight, label).toBeGreaterThanOrEqual(STAGE_HEIGHT_MIN);
  expect.soft(fontSize, label).toBeGreaterThanOrEqual(FONT_SIZE_MIN);
  await frame.waitForFunction(pressUntilDone, null, { polling: 300 });
  // A worksheet scrolls to its last solution, which can take the picture out of view.
  const isTyped = Boolean(task?.blanks);
  const picture = show.view === 'none' || isTyped ? [] : subject;
  const verdict = `${isTyped ? '[data-newest] ' : ''}.outcome-head`;
  await audit(
    frame,
    `${label} 2 end`,
    [...picture, ...(task ? [verdict] : [])],
    [...(isTyped ? [] : parts), '.lesson-foot button', ...text],
  );
}

/**
 * Audits what a link opens: a step, a whole lesson, or a run at its start and its end.
 * @param {Frame} frame
 * @param {string} fragment
 */
async function auditLink(frame, fragment) {
  const params = new URLSearchParams(fragment);
  const [name, number] = params.get('lesson')?.split('.') ?? [];
  if (number) return auditStep(frame, lessonOf(name).steps[Number(number) - 1]);
  if (name) {
    test.slow();
    for (const [i, step] of lessonOf(name).steps.entries()) {
      if (i > 0) await frame.page().keyboard.press('PageDown');
      await auditStep(frame, step, `step ${i + 1}`);
    }
    return;
  }
  const view = params.get('view') ?? 'stage';
  if (view !== 'stage') await expect.soft(frame.locator('#stage')).toBeHidden();
  await audit(frame, '1 start', [SUBJECT_BY_VIEW[view]]);
  if (view === 'many-runs') return;
  const track = frame.locator('.track');
  await track.press('End');
  await expect(track).toHaveAttribute(
    'aria-valuenow',
    String(await track.getAttribute('aria-valuemax')),
  );
  await audit(frame, '2 end', [SUBJECT_BY_VIEW[view]]);
}

/**
 * Opens a link and audits it, on a projector in full screen.
 * @param {Page} page
 * @param {string} fragment
 * @param {boolean} [isHomework] true to open it as a homework package does
 */
async function visit(page, fragment, isHomework) {
  await followLink(page, fragment, isHomework ? 'controls=basic&exits=off&' : '');
  // The parameter `counted` applies only inside an iframe.
  if (isHomework) await page.evaluate(() => (document.documentElement.dataset.counted = ''));
  const fullScreen = page.locator('html:fullscreen');
  if (page.viewportSize()?.width === PROJECTOR.viewport.width && (await fullScreen.count()) === 0) {
    await page.keyboard.press('f');
    await fullScreen.waitFor();
  }
  await auditLink(page.mainFrame(), fragment);
}

test.describe.configure({ mode: 'parallel' });

const isVisited = (/** @type {string} */ address) => IS_LONG || SAMPLE.test(address);
const steps = lessonNames().flatMap((name) =>
  lessonOf(name).steps.map((_, i) => `${name}.${i + 1}`),
);

for (const [screen, options] of Object.entries(SCREENS))
  for (const locale of options === PROJECTOR ? ['en'] : ['en', 'de']) {
    if (!IS_LONG && !USUAL_SCREENS.test(`${screen}, ${locale}`)) continue;
    test.describe(`${screen}, ${locale}`, () => {
      test.use({ ...options, locale });
      const isHomework = screen.startsWith('Moodle');
      for (const step of steps.filter(isVisited))
        test(step, ({ page }) => visit(page, `lesson=${step}&seed=${SEED}`, isHomework));
      if (!isHomework) test('thirteen generals', ({ page }) => visit(page, THIRTEEN));
    });
  }

if (IS_LONG)
  testInNewPage('at 1366 x 680, nine in ten steps need no scrolling', async ({ page }) => {
    test.setTimeout(10 * test.info().timeout);
    await page.setViewportSize({ width: 1366, height: 680 });
    const overflow = () =>
      page.locator('#lesson').evaluate((el) => el.scrollHeight - el.clientHeight);
    const scrolling = [];
    for (const step of steps) {
      await followLink(page, `lesson=${step}&seed=${SEED}`);
      const before = await overflow();
      const answers = page.locator('[data-lesson=asking] .answers:not(.trial, .worksheet) .answer');
      if ((await answers.count()) > 0) await answers.first().click();
      if (step.startsWith('practice')) await fillWorksheet(page);
      await page.waitForFunction(pressUntilDone, null, { polling: 300 });
      const pixels = Math.max(before, await overflow());
      if (pixels > 0) scrolling.push(`${step}: ${pixels} px`);
    }
    test.info().annotations.push({ type: `${scrolling.length} of ${steps.length} steps scroll` });
    expect(scrolling.length, scrolling.join('\n')).toBeLessThanOrEqual(steps.length / 10);
  });

for (const { title, file, slides } of DECKS) {
  test.describe(title, () => {
    test.use(PROJECTOR);
    slides.forEach(({ fragment }, i) => {
      if (!fragment || !isVisited(fragment)) return;
      // The tests above show each lesson in full screen. Only the view of the first link fills it.
      if (!fragment.startsWith('lesson='))
        testInNewPage(`link ${i + 1} in full screen`, ({ page }) => visit(page, fragment));
      testInNewPage(`slide ${i + 1}`, async ({ page }) => {
        await page.goto(`./${file}#/${i + 1}`);
        const iframe = page.locator('section.present iframe[src]');
        await expect(iframe).toBeInViewport({ ratio: 0.999 });
        const frame = await (await iframe.elementHandle())?.contentFrame();
        await auditLink(/** @type {Frame} */ (frame), fragment);
      });
    });
  });
}
