// Frames of the site in notes and slides that have another origin, and on paper.

import { readFileSync } from 'node:fs';
import { pack } from '../../www/platform/packed-text.js';
import { expect, test } from './support/test.js';
import { eightFrames, FOUR, FOUR_DIGEST, sandbox } from './support/embeds.js';
import { openShare } from './support/header.js';

/** @import { Page } from '@playwright/test' */

const SITE = String(process.env.SITE);

/**
 * @param {Page} page
 * @param {string} html
 */
async function openNotes(page, html) {
  await page.goto(`${SITE.replace('127.0.0.1', 'localhost')}hosts/empty.html`);
  await page.evaluate((text) => (document.body.innerHTML = text), html);
  return page.frameLocator('iframe').first();
}

test('the frame from Share works on another origin without CORS headers @firefox', async ({
  page,
}) => {
  const { headers } = await fetch(SITE, { headers: { Origin: 'http://localhost' } });
  expect(headers.has('Access-Control-Allow-Origin')).toBe(false);
  await page.goto(`./#${FOUR}`);
  await page.locator('[data-digest]').first().waitFor();
  await openShare(page, 'embed');
  const frame = await openNotes(page, await page.locator('#embed-code').inputValue());
  await expect(frame.locator('[data-digest]').first()).toHaveAttribute('data-digest', FOUR_DIGEST);
  await expect(frame.locator('#controls')).toBeHidden();
  await expect(page.locator('iframe')).toHaveAttribute('src', new RegExp(`^${SITE}#`));
  await expect(page.locator('iframe')).toHaveAttribute('data-external', '1');

  // The link beside the frame is the same run, also with the additions of a mail tool.
  await page.goto(`${await page.locator('a').getAttribute('href')}&utm_source=b`);
  await expect(page.locator('[data-digest]').first()).toHaveAttribute('data-digest', FOUR_DIGEST);
  await expect(page.locator('.notice')).toHaveCount(0);
});

test('a frame and its link are named after the lesson that they show', async ({ page }) => {
  for (const [address, title] of [
    ['neighbours', 'Neighbours'],
    ['three-generals.6', 'Three generals'],
  ]) {
    await page.goto(`./#lesson=${address}`);
    await expect(page.locator('.lesson-head')).toContainText(title);
    await openShare(page, 'embed');
    await expect(page.locator('#embed-code')).toHaveValue(
      RegExp(`title="${title}".*>${title}</a>`),
    );
  }
});

test('a frame opens at the end, unless the author has chosen another moment', async ({ page }) => {
  const code = page.locator('#embed-code');
  await page.goto(`./#${FOUR}&at=5ms`);
  await page.locator('[data-digest]').first().waitFor();
  await openShare(page, 'embed');
  await expect(code).toHaveValue(/^[^\n]*at=5ms/);
  await expect(page.locator('[name=opens]')).toHaveCount(0);

  await page.keyboard.press('Escape');
  await page.locator('.track').press('Home');
  await openShare(page, 'embed');
  await page.locator('[name=caption]').fill('Figure 2: <b> & "c"');
  await expect(code).toHaveValue(/Figure 2/);
  const snippet = await code.inputValue();
  await page.locator('[name=autoplay]').selectOption('on');
  await expect(code).not.toHaveValue(/\bat=/);

  const track = (await openNotes(page, snippet)).locator('body:has([data-digest]) .track');
  await expect(track).toHaveAttribute('aria-valuenow', await track.getAttribute('aria-valuemax'));
  await expect(page.locator('a')).toHaveText('Figure 2: <b> & "c"');
  await expect(page.locator('a')).not.toHaveAttribute('href', /\bat=/);
});

test('the link to an own lesson gives each student a fresh start, unless the author objects', async ({
  page,
}) => {
  const practice = new URL('../../www/lessons/content/en/practice.md', import.meta.url);
  const own = `lesson-text=${pack(readFileSync(practice, 'utf8'))}`;
  const link = page.locator('#share-link');
  await page.goto(`./#${own}.3&seed=7`);
  await page.locator('[data-digest]').first().waitFor({ state: 'attached' });
  await openShare(page, 'embed');
  await expect(link).toHaveValue(`${SITE}#${own}.1`);
  await expect(page.locator('#embed-code')).not.toHaveValue(/seed=/);
  await expect(page.locator('dialog[open]')).not.toContainText('as a file');
  await page.locator('[name=lesson-start]').selectOption('here');
  await expect(link).toHaveValue(`${SITE}#${own}.3&seed=7`);
});

for (const [chart, caption] of [
  ['v=2&alg=om&n=4&t=1&runs=2', /generals/],
  [
    'v=2&alg=lottery&n=3&blocks=5&show=stale_pm&against=delay%3D10ms,100ms&and=block_time%3D1s,2s&runs=2',
    /^Stale rate.*network delay and block time$/,
  ],
])
  test(`a chart fits its frame with both axes and its legend: ${chart}`, async ({ page }) => {
    await page.goto(`./#view=many-runs&${chart}`);
    await page.locator('[data-sweep=done]').waitFor({ state: 'attached' });
    await openShare(page, 'embed');
    const frame = await openNotes(page, await page.locator('#embed-code').inputValue());
    await expect(page.locator('a')).toHaveText(caption);
    await frame.locator('[data-sweep=done]').waitFor({ state: 'attached' });
    await expect(frame.getByRole('link', { name: 'Open full page' })).toBeVisible();
    for (const [width, media] of [
      [720, 'screen'],
      [360, 'screen'],
      [720, 'print'],
    ]) {
      await page.locator('iframe').evaluate((el, px) => (el.width = px), width);
      await page.emulateMedia({ media });
      for (const part of ['.runs-figure svg', '.runs-legend'])
        await expect(frame.locator(part), `${width} ${media}`).toBeInViewport({ ratio: 0.99 });
      await expect(frame.locator('select:visible, summary:visible')).toHaveCount(0);
      const overflow = (el) => el.scrollHeight - el.clientHeight;
      await expect.poll(() => frame.locator('#panel-body').evaluate(overflow)).toBe(0);
    }
  });

test('the page that a strict frame opens can keep drafts', async ({ page }) => {
  await page.goto(`./embed.html#${FOUR}`);
  await page.locator('[data-digest]').first().waitFor();
  await openShare(page, 'embed');
  const frame = await openNotes(page, await page.locator('#embed-code').inputValue());
  const opening = page.context().waitForEvent('page');
  await frame.getByRole('link', { name: 'Open full page' }).click();
  expect(await (await opening).evaluate(() => typeof localStorage)).toBe('object');
});

/** In a frame: notes whether its picture has any pixels when it is printed. */
function notePrintedPixels() {
  addEventListener('beforeprint', () => {
    const canvas = [...document.querySelectorAll('canvas')].find((one) => one.checkVisibility());
    const pixels = canvas?.getContext('2d')?.getImageData(0, 0, canvas.width, canvas.height);
    document.body.dataset.printed = String(pixels?.data.some(Boolean));
  });
}

test('notes with eight frames print eight pictures without scrolling, and no buttons', async ({
  page,
}) => {
  await openNotes(page, eightFrames(SITE));
  const frames = (await page.locator('iframe').all()).map((frame) => frame.contentFrame());
  for (const frame of frames) await expect(frame.locator('[data-digest]').first()).toBeAttached();
  await expect(frames[3].locator('.graph svg path').first()).toBeAttached();
  await expect(frames[6].locator('.canvas-view')).toHaveAttribute('data-until');
  for (const frame of page.mainFrame().childFrames()) await frame.evaluate(notePrintedPixels);
  await page.pdf();
  // The execution graph is no canvas.
  for (const frame of frames.toSpliced(3, 1))
    await expect(frame.locator('body')).toHaveAttribute('data-printed', 'true');
  await page.emulateMedia({ media: 'print' });
  for (const frame of frames) {
    await expect(frame.locator('.narration')).toHaveText(/\w[.?]/);
    await expect(frame.locator('button:visible:not(.verdict-row *)')).toHaveCount(0);
  }
});

test('the wheel scrolls the notes when it is over a space-time diagram', async ({ page }) => {
  const address = `${SITE}embed.html?controls=basic&view=spacetime#v=2&alg=om&n=7&t=2`;
  const frame = await openNotes(page, `${sandbox(address)}<canvas height="3000"></canvas>`);
  await frame.locator('.canvas-view[data-until]').hover();
  await page.mouse.wheel(0, 200);
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);
});

test('after a click in a frame, Page Down reaches the page around it', async ({ page }) => {
  const frame = await openNotes(page, sandbox(`${SITE}embed.html?controls=basic#${FOUR}`));
  await page.evaluate(() => addEventListener('keydown', ({ key }) => (document.title = key)));
  await frame.locator('.tool-play').click();
  await expect(frame.locator('.tool-play')).toHaveAttribute('aria-label', 'Pause');
  await page.keyboard.press('PageDown');
  await expect(page).toHaveTitle('PageDown');
});
