// The files of Share: every button is pressed, and every file is read again.

import sharp from 'sharp';
import { expect, test } from './support/test.js';
import { openShare } from './support/header.js';
import { t } from '../../www/i18n/index.js';
import { decode } from '../../www/trace/decode.js';
import { run } from '../page/support/core.js';
import { saved, watchSaves } from './support/downloads.js';

const GENERALS = 'v=2&alg=om&n=7&t=2&rule=flat&at=90ms';
const VOTES = 'v=2&alg=neighbours&n=12&graph=random&t=2&at=50ms';
/** Pixels of the PNG for each pixel of the picture. */
const SHARP = 3;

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
  const file = await saved(page, () => page.locator(`[data-take="${what}"]`).last().click());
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
  const { buffer } = run(GENERALS);
  await open(page, GENERALS);
  await openShare(page, 'export');
  const svg = await take(page, 'svg');
  expect(svg.bytes.toString()).toMatch(/<metadata>http[^<]*alg=om/);
  const drawn = await sizeOf(page, svg.bytes, 'image/svg+xml');
  const png = await take(page, 'png');
  expect(png.bytes.length).toBeGreaterThan(3000);
  expect(await sizeOf(page, png.bytes, 'image/png')).toEqual({
    width: SHARP * drawn.width,
    height: SHARP * drawn.height,
  });
  const csv = await take(page, 'csv');
  expect(csv.bytes.toString().trimEnd().split('\n')).toHaveLength(decode(buffer).events.length + 1);
});

/** The address of each kind of figure, and a word of its legend. */
const FIGURES = {
  generals: ['#v=2&alg=om&n=7&t=2&at=last-decision', 'traitor'],
  ring: ['&layout=ring#v=2&alg=om&n=7&t=2&at=last-decision', 'traitor'],
  neighbours: ['#v=2&alg=neighbours&n=16&graph=grid&at=40ms', 'received vote'],
  lottery: ['#v=2&alg=lottery&n=4&blocks=8&at=900s', 'latest winner'],
  forks: ['#v=2&alg=lottery&n=4&blocks=6&block_time=20ms&at=9s', 'stale', 'tree'],
  graph: ['#view=diagram&v=2&alg=om&n=7&t=2&at=last-decision', 'lie'],
  tree: ['#v=2&alg=om&n=7&t=2&at=last-decision', 'majority', 'tree'],
  comparison: ['#v=2&alg=om&n=4&t=1&at=9s&compare=v%3D2%26alg%3Dom%26n%3D3%26t%3D1', 'before'],
  spacetime: ['#view=spacetime&v=2&alg=paxos&n=3&at=9s', 'quorum'],
  chart: ['#view=many-runs&v=2&alg=om&n=4', 'bound'],
};
const POINTS_IN_16_CM = (16 / 2.54) * 72;

for (const [name, [address, word, choice]] of Object.entries(FIGURES)) {
  test(`the figure of ${name} is white, cropped, and has 7 pt at 16 cm`, async ({ page }) => {
    await page.goto(`./?theme=dark${address}`);
    await page
      .locator('#panel :is(.story, .graph path, [data-until], [data-sweep=done])')
      .first()
      .waitFor({ state: 'attached' });
    await openShare(page, 'export');
    if (choice) await page.locator('[data-export-figure]').selectOption(choice);
    const { bytes } = await take(page, 'svg');
    const drawing = bytes.toString().replace(/<metadata>.*<\/metadata>/, '');
    expect(drawing).toMatch(new RegExp(`>[^<]*${word}`, 'i'));
    expect(drawing).not.toMatch(/alg=|var\(|undefined|NaN/);
    const { width, height } = await sharp(bytes).metadata();
    const sizes = Array.from(drawing.matchAll(/font-size="([\d.]+)"/g), ([, size]) => Number(size));
    expect((Math.min(...sizes) * POINTS_IN_16_CM) / width).toBeGreaterThanOrEqual(7);
    const { info } = await sharp(bytes)
      .trim({ background: 'white', threshold: 1 })
      .toBuffer({ resolveWithObject: true });
    for (const margins of [width - info.width, height - info.height]) {
      expect(margins).toBeGreaterThan(0);
      expect(margins).toBeLessThan(40);
    }
  });
}

test('the name of a figure tells which algorithm the generals follow', async ({ page }) => {
  const names = new Set();
  const algorithms = ['om', 'om-all', 'sm'];
  for (const algorithm of algorithms) {
    await page.goto('about:blank');
    await open(page, `v=2&alg=${algorithm}&n=4&t=1`);
    await openShare(page, 'export');
    names.add((await take(page, 'svg')).name);
  }
  expect([...names]).toEqual(algorithms.map((name) => `${name}-4-generals-1-traitor.svg`));
});

test('a table of events that omits messages or their fields says so', async ({ page }) => {
  for (const [text, key] of [
    ['v=2&alg=neighbours&n=256&rounds=1', 'export-done'],
    ['v=2&alg=neighbours&n=257&rounds=1', 'export-abridged'],
  ]) {
    await page.goto('about:blank');
    await open(page, text);
    await openShare(page, 'export');
    const { name: file } = await take(page, 'csv');
    await expect(page.locator('.export-said')).toHaveText(t(key, { file }));
  }
});

test('no two files of a run have the same name, with or without answers', async ({ page }) => {
  await open(page, 'v=2&alg=om&n=4&t=1&at=9s');
  await openShare(page, 'export');
  const figures = page.locator('[data-export-figure]');
  const names = [];
  for (const isExam of [false, true]) {
    await page.getByLabel('Without answers').setChecked(isExam);
    for (let index = 0; index < (await figures.locator('option').count()); index++) {
      await figures.selectOption({ index });
      if (await page.locator('[data-take=svg]').isVisible())
        names.push((await take(page, 'svg')).name);
    }
  }
  expect(names).toEqual([...new Set(names)]);
  expect(names.filter((name) => name.endsWith('-question.svg')).length).toBeGreaterThan(0);
  expect((await take(page, 'csv')).name).not.toContain('question');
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

test('an exported scenario file opens again, and another file is refused', async ({ page }) => {
  await open(page, VOTES);
  const digest = run(VOTES).report.digest;
  await openShare(page, 'export');
  const { name, bytes } = await take(page, 'bivouac');
  await open(page, 'v=2&alg=om&n=4&t=1&at=9s');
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
  await expect(page.getByText('page.bivouac: The file is empty').first()).toBeVisible();
  await choice.setInputFiles({
    name: 'long.bivouac',
    mimeType: 'text/plain',
    buffer: Buffer.alloc(1_100_000, 'a'),
  });
  await expect(page.getByText('long.bivouac is too large').first()).toBeVisible();
  await choice.setInputFiles({ name, mimeType: 'text/plain', buffer: bytes });
  await expect(page.locator('[data-digest]').first()).toHaveAttribute('data-digest', digest);
});
