// The three decks show their notes, keep their last slides as they were left, and print with their
// pictures. They work both from a server and from a disk.

import { deckPage } from '../../www/build/decks.js';
import { DECKS, deckOfRuns } from '../page/support/decks.js';
import { IS_LONG } from '../page/support/level.js';
import { expect, test } from './support/test.js';

const PLACES = { server: './', disk: new URL('../../dist/', import.meta.url).href };
const CASES = DECKS.flatMap((deck, i) =>
  Object.entries(PLACES)
    .filter((_, place) => IS_LONG || place === i % 2)
    .map(([place, folder]) => ({ ...deck, place, folder })),
);

test.use({ colorScheme: 'dark', locale: 'de', viewport: { width: 1120, height: 630 } });

for (const { title, file, slides, place, folder } of CASES)
  test(`${title}, from a ${place}: going back by three slides, and a reload`, async ({ page }) => {
    const index = 1 + slides.findIndex(({ fragment }) => fragment?.startsWith('lesson='));
    const frame = page.locator('section').nth(index).frameLocator('iframe');
    const playhead = () => frame.locator('.track').getAttribute('aria-valuenow');
    const show = (/** @type {number} */ slide) => page.evaluate(`Reveal.slide(${slide})`);
    await page.goto(folder + file);
    await page.locator('.reveal.ready').waitFor();
    await show(index);
    await frame.locator('[data-in-deck] [data-digest]').waitFor({ state: 'attached' });
    await expect(frame.locator('html')).toHaveAttribute('lang', 'en');
    await expect(frame.locator('html')).toHaveCSS('color-scheme', 'light');

    // The frame plays, and turns the slide itself as soon as its run has moved.
    const start = await playhead();
    await frame.locator('.track').evaluate((track) => {
      new MutationObserver((_, observer) => {
        observer.disconnect();
        parent.postMessage(JSON.stringify({ method: 'next' }), '*');
      }).observe(track, { attributeFilter: ['aria-valuenow'] });
    });
    await frame.locator('.answer, .tool-play').locator('visible=true').first().press('Enter');
    await expect(page.locator('section.present h2')).toHaveText(slides[index].title);
    for (const further of [2, 3, 0]) await show(index + further);
    await expect(frame.locator('.tool-play')).toHaveAttribute('aria-label', 'Play');
    const end = await frame.locator('.track').getAttribute('aria-valuemax');
    expect([start, end]).not.toContain(await playhead());

    await show(index + 4);
    await expect(frame.owner()).not.toHaveAttribute('src');
    await expect(page).toHaveURL(new RegExp(`#/${index + 4}$`));
    await page.reload();
    await expect(page.locator('section.present h2')).toHaveText(slides[index + 3].title);
  });

for (const { title, file, slides } of DECKS)
  test(`${title} has the slides, runs and notes of its Markdown`, async ({ page }) => {
    await page.goto(`./${file}#/1`);
    await page.locator('.reveal.ready').waitFor();
    const shown = await page.locator('.slides > section').evaluateAll((sections) =>
      sections.slice(1).map((section) => ({
        title: section.querySelector('h2')?.textContent,
        note: section.querySelector('.notes')?.textContent?.trim().replaceAll('\n', ' '),
        fragment: section.querySelector('iframe')?.dataset.address?.split('#')[1],
      })),
    );
    const plain = (/** @type {string} */ text) => text.replaceAll('*', '');
    expect(shown).toEqual(
      slides.map(({ title, note, fragment }) => ({ title, note: plain(note), fragment })),
    );

    const opening = page.waitForEvent('popup');
    await page.keyboard.press('s');
    await expect((await opening).locator('.speaker-controls-notes')).toContainText(slides[0].note);
  });

/** Opens a deck that a user has written. */
async function openOwnDeck(page, markdown, { save = (html) => html, query = '' } = {}) {
  const body = save(deckPage(markdown));
  await page.route('**/own.html*', (route) => route.fulfill({ body, contentType: 'text/html' }));
  await page.goto(`./decks/own.html${query}`);
  await page.locator('.reveal.ready').waitFor();
}

test('a frame keeps the view and the language of its link, and leaves room for text', async ({
  page,
}) => {
  const run = 'v=2&alg=om&n=4&t=1';
  const links = [
    `?view=diagram&lang=de#${run}`,
    `#view=diagram&lang=de&${run}`,
    `?view=diagram&lang=de&s=${encodeURIComponent(run)}`,
  ];
  const slides = links.map((link) => `## A run\n\n[A run](https://example.org/${link})\n\nA text`);
  await openOwnDeck(page, slides.join('\n---\n'));
  for (const [i, link] of links.entries()) {
    await page.evaluate(`Reveal.slide(${i})`);
    const frame = page.frameLocator('section.present iframe');
    await expect(frame.locator('html'), link).toHaveAttribute('lang', 'de');
    await expect(frame.locator('.graph'), link).toBeVisible();
    await expect(page.locator('section.present p'), link).toBeInViewport({ ratio: 1 });
  }
});

test('an edited deck keeps its slides and notes apart, and aligns its text', async ({ page }) => {
  const separators = ['--- ', '---\t', ' ---', '-----'];
  const blocks = ['* a\n* b', '1. a\n2. b', '| a |\n|---|\n| b |', '```\na\n```'];
  const slides = blocks.map((block) => `## Title\n\n${block}\n\nNote: secret\n\nNote: secret\n`);
  await openOwnDeck(
    page,
    slides.map((slide, i) => `${slide}\n${separators[i]}\n`).join('') + 'End',
  );
  await expect(page.locator('.slides > section')).toHaveCount(5);
  for (const [i, block] of blocks.entries()) {
    await page.evaluate(`Reveal.slide(${i})`);
    const slide = page.locator('section.present');
    await expect(slide, block).not.toContainText('secret', { useInnerText: true });
    await expect(slide.locator('.notes')).toContainText(/secret.*secret/s);
    await expect(slide.locator('li, td, code').first(), block).toHaveCSS('text-align', 'start');
    const { x, width } = await slide.locator('ul, ol, table, pre').boundingBox();
    expect(width, block).toBeLessThan(300);
    expect(x + width / 2, block).toBeCloseTo(560, -1);
  }
});

test('a block of code keeps the lines that would divide a deck', async ({ page }) => {
  const code = 'a\n---\nNote: b';
  const slides = ['```', '~~~', '````'].map((fence) => `${fence}\n${code}\n${fence}\n\nNote: c`);
  await openOwnDeck(page, slides.join('\n---\n'));
  await expect(page.locator('section pre')).toHaveText(slides.map(() => code));
  await expect(page.locator('section .notes')).toHaveText(slides.map(() => 'c'));
});

test('a German deck opens as editors save it, or says how to save it', async ({ page }) => {
  const markdown = deckOfRuns(['v=2&alg=om']).replace('A deck', 'Generäle');
  const saveAs = (encoding, mark) => (html) =>
    Buffer.from(mark + html.replace('lang="en"', 'lang="de"').replaceAll('\n', '\r\n'), encoding);
  for (const save of [saveAs('utf8', '\ufeff'), saveAs('utf16le', '\ufeff')]) {
    await openOwnDeck(page, markdown, { save });
    await expect(page.locator('section.present h2')).toHaveText('Generäle');
    await expect(page.locator('.reveal')).toHaveCSS('overflow', 'hidden');
    await expect(page.locator('.slide-notice')).toBeHidden();
    await expect(page.locator('iframe')).toHaveAttribute('data-address', /lang=de/);
  }
  await openOwnDeck(page, markdown, { save: saveAs('latin1', '') });
  await expect(page.locator('.slide-notice')).toContainText('Kodierung UTF-8');
});

test('a deck prints its first slide, and finishes even if it has no run to draw', async ({
  page,
}) => {
  for (const fragments of [[], ['v=2&alg=om&n=22&t=7', 'lesson-text=broken']]) {
    const markdown = deckOfRuns(fragments).replace('[Print', 'An author\n\n[Print');
    await openOwnDeck(page, markdown, { query: '?print-pdf' });
    await expect(page.locator('.pdf-page').getByText('An author')).toBeVisible();
    await expect(page.locator('a', { hasText: 'Print the slides' })).toBeHidden();
    await page.locator('.print-notice[hidden]').waitFor({ state: 'attached' });
  }
});

/** In a frame: notes what it shows when it is printed. */
function notePrintedState() {
  addEventListener('beforeprint', () => {
    const canvases = [...document.querySelectorAll('canvas')].filter((el) => el.checkVisibility());
    const hasInk = (/** @type {HTMLCanvasElement} */ canvas) =>
      canvas.getContext('2d')?.getImageData(0, 0, canvas.width, canvas.height).data.some(Boolean);
    const other = document.querySelector(
      '.graph svg path, #step-view svg path, .runs-figure circle, .block-card',
    );
    // If a slide shows a lesson step without a run, its table counts as its picture.
    const table = document.querySelector('[data-text-only] #lesson table');
    const track = document.querySelector('.track');
    document.body.dataset.printed = JSON.stringify({
      hasPicture: canvases.some(hasInk) || other !== null || Boolean(table?.checkVisibility()),
      isAtEnd: track?.ariaValueNow === track?.ariaValueMax,
      isComputing: document.querySelector('[data-sweep=running]') !== null,
      phase: document.body.dataset.lesson ?? 'done',
    });
  });
}

/** A run, a question and a chart. The long tests print the real decks. */
const SAMPLE = deckPage(
  deckOfRuns([
    'v=2&alg=om&n=4',
    'lesson=neighbours.3',
    'view=many-runs&v=2&alg=neighbours&n=5&graph=complete&update=random&sample=1',
  ]),
);

for (const file of IS_LONG ? DECKS.map((deck) => deck.file) : ['decks/sample.html'])
  test(`${file} prints the end of each run, or says why it does not`, async ({ page }) => {
    await page.route('**/sample.html*', (route) =>
      route.fulfill({ body: SAMPLE, contentType: 'text/html' }),
    );
    const notice = page.locator('.print-notice');
    await page.goto(`./${file}`);
    await expect(page.getByText('has not started')).toBeHidden();
    await expect(notice).toBeHidden();
    await page.emulateMedia({ media: 'print' });
    await expect(notice).toBeVisible();
    await page.emulateMedia({ media: null });

    // The frames are held back, as on a slow connection.
    let release = () => {};
    const released = new Promise((resolve) => (release = () => resolve(null)));
    await page.route('**/embed.html*', (route) => released.then(() => route.continue()));
    await page.getByRole('link', { name: 'Print the slides' }).click();
    await expect(page.getByText('still being drawn')).toBeInViewport();
    release();
    await notice.waitFor({ state: 'hidden' });

    const frames = page.mainFrame().childFrames();
    expect(frames.length).toBeGreaterThanOrEqual(3);
    for (const frame of frames) await frame.evaluate(notePrintedState);
    await page.pdf();
    const expected = { hasPicture: true, isAtEnd: true, isComputing: false, phase: 'done' };
    for (const frame of frames) {
      const body = frame.locator('body');
      await expect(body, frame.url()).toHaveAttribute('data-printed', JSON.stringify(expected));
    }
  });
