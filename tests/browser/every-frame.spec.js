// Each view and each step of the lessons is a figure in somebody's notes, on a laptop, on a phone and
// on paper. TEST_LEVEL=long visits them all.

import { lessonNames, lessonOf } from '../page/support/lessons.js';
import { IS_LONG } from '../page/support/level.js';
import { VIEW_NAMES } from '../../www/views/index.js';
import { testInKeptPage as test } from './support/kept-page.js';
import { outOfView } from './support/out-of-view.js';
import { pressUntilDone } from './support/present.js';
import { expect } from './support/test.js';
import { SEED } from './support/worksheets.js';

const HEIGHT = 480;
const SAMPLE =
  /which-payment\.6|three-generals\.2|two-generals\.3|^view=(stage|diagram|events)&.*alg=om&n=10|^view=diagram&.*neighbours|compare=/;
const RUNS = [
  'v=2&alg=om&n=4&t=1',
  'v=2&alg=om&n=10&t=3',
  'v=2&alg=neighbours&n=36&rounds=30&stable=30',
  'v=2&alg=lottery&n=6&blocks=12',
  'v=2&alg=gossip&n=12&client=conflicting',
  'v=2&alg=raft&n=3',
];
const COMPARISON = `v=2&alg=om&n=3&t=1&compare=${encodeURIComponent('v=2&alg=om&n=4&t=1')}`;
/** These are read like a text, and may scroll before they hand the wheel back. */
const TEXTS =
  /lesson=|view=(story|details|code)|view=blocks.*lottery|view=(blocks|diagram).*gossip/;
const SCREEN_ONLY =
  /.{0,30}(scroll|click|press|\btap\b|choose|\btype\b|enter an?\b|klick|drück|tipp|\bwähle\b|\bgib\b).{0,30}/i;
const CHOICES = '.lesson-task .answer';

/**
 * Shows a link in a frame at the top of a long page. The frame is kept, because following a link in it
 * is much faster than starting it again.
 */
async function embed(page, fragment, width) {
  await page.emulateMedia({ media: 'screen' });
  const address = `${process.env.SITE}#controls=basic&`;
  if (page.frames().length === 1) {
    await page.goto('hosts/empty.html');
    await page.setContent('<iframe style="border: 0"></iframe><p style="height: 9000px">');
  }
  const frame = page.frames()[1];
  const run = frame.locator('[data-fonts] [data-digest]');
  const iframe = page.locator('iframe');
  const set = (values) => iframe.evaluate((el, all) => void Object.assign(el, all), values);
  if ((await run.count()) > 0) {
    await set({ src: `${address}v=2` });
    await run.waitFor({ state: 'detached' });
  }
  await page.evaluate(() => scrollTo(0, 0));
  await set({ src: address + fragment, width, height: HEIGHT });
  await run.waitFor({ state: 'attached' });
  return frame;
}

/** Runs in the frame: how many px each part of it can be scrolled by the wheel. */
function scrollRanges() {
  const scrolls = (el) =>
    el === document.documentElement || /auto|scroll/.test(getComputedStyle(el).overflowY);
  const ranges = [...document.querySelectorAll('*')]
    .filter((el) => el.scrollHeight > el.clientHeight + 1 && scrolls(el))
    .filter((el) => el.checkVisibility({ visibilityProperty: true }))
    .map((el) => [el.id || el.className || el.tagName, el.scrollHeight - el.clientHeight]);
  return Object.fromEntries(ranges);
}

async function expectWheelToPass(page, frame, fragment, width) {
  const ranges = () => frame.evaluate(scrollRanges);
  if (!TEXTS.test(fragment)) await expect.configure({ soft: true }).poll(ranges).toEqual({});
  let turns = 0;
  async function turnWheel() {
    // A browser keeps the wheel with one element until the mouse moves.
    await page.mouse.move(width - 100 - 20 * (turns++ % 2), HEIGHT / 2);
    await page.mouse.wheel(0, HEIGHT);
    return page.evaluate(() => scrollY);
  }
  await expect.poll(turnWheel, { intervals: [50] }).toBeGreaterThan(0);
}

/** Runs in the frame: the px of a step's text that lie beside or below the top of its task. */
function coveredText() {
  const top = document.querySelector('.lesson-bar')?.getBoundingClientRect().top ?? Infinity;
  const texts = [...document.querySelectorAll('.lesson h2, .lesson-text > *, .lesson-program')];
  return Math.max(0, ...texts.map((el) => Math.round(el.getBoundingClientRect().bottom - top)));
}

/** Runs in the frame: its visible text, apart from the prose of a lesson or about an algorithm. */
function ownWords() {
  const authored =
    '.lesson h2, .lesson-text, .lesson-question, .answer, .outcome, .panel-code, .blocks > .quiet, .unseen';
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const words = [];
  while (texts.nextNode()) {
    const el = texts.currentNode.parentElement;
    const isShown = el.checkVisibility({ visibilityProperty: true }) && el.offsetWidth !== 1;
    if (isShown && !el.closest(`${authored}, .stage-description`))
      words.push(texts.currentNode.data);
  }
  for (const el of document.querySelectorAll('[data-prompt]'))
    if (el.checkVisibility()) words.push(getComputedStyle(el, '::before').content);
  return words.join(' ').replace(/\s+/g, ' ');
}

/** @param {string[]} whole selectors of the parts that must not be cut off */
async function expectPrintable(page, frame, whole) {
  await page.emulateMedia({ media: 'print' });
  const cutOff = () => frame.evaluate(outOfView, { required: [], optional: whole });
  await expect.configure({ soft: true }).poll(cutOff, 'on paper').toEqual([]);
  expect.soft((await frame.evaluate(ownWords)).match(SCREEN_ONLY)?.[0]).toBeUndefined();
}

async function auditRun(page, fragment, width) {
  const frame = await embed(page, fragment, width);
  const isChart = fragment.includes('many-runs');
  if (isChart) await frame.locator('[data-sweep=done]').waitFor({ state: 'attached' });
  else {
    if (!/view=stage|compare=/.test(fragment))
      await frame.locator('#panel-body > *').first().waitFor();
    await frame.locator('.track').press('Home');
    await expect(frame.locator('.verdict-row .verdict-open:visible')).toHaveCount(0);
    await frame.locator('.track').press('End');
  }
  const parts = [
    '.narration-text',
    '.graph [data-table]',
    '.panel-body > .diagram',
    '.runs-legend',
  ];
  const cutOff = () => frame.evaluate(outOfView, { required: [], optional: parts });
  await expect.configure({ soft: true }).poll(cutOff).toEqual([]);
  await expectWheelToPass(page, frame, fragment, width);
  await expectPrintable(page, frame, ['.narration-text', '.runs-legend', '.verdict-item']);
  if (fragment.includes('view=stage')) await expect(frame.locator('.legend')).toBeVisible();
  if (!isChart && !fragment.includes('compare='))
    await expect(frame.locator('.verdicts > li').first()).toBeVisible();
}

async function auditStep(page, fragment, width) {
  const frame = await embed(page, fragment, width);
  await frame.locator('body:not([data-lesson=checking]) #lesson h2').waitFor();
  const phase = await frame.locator('body').getAttribute('data-lesson');
  const choices = await frame.locator(`${CHOICES}:visible`).count();
  if (phase !== 'done') expect.soft(await frame.evaluate(coveredText)).toBe(0);
  await expectWheelToPass(page, frame, fragment, width);

  const text = ['.lesson h2', '.lesson-text', '.lesson-question', CHOICES];
  // A sheet of paper is wide enough for the frame that Share proposes.
  const isWide = width > 640;
  await expectPrintable(page, frame, isWide ? text : []);
  await expect(frame.locator(`${CHOICES}:visible`)).toHaveCount(choices);
  if (phase === 'asking') {
    const answers = ':is(.outcome, .answer[data-right], .narration, .verdict-item):visible';
    await expect(frame.locator(answers)).toHaveCount(0);
  }
  if (!isWide) return;
  await frame.waitForFunction(pressUntilDone, null, { polling: 300 });
  // The working of a solved worksheet is longer than a frame.
  await expectPrintable(page, frame, fragment.includes('practice') ? ['.lesson-text'] : text);
}

test.describe.configure({ mode: 'parallel' });

const runs = VIEW_NAMES.flatMap((view) =>
  RUNS.map((run) => `view=${view}&${run}${view === 'many-runs' ? '&runs=2' : ''}`),
);
const steps = lessonNames().flatMap((name) =>
  lessonOf(name).steps.map((_, i) => `lesson=${name}.${i + 1}&seed=${SEED}`),
);

// German has the longer texts, and so it gets the narrow frame.
for (const [width, locale] of [
  [720, 'en'],
  [360, 'de'],
])
  test.describe(`${width} px, ${locale}`, () => {
    test.use({ viewport: { width: 800, height: 600 }, locale });
    for (const fragment of [...runs, COMPARISON, ...steps])
      if (IS_LONG || SAMPLE.test(fragment))
        test(fragment, ({ page }) =>
          (fragment.startsWith('lesson=') ? auditStep : auditRun)(page, fragment, width),
        );
  });
