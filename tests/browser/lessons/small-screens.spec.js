// Lessons on small screens: the question can be seen, nothing lies over the text, and each picture
// is large enough. TEST_LEVEL=long measures the pictures of every step.

import { readFileSync } from 'node:fs';
import { pack } from '../../../www/platform/packed-text.js';
import { lessonOf } from '../../page/support/lessons.js';
import { IS_LONG } from '../../page/support/level.js';
import { followLink } from '../support/kept-page.js';
import { outOfView } from '../support/out-of-view.js';
import { holdDownloads } from '../support/slow-network.js';
import { goToEnd } from '../support/panel.js';
import { expect, test } from '../support/test.js';
import { namesIn } from '../../page/support/folders.js';

const LESSONS = new URL('../../../www/lessons/content/en/', import.meta.url);
const PHONES = [
  { width: 390, height: 664 },
  { width: 740, height: 330 },
];
/** A run with a table of reports, two worlds, three worlds, a run with a toolbar, and blocks. */
const SAMPLE = [
  'oral-messages.2',
  'oral-messages.8',
  'three-generals.2',
  'three-generals.3',
  'neighbours.2',
  'lottery.2',
];

/**
 * @param {string} file
 * @returns {string[]} the addresses of a lesson's steps
 */
function stepsOf(file) {
  const name = file.replace('.md', '');
  const headings = readFileSync(new URL(file, LESSONS), 'utf8').match(/^## /gm) ?? [];
  return headings.map((_, index) => `${name}.${index + 1}`);
}

for (const [width, height] of [
  [1024, 768],
  [390, 664],
]) {
  test(`at ${width} x ${height} the first screen has the question and its answers`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await page.goto('./#lesson=three-generals');
    await page.locator('[data-digest]').first().waitFor({ state: 'attached' });
    await expect(page.locator('#lesson-question')).toBeInViewport({ ratio: 1 });
    await expect(page.locator('#lesson .answer').last()).toBeInViewport({ ratio: 1 });
    await expect(page.locator('.stage-canvas')).toBeInViewport({ ratio: 1 });
  });
}

test('on a phone that is held sideways, the run stands beside the lesson', async ({ page }) => {
  await page.setViewportSize({ width: 740, height: 330 });
  await page.goto('./#lesson=three-generals.2');
  // A click fails if another element lies over its target.
  await page.locator('#lesson-heading').click();
  await page.locator('[data-answer=yes]').click();
  await goToEnd(page);
  await page.locator('#lesson .outcome').click();
  await expect(page.locator('#stage')).toBeInViewport({ ratio: 1 });
  await page.locator('[data-action=lesson-next]').click();
  await expect(page).toHaveURL(/three-generals\.3$/);
});

for (const screen of IS_LONG ? PHONES : [PHONES[0]]) {
  test(`at ${screen.width} x ${screen.height} a lesson shows one large picture at a time, with its timeline`, async ({
    page,
  }) => {
    test.slow(IS_LONG, 'it opens every step of every lesson');
    await page.setViewportSize(screen);
    const sideMin = (2 / 3) * Math.min(screen.width, screen.height);
    const picture = page.locator(
      '#stage :is(canvas:not(.legend), .step-body:has(> svg, .replicated-logs, .block-card, .runs-figure)):visible',
    );
    for (const step of IS_LONG ? namesIn(LESSONS).flatMap(stepsOf) : SAMPLE) {
      const [name, number] = step.split('.');
      const { show } = lessonOf(name).steps[+number - 1];
      if (show.view === 'none') continue;
      await followLink(page, `lesson=${step}`);
      // Two worlds are the exception: they share the room, so that both can be seen at once.
      const count = show.worlds.length === 2 ? 2 : 1;
      await expect(picture, step).toHaveCount(count);
      // Inboxes below a picture take some of its room.
      const hasInboxes = await page.locator('.world-inboxes').count();
      const share = hasInboxes || count === 2 ? 0.5 : 1;
      const choices = await page.locator('.pictures button:visible').all();
      for (const choice of choices.length > 0 ? choices : [null]) {
        await choice?.click();
        await expect(picture, step).toHaveCount(count);
        for (const one of await picture.all()) {
          await expect(one, step).toBeInViewport({ ratio: 0.99 });
          const { width = 0, height = 0 } = (await one.boundingBox()) ?? {};
          expect(Math.min(width, height), step).toBeGreaterThanOrEqual(share * sideMin);
        }
      }
      const isAsking = (await page.locator('[data-lesson=asking], [data-still]').count()) > 0;
      if (!isAsking) await expect(page.locator('.track'), step).toBeInViewport({ ratio: 1 });
    }
  });
}

/** A question, a goal, a trial, a long text and a program. */
const SCROLL_SAMPLE = [
  'three-generals.1',
  'attacks.1',
  'three-generals.3',
  'paxos.1',
  'own-rule.3',
];

const SCROLL_SCREENS = [{ width: 844, height: 390 }, { width: 360, height: 560 }, PHONES[0]];

for (const screen of IS_LONG ? SCROLL_SCREENS : [SCROLL_SCREENS[0]]) {
  test(`at ${screen.width} x ${screen.height} a step shows that there is more, and all of it can be reached`, async ({
    page,
  }) => {
    test.slow(IS_LONG, 'it opens every step of every lesson');
    await page.setViewportSize(screen);
    const lesson = page.locator('#lesson');
    /** The task and the footer, where they stay in view while the rest scrolls. */
    const covers = () =>
      lesson.locator('[data-prompt]').evaluateAll((all) =>
        all
          .filter((el) => getComputedStyle(el).position === 'sticky')
          .map((el) => ({
            top: el.getBoundingClientRect().top,
            hasArrow: getComputedStyle(el, '::before').content !== 'none',
          })),
      );
    const hasArrow = async () => (await covers())[0].hasArrow;
    /** Whether the step's text or its task goes on below the part that stays in view. */
    async function isCut() {
      const bottom = await lesson.locator('.lesson-text, .lesson-bar').evaluateAll((all) => {
        const scrolling = all.filter((el) => getComputedStyle(el).position !== 'sticky');
        return Math.max(...scrolling.map((el) => el.getBoundingClientRect().bottom));
      });
      return bottom > (await covers())[0].top + 2;
    }
    for (const step of IS_LONG ? namesIn(LESSONS).flatMap(stepsOf) : SCROLL_SAMPLE) {
      await followLink(page, `lesson=${step}`, 'lang=de&');
      await expect.poll(async () => !(await isCut()) || hasArrow(), step).toBe(true);
      const unreachable = () =>
        lesson.locator(':is(button, input, summary):visible').evaluateAll((all) =>
          all.flatMap((el) => {
            el.scrollIntoView({ block: 'start' });
            const { x, y, width, height } = el.getBoundingClientRect();
            return el.contains(document.elementFromPoint(x + width / 2, y + height / 2))
              ? []
              : el.outerHTML;
          }),
        );
      await expect.poll(unreachable, step).toEqual([]);
      await lesson.evaluate((el) => el.scrollTo(0, el.scrollHeight));
      await page.evaluate(() => scrollTo(0, document.body.offsetHeight));
      await expect.poll(hasArrow, step).toBe(false);
    }
  });
}

test('the prompt to scroll has a row of its own, and does not look like a button', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 560 });
  await page.goto('./#lesson=attacks.1');
  const prompt = await page.locator('[data-more] .lesson-bar').evaluate((bar) => {
    const { width, backgroundColor } = getComputedStyle(bar, '::before');
    return { roomBeside: bar.clientWidth - Math.round(parseFloat(width)), backgroundColor };
  });
  expect(prompt.roomBeside).toBe(0);
  await expect(page.locator('.lesson-foot')).toHaveCSS('background-color', prompt.backgroundColor);
});

test('on a phone, the feedback repeats the question and the answer below the playing run', async ({
  page,
}) => {
  await page.setViewportSize(PHONES[0]);
  const task = ':::question\nWhy?\n\n- [ ] By luck\n- [x] By majority\n\n---\n\nTwo beat one.\n:::';
  const text = `# T\n\n## S\n\n::run{scenario="v=2&alg=om&n=4"}\n\n${'Read this.\n\n'.repeat(30)}${task}\n\n## Next`;
  await page.goto(`./#lesson-text=${pack(text)}`);
  await page.locator('[data-digest]').waitFor({ state: 'attached' });
  await page.getByText('Read this.').last().scrollIntoViewIfNeeded();
  await expect(page.locator('#stage')).not.toBeInViewport();
  await page.getByRole('button', { name: 'By luck' }).click();
  await expect(page.locator('.lesson-task')).toContainText(
    /Why\?\s*Your answer: By luck\s*Not quite. The answer is: By majority\s*Two beat one/,
  );
  const required = ['#stage', '.lesson-task', '[data-action=lesson-next]'];
  await expect.poll(() => page.evaluate(outOfView, { required, optional: [] })).toEqual([]);
  await expect(page.locator('.lesson-guess')).toBeFocused();
});

test('on a phone, a lesson opens at its picture, and the header can be scrolled back', async ({
  page,
}) => {
  await page.setViewportSize(PHONES[0]);
  await page.goto('./#lesson=paxos');
  await page.locator('[data-digest]').waitFor({ state: 'attached' });
  await expect(page.locator('#header')).not.toBeInViewport({ ratio: 0.1 });
  await page.mouse.wheel(0, -100);
  await expect(page.locator('#header')).toBeInViewport({ ratio: 1 });
});

/** Answers below a table, below a large army and below a world, and a stepper. */
const TASK_SAMPLE = ['three-generals.1', 'oral-messages.2', 'oral-messages.8', 'three-generals.4'];

for (const step of IS_LONG ? namesIn(LESSONS).flatMap(stepsOf) : TASK_SAMPLE) {
  test(`on a phone, the run of ${step} arrives without moving a control of the task`, async ({
    page,
  }) => {
    await page.setViewportSize(PHONES[0]);
    await holdDownloads(page, '**/*.woff2');
    const release = await holdDownloads(page, '**/{*.wasm,en_later-*.js}');
    await page.goto(`./#lesson=${step}`);
    // A lesson with random numbers has no task until the core has drawn them.
    const hasDraws = lessonOf(step.split('.')[0]).steps.some(({ draw }) => draw);
    if (!hasDraws) await page.locator('#lesson-heading').waitFor();
    const scope = hasDraws ? '#lesson:has(.lesson-task)' : '#lesson';
    const moved = await page.evaluateHandle((selector) => {
      const firstTops = new Map();
      const labels = new Set();
      function checkFrame() {
        for (const el of document.querySelectorAll(selector)) {
          if (!el.checkVisibility({ visibilityProperty: true })) continue;
          const { top } = el.getBoundingClientRect();
          if (!firstTops.has(el)) firstTops.set(el, top);
          if (top !== firstTops.get(el)) labels.add(el.ariaLabel ?? el.textContent);
        }
        requestAnimationFrame(checkFrame);
      }
      checkFrame();
      return labels;
    }, `${scope} .lesson-text ~ :not(footer) :enabled`);
    // The page asks for its fonts after it has drawn the run.
    await Promise.all([page.waitForRequest('**/*.woff2'), release()]);
    await page.evaluate(() => new Promise(requestAnimationFrame));
    expect(await moved.evaluate((labels) => [...labels])).toEqual([]);
  });
}

test('in forced colours, the steps that are done differ from the others', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await page.goto('./#lesson=three-generals');
  await page.locator('.answer').first().click();
  const marks = page.locator('.lesson-mark span');
  const later = await marks.last().evaluate((el) => getComputedStyle(el).backgroundColor);
  await expect(marks.first()).not.toHaveCSS('background-color', later);
});

test('the first screen of a phone has the site’s name, the generals, the question and its answers', async ({
  page,
}) => {
  for (const language of ['en', 'de']) {
    await page.goto(`./?lang=${language}`);
    await page.locator('[data-digest]').waitFor({ state: 'attached' });
    for (const phone of [PHONES[0], { width: 360, height: 600 }]) {
      await page.setViewportSize(phone);
      const parts = page.locator('.brand-name, .stage-canvas, .lesson-question, .answer');
      await expect(parts).toHaveCount(5);
      for (const part of await parts.all())
        await expect(part, `${language} at ${phone.width} px`).toBeInViewport({ ratio: 0.99 });
    }
  }
});
