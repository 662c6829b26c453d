// The poster, which shows the first lesson's scene to a new visitor while the page is downloading.

import { FOUR } from './support/embeds.js';
import { holdDownloads } from './support/slow-network.js';
import { expect, test } from './support/test.js';

/** @import { Page } from '@playwright/test' */

/** All scripts but those that the poster needs. */
const LATER_SCRIPTS = /assets\/(?!(main|poster|preload|rolldown-runtime)-).*\.js$/;

/** @param {Page} page */
const paintedPoster = (page) => page.locator('#poster[width]');

/**
 * In the page: keeps the poster's pixels, and notes from now on where each frame shows a picture.
 * @param {HTMLCanvasElement} poster
 */
function watchPicture(poster) {
  const places = new Set();
  const pixels = poster.getContext('2d')?.getImageData(0, 0, poster.width, poster.height);
  Object.assign(window, { places, pixels });
  const notePlaces = () => {
    const shown = [...document.querySelectorAll('canvas')]
      .filter((canvas) => canvas.matches('.poster, .stage-canvas') && canvas.width > 1)
      .filter((canvas) => canvas.checkVisibility({ visibilityProperty: true }));
    places.add(JSON.stringify(shown.map((canvas) => canvas.getBoundingClientRect())));
  };
  // Resize observers run in the order of their creation, just before a frame is painted. So a new one
  // sees what the page's own observers have drawn. A timer or a message could see a state that is
  // never painted.
  const awaitFrame = () =>
    requestAnimationFrame(() => {
      const observer = new ResizeObserver(() => {
        observer.disconnect();
        notePlaces();
        awaitFrame();
      });
      observer.observe(document.body);
    });
  awaitFrame();
}

/**
 * In the page: counts the poster's opaque pixels, and those whose colour the stage does not have within
 * one pixel. The stage rounds the positions of its figures to half a pixel.
 * @param {HTMLCanvasElement} stage
 */
function compareWithPoster(stage) {
  const { data, width, height } = Reflect.get(window, 'pixels');
  const drawn = stage.getContext('2d')?.getImageData(0, 0, width, height).data ?? [];
  const around = [-1, 0, 1].flatMap((y) => [-1, 0, 1].map((x) => 4 * (y * width + x)));
  const counts = { opaque: 0, moved: 0 };
  for (let at = 0; at < data.length; at += 4) {
    if (data[at + 3] < 255) continue;
    const isAlike = (/** @type {number} */ step) =>
      [0, 1, 2, 3].every(
        (channel) => Math.abs(data[at + channel] - drawn[at + step + channel]) < 64,
      );
    counts.opaque++;
    if (!around.some(isAlike)) counts.moved++;
  }
  return counts;
}

const DEVICES = {
  'a laptop': { viewport: { width: 1440, height: 900 } },
  'a dark phone in German': {
    viewport: { width: 390, height: 664 },
    hasTouch: true,
    deviceScaleFactor: 2,
    colorScheme: /** @type {const} */ ('dark'),
    locale: 'de-DE',
  },
  'a phone in landscape': { viewport: { width: 844, height: 340 }, hasTouch: true },
};

for (const [name, device] of Object.entries(DEVICES))
  test.describe(name, () => {
    test.use(device);
    test('the poster needs no core, and the stage replaces it without a jump', async ({ page }) => {
      const releaseScripts = await holdDownloads(page, LATER_SCRIPTS);
      const releaseLesson = await holdDownloads(page, /three-generals-.*\.js$/);
      const releaseCore = await holdDownloads(page, '**/*.wasm');
      await page.goto('./', { waitUntil: 'commit' });
      await expect(paintedPoster(page)).toBeInViewport({ ratio: 1 });
      await paintedPoster(page).evaluate(watchPicture);
      // The only words so far are in English, so the bar must keep them out of view.
      await expect(page.locator('#loading progress')).toBeVisible();
      await expect(page.getByText('Loading…')).not.toBeInViewport();

      releaseScripts();
      await page.locator('[data-action=close-lesson]').waitFor();
      releaseLesson();
      await page.locator('[data-answer=r]').waitFor();
      await expect(paintedPoster(page)).toBeVisible();
      releaseCore();
      await page.locator('[data-fonts] [data-digest]').waitFor({ state: 'attached' });
      await expect(page.locator('#poster')).toBeHidden();

      const stage = page.locator('.stage-canvas');
      const place = await stage.evaluate((el) => JSON.stringify([el.getBoundingClientRect()]));
      expect(await page.evaluate(() => [...Reflect.get(window, 'places')])).toEqual([place]);
      const { opaque, moved } = await stage.evaluate(compareWithPoster);
      expect(opaque).toBeGreaterThan(3000);
      expect(moved / opaque).toBeLessThan(0.01);
    });
  });

test('only a new visitor at the plain URL sees the poster, and no link loads it', async ({
  page,
}) => {
  let requests = 0;
  await page.route('**/poster-*.js', (route) => (requests++, route.continue()));
  /** @param {Page | import('@playwright/test').FrameLocator} within */
  async function expectNoPoster(within) {
    await expect(within.locator('#loading')).toBeVisible();
    await expect(within.locator('#not-started')).toHaveCount(0);
    await expect(within.locator('#poster')).toBeHidden();
  }
  const release = await holdDownloads(page, LATER_SCRIPTS);
  for (const address of [`#${FOUR}`, '#lesson=lottery', '?controls=none&view=diagram']) {
    await page.goto('about:blank');
    await page.goto(`./${address}`, { waitUntil: 'domcontentloaded' });
    await expectNoPoster(page);
  }
  expect(requests).toBe(0);
  await page.goto('hosts/empty.html');
  await page.setContent('<iframe src="../"></iframe>', { waitUntil: 'commit' });
  await expectNoPoster(page.frameLocator('iframe'));

  release();
  await page.goto('./#lesson=lottery');
  await page.locator('[data-fonts]').waitFor();
  await holdDownloads(page, LATER_SCRIPTS);
  await page.goto('./', { waitUntil: 'domcontentloaded' });
  await expectNoPoster(page);
});

test('the poster goes when the visitor leaves its step before the core has arrived', async ({
  browser,
  baseURL,
}) => {
  /** @type {((page: Page) => Promise<unknown>)[]} */
  const exits = [
    (page) => page.locator('[data-action=close-lesson]').click(),
    (page) => page.locator('[data-action=lesson-next]').click(),
    (page) => page.evaluate((text) => (location.hash = text), FOUR),
  ];
  for (const leave of exits) {
    const page = await browser.newPage({ baseURL });
    await holdDownloads(page, '**/*.wasm');
    await page.goto('./?lang=de');
    await page.locator('[data-answer=r]').waitFor();
    await expect(paintedPoster(page)).toBeVisible();
    await leave(page);
    await expect(page.locator('#poster')).toBeHidden();
    await page.close();
  }
});

test('the plain URL asks for the poster before the main script has arrived', async ({ page }) => {
  await holdDownloads(page, /assets\/(main|style)-/);
  const request = page.waitForRequest('**/poster-*.js');
  await page.goto('./', { waitUntil: 'commit' });
  await request;
});

test('the first lesson opens even if the poster does not arrive', async ({ page }) => {
  await page.route('**/poster-*.js', (route) => route.abort());
  await page.goto('./');
  await page.locator('[data-fonts] [data-digest]').waitFor({ state: 'attached' });
  await expect(page.locator('.stage-canvas')).toBeVisible();
  await expect(page.locator('#loading')).toBeHidden();
});
