// How soon the view "Blocks" shows its first blocks, and how fast the worker hashes. Both are
// ratios of times, and should be at most 1.

import { execFileSync } from 'node:child_process';
import { serve } from '../browser/support/site.js';
import { inBrowser, newPage } from './support/browser.js';
import { BIVOUAC } from './support/command.js';
import { add, inTurns, median } from './support/rows.js';

const README = 'v=2&alg=lottery&n=8&t=1&strategy=private&power=0.4&confirmations=2&seed=3&at=3s';
const LONG_CHAIN = 'v=2&alg=lottery&n=1&blocks=200&at=9999s';
const DIGESTS = 20_000;

/** Runs in the page: opens the view, and returns the ms until it has a block. */
async function timeToBlocks() {
  const start = performance.now();
  document.getElementById('tab-diagram')?.click();
  while (!document.querySelector('.block-card')) await new Promise(requestAnimationFrame);
  return performance.now() - start;
}

/**
 * Runs in the page: tries nonces with the browser's own SHA-256, and returns the ms for each.
 * @param {{ prefix: string, count: number }} work
 */
async function timePerDigest({ prefix, count }) {
  const encoder = new TextEncoder();
  const start = performance.now();
  for (let nonce = 0; nonce < count; nonce++)
    await crypto.subtle.digest('SHA-256', encoder.encode(prefix + nonce));
  return (performance.now() - start) / count;
}

const csv = execFileSync(BIVOUAC, ['run', LONG_CHAIN, '--format', 'blocks'], { encoding: 'utf8' });
const lines = [...csv.matchAll(/(parent=.*nonce=)(\d+)/g)];
const tries = lines.reduce((sum, [, , nonce]) => sum + Number(nonce) + 1, 0);

const site = await serve();
await inBrowser(async (browser) => {
  /** @param {string} scenario */
  async function open(scenario) {
    const page = await newPage(browser);
    await page.goto(`${site.url}#${scenario}`);
    const time = await page.waitForFunction(
      () => document.querySelector('[data-digest]') && performance.now(),
    );
    return {
      page,
      link: Number(await time.jsonValue()),
      blocks: await page.evaluate(timeToBlocks),
    };
  }
  async function firstBlocks() {
    const { page, link, blocks } = await open(README);
    await page.close();
    return blocks / link;
  }
  async function hashing() {
    const { page, blocks } = await open(LONG_CHAIN);
    const digest = await page.evaluate(timePerDigest, { prefix: lines[0][1], count: DIGESTS });
    await page.close();
    return blocks / tries / digest;
  }
  const [first, hash] = (await inTurns([firstBlocks, hashing], 7)).map(median);
  add({
    table: 'ratios',
    what: 'Time until Blocks shows the README’s lottery, against opening its link',
    ratio: first,
  });
  add({
    table: 'ratios',
    what: 'Time for a hash in the worker, against a loop over `crypto.subtle.digest`',
    ratio: hash,
  });
}).finally(site.close);
