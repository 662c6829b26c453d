// How long a frame takes in Chromium while two thousand messages are under way, with thirteen
// generals, in a long lottery, and in votes among neighbours.

import { measureFrames } from './support/playback.js';
import { FRAME } from './support/rows.js';
import { measurePage } from './support/sites.js';

/** Two thousand and more messages at once. */
const RUNS = {
  '2,000 messengers of generals': 'v=2&alg=om&n=19&m=2&t=2&messengers=each',
};
const WATCHED_MS = 2000;
const RIDING = 1900;

/** @typedef {import('@playwright/test').Page} Page */

/** @param {Page} page */
const ridingCount = (page) =>
  page.locator('#stage').evaluate((el) => Number(Reflect.get(el, 'drawn').length));

/**
 * A moment at which most ride, and how slowly to play so that they still do at the end.
 * @param {Page} page
 */
async function seekCrowd(page) {
  const slider = page.locator('[role=slider]');
  const { width = 0 } = (await slider.boundingBox()) ?? {};
  let best = { share: 0, riding: 0 };
  for (let share = 0.02; share < 0.98; share += 0.04) {
    await slider.click({ position: { x: width * share, y: 12 } });
    await page.waitForTimeout(60);
    const riding = await ridingCount(page);
    if (riding > best.riding) best = { share, riding };
  }
  await slider.click({ position: { x: width * best.share, y: 12 } });
  await page.getByRole('combobox', { name: 'Speed' }).selectOption('0.25');
  return best.riding;
}

/**
 * @param {Page} page
 * @param {string} site
 * @param {string} text
 */
async function play(page, site, text) {
  await page.goto(`${site}#${text}`);
  await page.locator('[data-digest]').first().waitFor();
  const most = await seekCrowd(page);
  if (most < RIDING) throw new Error(`at most ${most} messages ride at once`);
  await page.waitForTimeout(500);
  return measureFrames(page, WATCHED_MS, RIDING);
}

for (const [name, text] of Object.entries(RUNS)) {
  await measurePage(
    [
      { what: `A frame with ${name}, p95`, goal: FRAME },
      { what: `Processor time of a frame with ${name}` },
    ],
    (page, url) => play(page, url, text),
    5,
  );
}

/** In lockstep, each run opens at the start of its last round, which has the most messages. */
const ARMIES = {
  'OM(4) with their own messengers': 't=4&messengers=own&at=30s',
  'OM(2) in lockstep': 't=2&messengers=lockstep&at=25ms',
  'OM(4) in lockstep': 't=4&messengers=lockstep&at=50ms',
};

for (const [name, keys] of Object.entries(ARMIES)) {
  await measurePage(
    [
      { what: `A frame with 13 generals, ${name}, p95`, goal: FRAME },
      { what: `Processor time of a frame with 13 generals, ${name}` },
    ],
    async (page, site) => {
      await page.goto(`${site}#v=2&alg=om&n=13&${keys}`);
      await page.locator('[data-digest]').first().waitFor();
      // At full speed, the run would end before the measurement does.
      await page.getByRole('combobox', { name: 'Speed' }).selectOption('0.25');
      return measureFrames(page, WATCHED_MS);
    },
    5,
  );
}

/**
 * @param {Page} page
 * @param {string} site
 */
async function playLottery(page, site) {
  await page.goto(
    `${site}#v=2&alg=lottery&n=4&t=1&strategy=selfish&power=0.4&blocks=1000&at=1000s`,
  );
  await page.locator('[data-digest]').first().waitFor();
  return measureFrames(page, WATCHED_MS);
}

await measurePage(
  [
    { what: 'A frame of a lottery of 1,000 blocks, p95', goal: FRAME },
    { what: 'Processor time of such a frame on the main thread' },
  ],
  playLottery,
  5,
);

const VOTES = {
  '12 neighbours that take turns': 'n=12',
  '16 neighbours that vote at once': 'n=16&update=sync',
  '49 neighbours that take turns': 'n=49',
};

for (const [name, keys] of Object.entries(VOTES)) {
  await measurePage(
    [
      { what: `A frame with ${name}, p95`, goal: FRAME },
      { what: `Processor time of a frame with ${name}` },
    ],
    async (page, site) => {
      await page.goto(`${site}#v=2&alg=neighbours&${keys}&t=1&tie=random&stable=20&at=15ms`);
      await page.locator('[data-digest]').first().waitFor();
      return measureFrames(page, WATCHED_MS);
    },
    5,
  );
}
