// Takes screenshots of the site in dist/: some of README.md, the pictures of the guides, and the
// preview of shared links. pictures.py makes the pictures that are figures or animations.

import { readFileSync } from 'node:fs';
import sharp from 'sharp';
import { inBrowser } from '../../../tests/bench/support/browser.js';
import { serve } from '../../../tests/browser/support/site.js';

/** @import { Page } from '@playwright/test' */

/**
 * @typedef {object} Screenshot
 * @property {string} path where the picture is written
 * @property {string} address relative to the site
 * @property {{ width: number, height: number }} [viewport]
 * @property {(page: Page) => Promise<void>} [prepare] operates the page before the picture is taken
 * @property {string} [element] the selector of the part to show, if not the whole window
 */

const WINDOW = { width: 1200, height: 720 };
const README = readFileSync('README.md', 'utf8');
/** @type {(name: string) => URL} */
const readmeLink = (name) => new URL(README.split(`\n[${name}]: `)[1].split('\n')[0]);

/**
 * Opens a guide's first code block in the given language, as if the user had saved it as a file.
 * @param {Page} page
 * @param {string} guide
 * @param {string} language
 * @param {string} name of the file
 */
async function openExample(page, guide, language, name) {
  const [, block] = readFileSync(`docs/${guide}.md`, 'utf8').split(`\`\`\`${language}\n`);
  const buffer = Buffer.from(block.split('```')[0]);
  await page.locator('[data-action=more]').click();
  await page.locator('#more input[type=file]').setInputFiles({ name, mimeType: '', buffer });
}

/** @param {Page} page */
async function findCounterexample(page) {
  await page.locator('[data-action=check]').click();
  await page.locator('#counterexample .story').waitFor();
}

/** The parts of the screen that docs/tour.md explains, in its order. */
const TOUR_PARTS = ['#header', '#controls', '.run-column', '#timeline', '#verdicts', '#panel'];

/**
 * Runs in the page. Draws a numbered box around each part.
 * @param {string[]} selectors
 */
function numberParts(selectors) {
  selectors.forEach((selector, index) => {
    const part = /** @type {Element} */ (document.querySelector(selector));
    const { left, top, width, height, right } = part.getBoundingClientRect();
    const gap = height < 44 ? -5 : 2;
    const box = document.body.appendChild(document.createElement('div'));
    box.style.cssText = `position: fixed; z-index: 9; border: 2px solid #0d6b62; border-radius: 8px;
      left: ${left + gap}px; top: ${top + gap}px; width: ${width - 2 * gap}px; height: ${height - 2 * gap}px`;
    // The first two numbers go into gaps between buttons, at these fractions of the part's width.
    const room = [0.64, 0.78][index];
    const number = document.body.appendChild(document.createElement('div'));
    number.textContent = String(index + 1);
    number.style.cssText = `position: fixed; z-index: 10; width: 32px; border-radius: 50%;
      left: ${room ? room * width : right - 84}px; top: ${top + Math.max(height - 40, (height - 32) / 2)}px;
      background: #0d6b62; color: white; font: bold 20px/32px Inter; text-align: center`;
  });
}

/** @type {Screenshot[]} */
const SCREENSHOTS = [
  {
    path: 'docs/pictures/check.png',
    address: readmeLink('check').search + readmeLink('check').hash,
    viewport: { width: 1440, height: 900 },
    prepare: findCounterexample,
  },
  ...['conflict', 'lottery', 'seven'].map((name) => ({
    path: `docs/pictures/${name}.png`,
    address: `?controls=none${readmeLink(name).hash}`,
    viewport: { width: 900, height: 620 },
  })),
  {
    path: 'docs/pictures/tour.png',
    address: '#v=2&alg=om&n=4&t=1&messengers=lockstep&at=9s',
    prepare: (page) => page.evaluate(numberParts, TOUR_PARTS),
  },
  {
    path: 'www/preview.png',
    address: 'embed.html?controls=none#v=2&alg=om&n=7&t=2&at=154ms',
    viewport: { width: 1200, height: 630 },
  },
  {
    path: 'docs/pictures/details.png',
    address: '?view=details&node=1#v=2&alg=om&n=4&t=1&at=9s',
  },
  {
    path: 'docs/pictures/teaching.png',
    address: '#lesson=three-generals',
  },
  {
    path: 'docs/pictures/share.png',
    address: '?view=diagram#v=2&alg=om&n=4&t=1&at=9s',
    async prepare(page) {
      await page.locator('[data-action=share]').click();
      await page.locator('[data-action=export]').click();
      await page.locator('.export-figure [type=checkbox]').check();
    },
    element: '#dialog details[open]',
  },
  {
    path: 'docs/pictures/lesson.png',
    address: '#v=2&alg=om&n=4',
    async prepare(page) {
      await openExample(page, 'lessons', 'markdown', 'believe.md');
      await page.getByText('What will General 1 do?').waitFor();
    },
  },
  {
    path: 'docs/pictures/assignment.png',
    address: '#v=2&alg=om&n=4',
    viewport: { width: 1440, height: 900 },
    async prepare(page) {
      await openExample(page, 'assignments', 'toml', 'minimum.toml');
      await page.locator('[data-action=assignment-link]').waitFor();
      await findCounterexample(page);
      await page.locator('.assignment-cases > li').last().scrollIntoViewIfNeeded();
    },
  },
  {
    path: 'docs/pictures/many-runs.png',
    address: '?view=many-runs#v=2&alg=om&n=4&t=1',
    prepare: (page) => page.locator('[data-sweep=done]').waitFor(),
    viewport: { width: 1440, height: 900 },
    element: '#panel',
  },
  {
    path: 'docs/pictures/cards.png',
    address: '#v=2&alg=program&n=3',
    async prepare(page) {
      await openExample(page, 'programs', 'python', 'my-algorithm.py');
      await page.locator('.cm-content').getByText('missing').waitFor();
      await page.waitForLoadState('networkidle');
      await page.locator('body').press('End');
    },
  },
  {
    path: 'docs/pictures/history.png',
    address:
      '#controls=basic&view=spacetime&v=2&alg=abd&n=3&constants=WRITE_BACK:0&commands=1' +
      '&schedule=delay-0-to-1-msg-2-by-150ms,delay-0-to-2-msg-2-by-150ms&seed=4984&at=9s',
    viewport: { width: 900, height: 560 },
  },
];

const site = await serve();
await inBrowser(async (browser) => {
  for (const { path, address, viewport = WINDOW, prepare, element } of SCREENSHOTS) {
    const page = await browser.newPage({ viewport, locale: 'en-US' });
    await page.goto(site.url + address);
    await page.locator('[data-fonts] [data-digest]').waitFor({ state: 'attached' });
    await prepare?.(page);
    // A view is loaded when it is first shown.
    await page.waitForLoadState('networkidle');
    await sharp(await (element ? page.locator(element) : page).screenshot())
      .png({ palette: true })
      .toFile(path);
    await page.close();
    console.log(path);
  }
}).finally(site.close);
