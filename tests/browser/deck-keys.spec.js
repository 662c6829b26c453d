// A deck and its frames share the keys, and the speaker view follows the run. TEST_LEVEL=long gives
// each of our decks from start to end.

import { deckPage } from '../../www/build/decks.js';
import { DECKS, deckOfRuns } from '../page/support/decks.js';
import { lessonOf } from '../page/support/lessons.js';
import { IS_LONG } from '../page/support/level.js';
import { expect, test } from './support/test.js';

const FRAME = 'section.present iframe';
const SAMPLE = deckPage(
  deckOfRuns(['v=2&alg=om&n=4&t=1&messengers=lockstep', 'lesson=oral-messages.5']),
);

test.use({ viewport: { width: 1120, height: 630 } });
test.beforeEach(({ context }) =>
  context.route('**/sample.html*', (route) =>
    route.fulfill({ body: SAMPLE, contentType: 'text/html' }),
  ),
);

const slideNumber = (page) => page.evaluate('Reveal.getIndices().h');
const isFullScreen = (page) => page.evaluate(() => document.fullscreenElement?.tagName === 'HTML');
const hasStarted = (frame) => expect(frame.owner()).toHaveAttribute('data-started');

/** Presses S, and returns the speaker view and its copy of the current slide's frame. */
async function openSpeakerView(page) {
  const opening = page.waitForEvent('popup', { timeout: 20_000 });
  await page.keyboard.press('s');
  const speaker = await opening;
  await speaker.locator('#current-slide iframe').waitFor();
  return { speaker, copy: speaker.frameLocator('#current-slide iframe').frameLocator(FRAME) };
}

test('after a click on a run, the arrows, B and F work for the whole deck @firefox', async ({
  page,
}) => {
  await page.goto('./decks/sample.html#/1');
  const frame = page.frameLocator(FRAME);
  const track = frame.locator('.track');
  await hasStarted(frame);
  await frame.locator('.stage-canvas').click({ position: { x: 60, y: 5 } });
  // The first round ends at 12.5 ms, and its messages arrive before that.
  await page.keyboard.press('ArrowRight');
  await expect(track).toHaveAttribute('aria-valuenow', '12499');
  await page.keyboard.press('Shift+ArrowRight');
  await expect(track).toHaveAttribute('aria-valuenow', '12500');

  await page.keyboard.press('b');
  await expect(page.locator('.reveal')).toHaveClass(/paused/);
  await page.keyboard.press('b');
  await expect(page.locator('.reveal')).not.toHaveClass(/paused/);
  await expect(frame.locator('html')).toHaveAttribute('data-in-deck', 'shown');
  await page.keyboard.press('f');
  await expect.poll(() => isFullScreen(page)).toBe(true);

  const back = () => page.keyboard.press('ArrowLeft').then(() => slideNumber(page));
  await expect.poll(back, { intervals: [100] }).toBe(0);
});

test('S opens the speaker view from a run, and the view follows a run and a lesson', async ({
  page,
}) => {
  await page.goto('./decks/sample.html#/1');
  const frame = page.frameLocator(FRAME);
  await hasStarted(frame);
  await frame.locator('.track').press('m');
  const { speaker, copy } = await openSpeakerView(page);
  await expect(copy.locator('.track')).toHaveAttribute('aria-valuenow', '12499');
  await speaker.keyboard.press('ArrowRight');
  await expect(copy.locator('.track')).toHaveAttribute('aria-valuenow', '25000');

  await page.evaluate('Reveal.slide(2)');
  await hasStarted(frame);
  await frame.locator('[data-lesson=asking]').waitFor();
  const text = (one) => one.locator('#lesson').textContent();
  for (const key of ['PageDown', 'PageDown', 'PageUp']) {
    const before = await text(frame);
    await speaker.keyboard.press(key);
    await expect.poll(() => text(frame)).not.toBe(before);
    await expect(async () => expect(await text(copy), key).toBe(await text(frame))).toPass({
      timeout: 60_000,
    });
  }
});

test('→ does not pass a frame that is still loading, and ← goes back', async ({ page }) => {
  const { promise: released, resolve: release } = Promise.withResolvers();
  await page.route('**/embed.html*', (route) => released.then(() => route.continue()));
  await page.goto('./decks/sample.html#/2', { waitUntil: 'domcontentloaded' });
  await page.locator('.reveal.ready').waitFor();
  for (const key of ['ArrowRight', 'PageDown', 'ArrowRight']) await page.keyboard.press(key);
  await expect(page.locator('.slide-notice')).toBeVisible();
  expect(await slideNumber(page)).toBe(2);
  await page.keyboard.press('ArrowLeft');
  expect(await slideNumber(page)).toBe(1);

  await page.keyboard.press('ArrowRight');
  release();
  await hasStarted(page.frameLocator(FRAME));
  await expect(page.locator('.slide-notice')).toBeHidden();
  await expect(page.frameLocator(FRAME).locator('.track')).toHaveAttribute('aria-valuenow', '0');
});

/** How a frame can fail: it is not there, or its worker never answers. */
const FAILURES = {
  'are missing': (page) => page.route('**/embed.html*', (route) => route.abort()),
  'never compute': (page) => page.addInitScript(() => (Worker.prototype.postMessage = () => {})),
};

const SAMPLE_DECK = {
  file: 'decks/sample.html',
  slides: [{ fragment: 'run' }, { fragment: 'lesson' }, {}],
};

for (const { file, slides } of [SAMPLE_DECK, ...(IS_LONG ? DECKS : [])])
  for (const [name, fail] of Object.entries(FAILURES))
    test(`→ leads past frames of ${file} that ${name}, but only after a notice`, async ({
      page,
    }) => {
      await page.addInitScript(() => {
        const { setTimeout } = window;
        if (parent === window) window.setTimeout = (task, ms) => setTimeout(task, ms / 100);
      });
      await fail(page);
      await page.goto(`./${file}`);
      await page.locator('.reveal.ready').waitFor();
      for (const [i, { fragment }] of [{}, ...slides.slice(0, -1)].entries()) {
        if (fragment) {
          if (name === 'never compute')
            await page
              .frameLocator(FRAME)
              .locator('[data-in-deck] .tool-play')
              .waitFor({ state: 'attached' });
          await page.keyboard.press('ArrowRight');
          await expect(page.locator('.slide-notice')).toContainText('go on without it');
          expect(await slideNumber(page)).toBe(i);
        }
        await page.keyboard.press('ArrowRight');
        await expect.poll(() => slideNumber(page)).toBe(i + 1);
      }
    });

/** Runs in a frame: notes the steps of its lesson that have shown their end, or that its run has. */
function noteSeenEnds() {
  const seen = (window.seen = new Set());
  new MutationObserver(() => {
    const has = (selector) => document.querySelector(selector);
    const { ariaValueNow, ariaValueMax } = has('body:has([data-digest]) .track') ?? {};
    if (has('[data-lesson=done] [data-done]')) seen.add(has('#lesson h2').textContent);
    else if (has('[data-sweep=done]') || (ariaValueMax && ariaValueNow === ariaValueMax))
      seen.add('end');
  }).observe(document, { subtree: true, attributes: true, childList: true });
}

for (const { file, slides } of IS_LONG ? DECKS : [])
  test(`→ alone shows all of ${file} while its frames load slowly`, async ({ page }) => {
    test.setTimeout(900_000);
    await page.addInitScript(noteSeenEnds);
    await page.addInitScript(() => {
      const { setTimeout } = window;
      const { postMessage } = Worker.prototype;
      // The deck never gives up on a frame, and each answer of a worker is late.
      if (parent === window)
        window.setTimeout = (task, ms) => setTimeout(task, ms > 10_000 ? 1e6 : ms);
      Worker.prototype.postMessage = function (...args) {
        setTimeout(() => postMessage.apply(this, args), 300);
      };
    });
    await page.goto(`./${file}`);
    await page.locator('.reveal.ready').waitFor();
    const press = () => page.keyboard.press('ArrowRight').then(() => slideNumber(page));
    for (const [i, { fragment, title }] of [{}, ...slides.slice(0, -1)].entries()) {
      // The presenter is impatient, and presses again and again from the moment that a slide appears.
      await expect.poll(press, { message: title, intervals: [250], timeout: 300_000 }).not.toBe(i);
      expect(await slideNumber(page), title).toBe(i + 1);
      if (!fragment) continue;
      const html = page.locator('.slides > section').nth(i).frameLocator('iframe').locator('html');
      const [name, step] = new URLSearchParams(fragment).get('lesson')?.split('.') ?? [];
      const steps = name && lessonOf(name).steps.map(({ heading }) => heading);
      const expected = step ? [steps[step - 1]] : (steps ?? ['end']);
      expect(await html.evaluate(() => [...window.seen]), title).toEqual(
        expect.arrayContaining(expected),
      );
    }
  });

/**
 * Makes each frame tell the deck when it has handled a key, and the deck count these reports.
 * Messages arrive in order, so the deck gets any request to turn the slide before the report.
 */
function countHandledKeys() {
  const report = () => setTimeout(() => parent.postMessage('key:handled', '*'));
  window.handledKeys = 0;
  if (parent !== window) addEventListener('keydown', report, { capture: true });
  addEventListener('message', ({ data }) => {
    if (data === 'PageDown') report();
    if (data === 'key:handled') window.handledKeys += 1;
  });
}

for (const { file, slides } of IS_LONG ? DECKS : [])
  for (const key of ['ArrowRight', 'PageDown'])
    test(`${key} alone gives ${file} in full screen, with the speaker view`, async ({ page }) => {
      test.setTimeout(900_000);
      await page.addInitScript(countHandledKeys);
      await page.goto(`./${file}`);
      await page.locator('.reveal.ready').waitFor();
      const { speaker } = await openSpeakerView(page);
      await page.bringToFront();
      await page.keyboard.press('f');
      await expect.poll(() => isFullScreen(page)).toBe(true);
      // The presenter changes between the two windows.
      for (const [i, { fragment, title }] of [{}, ...slides.slice(0, -1)].entries()) {
        if (fragment) await hasStarted(page.frameLocator(FRAME));
        const { keyboard } = i % 3 === 2 ? speaker : page;
        const press = async () => {
          const before = await page.evaluate('handledKeys');
          await keyboard.press(key);
          await page.waitForFunction(
            fragment ? `handledKeys > ${before}` : `Reveal.getIndices().h > ${i}`,
          );
          return slideNumber(page);
        };
        await expect.poll(press, { message: title, intervals: [400], timeout: 0 }).not.toBe(i);
        expect(await slideNumber(page), title).toBe(i + 1);
      }
      const current = speaker.frameLocator('#current-slide iframe').locator('section.present h2');
      await expect(current).toHaveText(slides.at(-1).title);
      expect(await isFullScreen(page)).toBe(true);
    });
