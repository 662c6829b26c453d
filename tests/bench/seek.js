// How long a seek takes in Chromium in a run of more than a million events, and in a long lottery.

import { CLICK, FRAME, median, quantile } from './support/rows.js';
import { measurePage } from './support/sites.js';

/** Sixteen generals, four traitors: 396,075 messages with their full trace, 1.2 million events. */
const SCENARIO = 'v=2&alg=om&n=16&t=4';
const LOTTERY = 'v=2&alg=lottery&n=4&t=1&strategy=selfish&power=0.4&blocks=1000';
const SEEKS = 40;
/** Between two seeks, in which nothing of the first is left to do. */
const APART_MS = 120;
const TRACED = [
  'toplevel',
  'devtools.timeline',
  'disabled-by-default-devtools.timeline',
  'blink.user_timing',
];

/**
 * In the page: seeks by a click on the track at moments strewn over the run, and notes how long
 * each takes until its frame has been drawn.
 * @param {{ seeks: number, apart: number }} how
 */
async function seekAround({ seeks, apart }) {
  const slider = /** @type {HTMLElement} */ (document.querySelector('[role=slider]'));
  const { left, top, width } = slider.getBoundingClientRect();
  /** @type {number[]} */
  const times = [];
  for (let i = 0; i < seeks; i++) {
    const clientX = left + width * (0.02 + 0.96 * ((i * 0.618034) % 1));
    const at = { clientX, clientY: top + 8, bubbles: true, pointerId: 1, button: 0, buttons: 1 };
    performance.mark('seek');
    const begin = performance.now();
    slider.dispatchEvent(new PointerEvent('pointerdown', at));
    slider.dispatchEvent(new PointerEvent('pointerup', { ...at, buttons: 0 }));
    slider.dispatchEvent(new MouseEvent('click', at));
    // The frame is asked for before this one, and what it draws is done when a message comes back.
    await new Promise((go) => {
      requestAnimationFrame(() => {
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = go;
        port2.postMessage(null);
      });
    });
    times.push(performance.now() - begin);
    await new Promise((go) => {
      setTimeout(go, apart);
    });
  }
  return times;
}

/**
 * The processor's time on the page's main thread after each seek, in ms.
 * @param {Buffer} trace
 * @param {string} site
 */
function busyTimes(trace, site) {
  /** @type {any[]} */
  const events = JSON.parse(trace.toString()).traceEvents;
  const start = events.find(
    ({ name, args }) => name === 'CommitLoad' && String(args.data?.url).startsWith(site),
  );
  const own = events.filter(({ pid, tid }) => pid === start?.pid && tid === start?.tid);
  const marks = own
    .filter(({ name, cat }) => name === 'seek' && /user_timing/.test(cat))
    .map(({ ts }) => ts)
    .sort((one, other) => one - other);
  const tasks = own.filter(({ name }) => name === 'RunTask');
  return marks.map((mark, i) => {
    const end = marks[i + 1] ?? Infinity;
    // The task that seeks has begun before its mark.
    const after = tasks.filter(({ ts, dur }) => ts + (dur ?? 0) >= mark && ts < end - 1000);
    return after.reduce((sum, { tdur }) => sum + (tdur ?? 0) / 1000, 0);
  });
}

/**
 * @param {import('@playwright/test').Page} page
 * @param {string} url
 * @param {import('@playwright/test').Browser} browser
 */
async function visit(page, url, browser, scenario = SCENARIO) {
  await browser.startTracing(page, { categories: TRACED });
  await page.goto(`${url}#${scenario}`);
  if (scenario === SCENARIO) await page.getByRole('button', { name: 'Run anyway' }).first().click();
  await page.locator('[data-digest]').first().waitFor({ timeout: 90_000 });
  await page.keyboard.press('Escape');
  const pause = page.getByRole('button', { name: 'Pause', exact: true });
  if (await pause.isVisible()) await pause.click();
  await page.waitForTimeout(1000);
  const times = await page.evaluate(seekAround, { seeks: SEEKS, apart: APART_MS });
  const busy = busyTimes(await browser.stopTracing(), url).slice(2);
  return [quantile(times, 0.95), median(busy), quantile(busy, 0.95)];
}

await measurePage(
  [
    { what: 'Seek in a run of a million events, from the click to the frame, p95', goal: CLICK },
    { what: 'Processor time of such a seek on the main thread' },
    { what: 'Processor time of such a seek on the main thread, p95', goal: FRAME },
  ],
  visit,
  3,
);
await measurePage(
  [
    { what: 'Seek in a lottery of 1,000 blocks, from the click to the frame, p95', goal: CLICK },
    { what: 'Processor time of a seek in that lottery', goal: FRAME },
  ],
  (page, url, browser) => visit(page, url, browser, LOTTERY),
  5,
);
