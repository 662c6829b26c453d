// How fast sweeps are with two threads, in the page, from Python, and with an algorithm in Python.

import assert from 'node:assert/strict';
import { dirname } from 'node:path';
import { serve } from '../browser/support/site.js';
import { inBrowser, newPage } from './support/browser.js';
import { BIVOUAC, PYTHON, run, sweep, timed } from './support/command.js';
import { add, race } from './support/rows.js';

const GENERALS = 'v=2&alg=om&n=7&m=2&t=2&strategy=equivocate&faulty=random';
/** A chart of 20,000 runs. */
const CHART =
  '#view=many-runs&show=shipped_lost%3D1&against=power%3D0.1..0.4:0.1&runs=5000' +
  '&v=2&alg=lottery&n=8&t=1&strategy=private';
/** The variables with which Python finds the package's sources, and the package finds the CLI. */
const PACKAGE = ['PYTHONPATH=crate/python', `PATH=${dirname(BIVOUAC)}:${process.env.PATH}`];
/** Prints the ms that the package takes for the chart, without the time for importing pandas. */
const IN_PYTHON = `
import bivouac, sys, time
start = time.perf_counter()
bivouac.sweep(sys.argv[1], progress=False)
print(1000 * (time.perf_counter() - start))
`;

/**
 * @param {string} what
 * @param {() => number | Promise<number>} one
 * @param {() => number} other
 */
async function compare(what, one, other) {
  const times = await race(one, other);
  add({ table: 'ratios', what, ratio: times[0] / times[1] });
}

await compare(
  'A sweep with two threads, against one',
  () => sweep(GENERALS, 200_000, 2).wall,
  () => sweep(GENERALS, 200_000, 1).wall,
);

const site = await serve();
const link = site.url + CHART;
const inCommand = () => timed(BIVOUAC, 'sweep', link).wall;
await inBrowser(async (browser) => {
  async function inPage() {
    const page = await newPage(browser);
    await page.goto(link);
    // A chart from a link stops after ten seconds.
    await page.locator('[data-sweep=stopped], [data-sweep=done]').waitFor();
    await page.evaluate(() => {
      /** @type {HTMLElement | null} */ (
        document.querySelector('[data-sweep=stopped] button')
      )?.click();
    });
    const time = await page.waitForFunction(
      () => document.querySelector('[data-sweep=done]') && performance.now(),
    );
    assert.match(page.url(), /&runs=5000/, 'the page shows another chart');
    return Number(await time.jsonValue().finally(() => page.close()));
  }
  await compare(
    'A chart of 20,000 double spends in Chromium, against the command',
    inPage,
    inCommand,
  );
}).finally(site.close);
await compare(
  'The same runs as a DataFrame in Python, against the command',
  () => Number(timed('env', ...PACKAGE, PYTHON, '-B', '-c', IN_PYTHON, link).printed),
  inCommand,
);

const written = run('tests/data/program/ben-or.py', 'n=16').report.scenario;
/**
 * Of a message, because runs of the two may take different numbers of rounds.
 * @param {string} scenario
 * @param {number} seeds
 */
const timeOfMessage = (scenario, seeds) => () => {
  const { ms, messages } = sweep(scenario, seeds);
  return ms / seeds / messages;
};
await compare(
  'A sweep of Ben-Or as a Python program, against the built-in one (processor time per message)',
  timeOfMessage(written, 100),
  timeOfMessage('v=2&alg=ben-or&n=16', 2000),
);
