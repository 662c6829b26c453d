// The page on a projector, with a larger font, and in a very small window.

import { lessonNames, lessonOf } from '../page/support/lessons.js';
import { goToEnd } from './support/panel.js';
import { present } from './support/present.js';
import { followLink } from './support/kept-page.js';
import { expect, test } from './support/test.js';
import { IS_LONG } from '../page/support/level.js';

/** @import { Page } from '@playwright/test' */

const PROJECTOR = { width: 1920, height: 1080 };
const GENERALS = 'v=2&alg=om&n=7&t=2&at=9s';
const RUNS = [
  GENERALS,
  'v=2&alg=neighbours&n=9&seed=2&at=9s',
  'v=2&alg=neighbours&n=1024&tie=random&at=1s',
  'v=2&alg=lottery&n=8&t=1&strategy=private&power=0.4&confirmations=2&at=3s',
];

/** Notes on each canvas the smallest text since it was cleared, in pixels of the canvas. */
function watchCanvasTexts() {
  const { prototype } = CanvasRenderingContext2D;
  const { fillText, clearRect, drawImage } = prototype;
  /** @type {(canvas: any, size: number) => void} */
  const note = (canvas, size) => void (canvas.least = Math.min(canvas.least ?? Infinity, size));
  prototype.fillText = function (...args) {
    if (args[0])
      note(this.canvas, Number(/([\d.]+)px/.exec(this.font)?.[1]) * this.getTransform().d);
    fillText.apply(this, args);
  };
  prototype.drawImage = function (/** @type {any[]} */ ...args) {
    note(this.canvas, args[0].least ?? Infinity);
    drawImage.apply(this, /** @type {any} */ (args));
  };
  prototype.clearRect = function (...args) {
    Object.assign(this.canvas, { least: Infinity });
    clearRect.apply(this, args);
  };
}

/**
 * The size of the headline and of the smallest visible text, in px: in HTML, in SVG or on a canvas.
 * @param {Page} page
 */
const sizesIn = (page, selector = 'body') =>
  page.locator(selector).evaluate((root) => {
    const fontSize = (/** @type {Element} */ el) => parseFloat(getComputedStyle(el).fontSize);
    const sizes = [root, ...root.querySelectorAll('*')].flatMap((el) => {
      if (!el.checkVisibility({ visibilityProperty: true }) || el.closest('.unseen')) return [];
      if (el instanceof HTMLCanvasElement) {
        const size = (Reflect.get(el, 'least') ?? Infinity) * (el.clientWidth / el.width);
        return Number.isNaN(size) ? [] : { size, what: el.className || 'canvas' };
      }
      const text = [...el.childNodes].find((one) => one instanceof Text && one.data.trim());
      const scale = el instanceof SVGGraphicsElement ? (el.getScreenCTM()?.d ?? 1) : 1;
      return text ? { size: fontSize(el) * scale, what: text.textContent } : [];
    });
    const [smallest] = sizes.sort((a, b) => a.size - b.size);
    return {
      smallest,
      headline: fontSize(/** @type {Element} */ (document.querySelector('#narration'))),
    };
  });

/**
 * The ways to present at 1920x1080. A deck of 960x540 magnifies its frames twice.
 * @type {Record<string, { query: string, zoom: number, key?: string }>}
 */
const WAYS = {
  'in full screen': { query: '', zoom: 1, key: 'f' },
  'in a frame that fills the screen': { query: 'controls=basic&', zoom: 1 },
  'in a frame on a slide': { query: 'controls=basic&', zoom: 2 },
};

test.use({ viewport: PROJECTOR });
test.beforeEach(({ page }) => page.addInitScript(watchCanvasTexts));

for (const [way, { query, zoom, key }] of Object.entries(WAYS).slice(IS_LONG ? 0 : -1)) {
  /** @type {(page: Page, address: string) => Promise<void>} */
  const open = async (page, address) => {
    await page.setViewportSize({ width: PROJECTOR.width / zoom, height: PROJECTOR.height / zoom });
    await page.goto('about:blank');
    await page.goto(`./#${query}${address}`);
    await page.locator('[data-fonts] [data-digest]').waitFor({ state: 'attached' });
    if (key) await page.keyboard.press(key);
  };
  /** @type {(page: Page, where: string) => Promise<void>} */
  const expectLegible = (page, where) =>
    expect(async () => {
      const { smallest, headline } = await sizesIn(page);
      expect(smallest.size * zoom, `${smallest.what} in ${where}`).toBeGreaterThanOrEqual(20);
      expect(headline * zoom, where).toBeGreaterThanOrEqual(32);
    }).toPass({ timeout: 20_000 });

  test(`${way}, the three algorithms and their diagrams are legible`, async ({ page }) => {
    for (const run of RUNS) {
      for (const view of key ? ['diagram', 'spacetime'] : ['stage', 'diagram', 'spacetime']) {
        await open(page, `view=${view}&${run}`);
        if (view !== 'stage') await page.locator('#panel-body > *').first().waitFor();
        await expectLegible(page, `${view} of ${run}`);
      }
    }
  });

  test(`${way}, every step of the lessons is legible`, async ({ page }) => {
    test.slow();
    for (const name of IS_LONG ? lessonNames() : ['three-generals']) {
      await open(page, `lesson=${name}`);
      // Outside a deck, Page Down leads through a lesson only in full screen.
      if (!key) await page.keyboard.press('f');
      await page.waitForFunction(() => document.fullscreenElement);
      const headings = lessonOf(name).steps.map(({ heading }) => heading);
      const seen = new Set();
      // Page Down leads through the question, the run and the answer of each step.
      for (let isOver = false; !isOver; await page.keyboard.press('PageDown')) {
        const [heading, phase] = await page
          .locator('body:not([data-lesson=checking]) #lesson h2')
          .evaluate((el) => [el.textContent, document.body.dataset.lesson]);
        await expectLegible(page, `“${heading}” of ${name}, ${phase}`);
        seen.add(heading);
        isOver = heading === headings.at(-1) && phase === 'done';
      }
      expect([...seen]).toEqual(headings);
    }
  });
}

test('an enlarged execution graph fills its room, and a click finds its square', async ({
  page,
}) => {
  await page.goto(`./#view=diagram&${GENERALS}`);
  await page.locator('.enlarge').click();
  await expect.poll(async () => (await sizesIn(page, '.graph')).smallest.size).toBeGreaterThan(19);
  const drawn = await page.locator('.graph [data-round="3"]').boundingBox();
  expect(drawn?.width).toBeGreaterThan(PROJECTOR.width / 4);
  // The last column of the second row has what General 6 told General 2.
  const { x = 0, y = 0, width = 0, height = 0 } = drawn ?? {};
  await page.mouse.click(x + 0.95 * width, y + 0.35 * height);
  await expect(page.locator('.graph-messages p > b')).toContainText(/General 6 .* General 2/);
});

test('text and pictures follow the font size of the browser', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 600 });
  const browser = await page.context().newCDPSession(page);
  await browser.send('Page.setFontSizes', { fontSizes: { standard: 24 } });
  await page.goto(`./#view=spacetime&${GENERALS}`);
  await page.locator('[data-until]').waitFor();
  await expect.poll(async () => (await sizesIn(page)).smallest.size).toBeGreaterThan(17.9);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(1280);
});

for (const viewport of [
  { width: 320, height: 256 },
  { width: 546, height: 264 },
]) {
  test(`lesson 1 can be read and finished at ${viewport.width}x${viewport.height}`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await page.goto('./#lesson=three-generals');
    const lesson = page.locator('#lesson');
    const { steps } = lessonOf('three-generals');
    const toEnd = () => goToEnd(lesson);
    for (const { heading, task } of steps) {
      await expect(lesson.locator('h2')).toHaveText(heading);
      for (const paragraph of await lesson.locator('.lesson-text p, .lesson-question').all()) {
        await paragraph.evaluate((el) => el.scrollIntoView());
        await expect(paragraph).toBeInViewport({ ratio: 0.95 });
      }
      const answers = await lesson.locator('[data-answer]').all();
      for (const answer of answers.slice(0, task.choices ? undefined : 1)) {
        await answer.click();
        await toEnd();
      }
      if (heading === 'How many are enough?') await lesson.locator('[data-step=n-more]').click();
      if (heading === 'Be the traitor') {
        await lesson.locator('summary').click();
        for (const lie of await lesson.locator('[data-lie]', { hasText: 'General 1' }).all()) {
          await lie.click({ trial: true });
          // The verdict on the first lie scrolls the page, which could move a button during a click.
          await lie.press('Enter');
        }
      }
      if (answers.length === 0) await toEnd();
      await expect(page.locator('body')).toHaveAttribute('data-lesson', 'done');
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(viewport.width);
      await lesson.locator('[data-action=lesson-next]').click();
    }
    await expect(page).not.toHaveURL(/three-generals/);
  });
}

test('Page Down in the speaker view leads through a frame, and then turns the slide', async ({
  page,
}) => {
  await page.goto('./decks/generals.html#/2');
  const frame = page.frameLocator('iframe[data-address*=three-generals]');
  await frame.locator('[data-lesson=asking]').waitFor();
  const opening = page.waitForEvent('popup');
  await page.evaluate("Reveal.getPlugin('notes').open()");
  const speaker = await opening;
  // The frame in the speaker's copy of the slide must not take the keys once it has loaded.
  const copy = speaker.frameLocator('#current-slide iframe').frameLocator('section.present iframe');
  await copy.locator('[data-in-deck] [data-digest]').waitFor({ state: 'attached' });
  await speaker.keyboard.press('PageDown');
  await expect(frame.locator('body')).not.toHaveAttribute('data-lesson', 'asking');
  await expect(page.locator('section.present iframe[data-address*=lesson]')).toBeVisible();
  await speaker.keyboard.press('PageUp');
  await expect(frame.locator('body')).toHaveAttribute('data-lesson', 'asking');
  await speaker.keyboard.press('PageUp');
  await expect(page.locator('section.present h2')).toHaveText('The problem');
});

test('no focused control takes the keys of a presenter @firefox', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 600 });
  const track = page.locator('.track');
  for (const run of [GENERALS, RUNS[1], RUNS[3]]) {
    await page.goto('about:blank');
    await page.goto(`./#view=details&${run}`);
    await page.locator('[data-digest]').waitFor();
    await present(page);
    await page.locator('.node-choice').selectOption('6');
    await page.evaluate(() => {
      const { dataset } = document.body;
      addEventListener('input', () => (dataset.changed = ''));
      // The page is its own parent here, so it receives what it sends to the deck.
      addEventListener('message', ({ data }) => (dataset.sent += data));
    });
    const end = (await track.getAttribute('aria-valuemax')) ?? '';
    for (const control of await page.locator(':is(input, select, [data-lie=all]):visible').all()) {
      await track.press('End');
      await expect(track).toHaveAttribute('aria-valuenow', end);
      // At the end Page Down has nothing to do, and still must not reach the control.
      await control.press('PageDown');
      await control.press('b');
      await expect(page.locator('body')).toHaveAttribute('data-sent', /triggerKey.*66/);
      await page.evaluate(() => delete document.body.dataset.sent);
      const back = () => control.press('PageUp').then(() => track.getAttribute('aria-valuenow'));
      await expect.poll(back, { intervals: [20] }).not.toBe(end);
      await expect(page.locator('body')).not.toHaveAttribute('data-changed');
    }
  }
});

/**
 * Shows a slide whose frame has the site, and lets the site start only after the deck has announced
 * the slide.
 * @param {Page} page
 * @param {string} address
 */
async function showLateFrame(page, address) {
  await page.goto('./decks/generals.html');
  await page.locator('.reveal.ready').waitFor();
  const frame = page.locator('iframe[data-address]').first();
  const loading = await frame.evaluateHandle((el, hash) => {
    el.removeAttribute('sandbox');
    el.dataset.address = `../#lang=de&controls=basic&${hash}`;
    return { done: new Promise((resolve) => el.addEventListener('load', () => resolve(true))) };
  }, address);
  const loaded = loading.evaluate(({ done }) => done);
  // The page waits for its translations, but the frame's load event does not.
  await page.route('**/assets/de*.js', (route) => loaded.then(() => route.continue()));
  await page.evaluate('Reveal.slide(2)');
  await loaded;
  await frame.contentFrame().locator('[data-digest]').waitFor({ state: 'attached' });
  return frame.contentFrame();
}

test('a frame that starts after its slide still plays', async ({ page }) => {
  const frame = await showLateFrame(page, 'v=2&alg=om&n=4');
  await expect(frame.locator('.track')).not.toHaveAttribute('aria-valuenow', '0');
});

test('Page Down leaves a lesson that starts after its slide', async ({ page }) => {
  await showLateFrame(page, 'slide=hold&lesson=three-generals.5');
  const press = () =>
    page.keyboard.press('PageDown').then(() => page.evaluate('Reveal.getIndices().h > 2'));
  await expect.poll(press, { intervals: [200] }).toBe(true);
});

test('the arrows of the deck cover no button of a frame', async ({ page }) => {
  await page.goto('./decks/generals.html#/2');
  const frame = page.frameLocator('iframe[data-address*=three-generals]');
  await frame.locator('[data-action=lesson-next]').waitFor();
  const edgesOf = (/** @type {Element[]} */ all) =>
    all.map((el) => el.getBoundingClientRect().toJSON());
  const arrows = await page.locator('.controls .enabled').evaluateAll(edgesOf);
  expect(arrows).toHaveLength(2);
  const { y = 0, width = 0 } = (await frame.owner().boundingBox()) ?? {};
  const zoom = width / Number(await frame.owner().getAttribute('width'));
  for (const button of await frame.locator('button:visible').evaluateAll(edgesOf)) {
    const covering = arrows
      .filter(({ left, right }) => left < zoom * button.right && right > zoom * button.left)
      .filter(
        ({ top, bottom }) => top < y + zoom * button.bottom && bottom > y + zoom * button.top,
      );
    expect(covering).toEqual([]);
  }
});

test('the open diagram fills the full screen, and then gives the page back', async ({ page }) => {
  await page.goto(`./#${GENERALS}`);
  await page.locator('#tab-diagram').click();
  await page.locator('.graph').waitFor();
  for (const visible of [false, true]) {
    await page.keyboard.press('f');
    await expect(page.locator('#stage')).toBeVisible({ visible });
    await expect(page.locator('#header')).toBeVisible({ visible });
    await expect(page.locator('#controls')).toBeVisible();
  }
});

/** The height that a browser's tabs and address bar take from the screen, in px. */
const BROWSER_BARS = 130;

for (const [width, height] of [
  [1366, 768],
  [2560, 1440],
  [1920, 1080],
].slice(IS_LONG ? 0 : -1))
  test(`F does not make the picture smaller on a screen of ${width}x${height}`, async ({
    page,
  }) => {
    const canvas = page.locator('.stage-canvas');
    /** The height of the largest picture of 4:3 that fits. */
    const room = (el) => Math.min(el.clientHeight, (3 / 4) * el.clientWidth);
    for (const address of [GENERALS, 'lesson=three-generals.1']) {
      await page.setViewportSize({ width, height: height - BROWSER_BARS });
      await followLink(page, address);
      const before = await canvas.evaluate(room);
      await page.setViewportSize({ width, height });
      await page.keyboard.press('f');
      await expect(page.locator('#header')).toBeHidden();
      expect(await canvas.evaluate(room), address).toBeGreaterThanOrEqual(before);
      await page.evaluate(() => document.exitFullscreen());
    }
  });
