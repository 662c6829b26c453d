// The files of Share: every button is pressed, and every file is read again.

import { expect, test } from './support/test.js';
import { openShare } from './support/header.js';
import { decode } from '../../www/trace/decode.js';
import { run } from '../page/support/core.js';
import { saved, watchSaves } from './support/downloads.js';

const GENERALS = 'v=2&alg=om&n=7&t=2&rule=flat&at=90ms';
const VOTES = 'v=2&alg=neighbours&n=12&graph=random&t=2&at=50ms';
/** Pixels of the PNG for each pixel of the picture. */
const SHARP = 2;

/** @typedef {import('@playwright/test').Page} Page */

/**
 * @param {Page} page
 * @param {string} text
 */
async function open(page, text) {
  await page.goto(`./#${text}`);
  await page.locator('[data-digest]').first().waitFor();
}

/**
 * @param {Page} page
 * @param {string} what
 * @returns {Promise<{ name: string, bytes: Buffer }>}
 */
async function take(page, what) {
  const file = await saved(page, () => page.locator(`[data-take="${what}"]`).click());
  await expect(page.locator('.export-said')).toContainText(file.name);
  return file;
}

/**
 * How large the picture of a file is, as this browser reads it; 0 wide if it is none.
 * @param {Page} page
 * @param {Buffer} bytes
 * @param {string} type
 */
const sizeOf = (page, bytes, type) =>
  page.evaluate(
    async ([data, kind]) => {
      const picture = new Image();
      picture.src = `data:${kind};base64,${data}`;
      await picture.decode().catch(() => {});
      return { width: picture.naturalWidth, height: picture.naturalHeight };
    },
    [bytes.toString('base64'), type],
  );

test.beforeEach(({ page }) => watchSaves(page));

test('the picture and the events can be saved and read again @firefox', async ({ page }) => {
  const { buffer, report } = run(GENERALS);
  await open(page, GENERALS);
  await openShare(page, 'export');
  const svg = await take(page, 'svg');
  expect(svg.bytes.toString()).toContain(`digest ${report.digest}`);
  const drawn = await sizeOf(page, svg.bytes, 'image/svg+xml');
  expect(drawn.width).toBe(1200);
  const png = await take(page, 'png');
  expect(png.bytes.length).toBeGreaterThan(3000);
  expect(await sizeOf(page, png.bytes, 'image/png')).toEqual({
    width: SHARP * drawn.width,
    height: SHARP * drawn.height,
  });
  const csv = await take(page, 'csv');
  expect(csv.bytes.toString().trimEnd().split('\n')).toHaveLength(decode(buffer).events.length + 1);
});

test('a browser that returns noise instead of a picture gets advice and no PNG', async ({
  page,
}) => {
  await page.addInitScript(() => {
    CanvasRenderingContext2D.prototype.getImageData = () => new ImageData(2, 1);
  });
  await open(page, GENERALS);
  await openShare(page, 'export');
  await page.locator('[data-take=png]').click();
  await expect(page.locator('.export-said')).toContainText('Choose SVG instead.');
});

// Seed row 27.
test('an exported scenario file opens again, and another file is refused', async ({ page }) => {
  await open(page, VOTES);
  const digest = run(VOTES).report.digest;
  await openShare(page, 'export');
  const { name, bytes } = await take(page, 'bivouac');
  await open(page, 'v=2&alg=om&n=4&t=1');
  await expect(page.locator('[data-digest]').first()).toHaveAttribute(
    'data-digest',
    run('v=2&alg=om&n=4&t=1').report.digest,
  );
  const choice = page.locator('#more input[type=file]');
  await choice.setInputFiles({
    name: 'page.bivouac',
    mimeType: 'text/plain',
    buffer: Buffer.from(' \n'),
  });
  await expect(page.getByText('page.bivouac is empty').first()).toBeVisible();
  await choice.setInputFiles({
    name: 'long.bivouac',
    mimeType: 'text/plain',
    buffer: Buffer.alloc(1_100_000, 'a'),
  });
  await expect(page.getByText('long.bivouac is too large').first()).toBeVisible();
  await choice.setInputFiles({ name, mimeType: 'text/plain', buffer: bytes });
  await expect(page.locator('[data-digest]').first()).toHaveAttribute('data-digest', digest);
});
