// How soon the field of a large grid is shown in Chromium, how long its frames take, and how much
// memory the largest one needs. Then the same for a large network.

import { readFileSync } from 'node:fs';
import { plantedCommunities } from '../page/support/communities.js';
import { measureFrames } from './support/playback.js';
import { CLICK, FRAME, WAIT } from './support/rows.js';
import { measurePage } from './support/sites.js';

/** @import { Browser, Page } from '@playwright/test' */

/** With this seed, the runs of both sizes have more than a thousand rounds. */
const GRID = 'v=2&alg=neighbours&tie=random&seed=3';
const WATCHED_MS = 3000;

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
      { what: `Processor time of a frame of ${grid}` },
    ],
    async (page, url, browser) => {
      const shown = await open(page, `${url}#${GRID}&n=${side ** 2}`);
      const frames = await measureFrames(page, WATCHED_MS);
      console.log(`  ${grid}: at most ${Math.round(await peakMemory(browser))} MB`);
      return [shown, ...frames];
    },
    3,
  );
}

/** In the page, before its own scripts: notes the longest task from the layout's progress bar on. */
function watchTasks() {
  let start = Infinity;
  let longest = 0;
  new MutationObserver(() => {
    if (document.querySelector('.working')?.textContent?.includes('Arranging'))
      start = Math.min(start, performance.now());
  }).observe(document, { subtree: true, childList: true, characterData: true });
  // The time between two timers is at least that of any task between them.
  let last = 0;
  const timer = setInterval(() => {
    const now = performance.now();
    if (document.querySelector('[data-digest]')) clearInterval(timer);
    else if (now > start) longest = Math.max(longest, now - last);
    last = now;
    Object.assign(window, { longest });
  }, 1);
}

const NETWORK = 'a network of 1,000 nodes';
await measurePage(
  [
    { what: `From the link of ${NETWORK} to its first picture` },
    { what: 'The longest time for which its layout blocks the page', goal: CLICK },
    { what: `A frame of ${NETWORK}, p95`, goal: FRAME },
    { what: `Processor time of a frame of ${NETWORK}` },
  ],
  async (page, url) => {
    await page.addInitScript(watchTasks);
    const { scenario } = plantedCommunities(1000, 4000);
    const shown = await open(page, `${url}#${scenario}&sample=1&rounds=300`);
    const longest = await page.evaluate(() => Reflect.get(window, 'longest'));
    return [shown, longest, ...(await measureFrames(page, WATCHED_MS))];
  },
  3,
);
