// How soon the field of a large grid is shown in Chromium, how long its frames take, and how much
// memory the largest one needs.

import { readFileSync } from 'node:fs';
import { FRAME, quantile, WAIT } from './support/rows.js';
import { measurePage } from './support/sites.js';

/** @import { Browser, Page } from '@playwright/test' */

/** With this seed, the runs of both sizes have more than a thousand rounds. */
const GRID = 'v=2&alg=neighbours&tie=random&seed=3';
const WATCHED_MS = 8000;

/**
 * @param {Page} page
 * @param {string} address
 * @returns {Promise<number>} ms until it is painted
 */
async function open(page, address) {
  await page.goto(address, { waitUntil: 'commit' });
  const painted = await page.waitForFunction(() => {
    const stage = document.querySelector('#stage');
    return stage && Reflect.get(stage, 'nodes')?.length > 0 && performance.now();
  });
  return Number(await painted.jsonValue());
}

/**
 * Plays from the start, where the field has the most regions.
 * @param {Page} page
 * @returns {Promise<number[]>} the time between each two frames, in ms
 */
async function play(page) {
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  return page.evaluate(async (ms) => {
    const times = [await new Promise(requestAnimationFrame)];
    while (times[times.length - 1] - times[0] < ms)
      times.push(await new Promise(requestAnimationFrame));
    return times.slice(1).map((time, i) => time - times[i]);
  }, WATCHED_MS);
}

/**
 * The peak resident memory of the process that has the page and its workers, in MB.
 * @param {Browser} browser
 */
async function peakMemory(browser) {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  const peaks = processInfo
    .filter(({ type }) => type === 'renderer')
    .map(({ id }) => /VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, 'utf8'))?.[1]);
  return (1024 * Math.max(...peaks.map(Number))) / 1e6;
}

for (const side of [64, 100]) {
  const grid = `a grid of ${side} by ${side}`;
  await measurePage(
    [
      { what: `From the link of ${grid} to its first picture`, goal: WAIT },
      { what: `A frame of ${grid}, p95`, goal: FRAME },
    ],
    async (page, url, browser) => {
      const shown = await open(page, `${url}#${GRID}&n=${side ** 2}`);
      const frames = await play(page);
      console.log(`  ${grid}: at most ${Math.round(await peakMemory(browser))} MB`);
      return [shown, quantile(frames, 0.95)];
    },
    3,
  );
}
