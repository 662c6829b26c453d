// Measures the built site. If AGAINST names the folder of another built site, both take turns, and
// the ratio of their median times is printed with the quartiles of each.

import { resolve } from 'node:path';
import { serve } from '../../browser/support/site.js';
import { inBrowser, newPage } from './browser.js';
import { add, inTurns, median, quantile } from './rows.js';

/** @import { Browser, Page } from '@playwright/test' */

const { AGAINST } = process.env;
export const FOLDERS = [
  resolve(import.meta.dirname, '../../../dist'),
  ...(AGAINST ? [resolve(AGAINST)] : []),
];

/** @param {number[]} times */
const quartiles = (times) =>
  `${[0.25, 0.75].map((share) => quantile(times, share).toFixed(1)).join(' to ')} ms`;

/**
 * @param {{ what: string, goal?: number }[]} rows
 * @param {(url: string) => Promise<number[]>} visit  returns the milliseconds of each row
 * @param {number} rounds  of which each row gets the median
 * @param {typeof serve} [host]
 */
export async function measure(rows, visit, rounds, host = serve) {
  const sites = await Promise.all(FOLDERS.map((folder) => host({ folder })));
  const ways = sites.map((site) => () => visit(site.url));
  const visits = await inTurns(ways, rounds).finally(() =>
    Promise.all(sites.map((site) => site.close())),
  );
  for (const [index, row] of rows.entries()) {
    const [ours, theirs] = visits.map((times) => times.map((time) => time[index]));
    add({ table: 'page', ...row, ms: median(ours) });
    if (!AGAINST) continue;
    const ratio = (median(ours) / median(theirs)).toFixed(2);
    console.log(`  ${ratio} times as long: ${quartiles(ours)}, against ${quartiles(theirs)}`);
  }
}

/**
 * The same, with a new page for each visit.
 * @param {{ what: string, goal?: number }[]} rows
 * @param {(page: Page, url: string, browser: Browser) => Promise<number[]>} visit
 * @param {number} rounds
 */
export const measurePage = (rows, visit, rounds) =>
  inBrowser((browser) => {
    const inPage = async (/** @type {string} */ url) => {
      const page = await newPage(browser);
      return visit(page, url, browser).finally(() => page.close());
    };
    return measure(rows, inPage, rounds);
  });
