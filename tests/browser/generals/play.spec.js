// The most important use: the reader opens the generals notebook's nine generals by their link,
// plays, pauses, steps and seeks, and the page agrees with the trace.

import { expect, test } from '../support/test.js';
import { decode } from '../../../www/trace/decode.js';
import { run } from '../../page/support/core.js';

const NINE = 'v=2&alg=om&n=9&t=3&order=attack&rule=flat&tie=first';
/**
 * Ten moments spread over the run, the same in each test: multiples of the golden ratio, so that
 * none repeats. They avoid both ends, where a click would miss the slider.
 */
const SHARES = Array.from({ length: 10 }, (_, place) => 0.02 + 0.96 * ((place * 0.618034) % 1));

/** @typedef {import('@playwright/test').Page} Page */

/** @param {Page} page */
async function open(page, query = '') {
  await page.goto(`./${query}#${NINE}`);
  await expect(page.locator('[data-digest]').first()).toBeVisible();
}

/**
 * @param {Page} page
 * @returns {Promise<number>} the tick of the playhead
 */
const playhead = async (page) =>
  Number(await page.getByRole('slider').getAttribute('aria-valuenow'));

test('nine generals play, pause, step back, and end in the known counts @main @firefox', async ({
  page,
}) => {
  const button = (/** @type {string} */ name) => page.getByRole('button', { name, exact: true });
  await open(page);
  await page.keyboard.press('Home');
  await button('Play').click();
  await expect.poll(() => playhead(page)).toBeGreaterThan(0);
  await button('Pause').click();
  await button('Play').waitFor();
  const paused = await playhead(page);
  await button('Previous event').click();
  await expect.poll(() => playhead(page)).toBeLessThan(paused);
  await page.locator('.track').press('End');
  await page.locator('#tab-details').click();
  // The loyal lieutenants 1 to 5 and the traitors 6 to 8, attack before retreat.
  await expect(page.getByText('41 / 219')).toHaveCount(5);
  await expect(page.getByText('86 / 174')).toHaveCount(3);
});

/**
 * The playhead and the messages on the stage, both of one frame.
 * @param {Page} page
 * @returns {Promise<{ now: number, drawn: number[] }>}
 */
const shown = (page) =>
  page.evaluate(() => {
    const stage = /** @type {{ drawn?: number[] } | null} */ (
      /** @type {unknown} */ (document.querySelector('#stage'))
    );
    const tick = document.querySelector('[role=slider]')?.getAttribute('aria-valuenow');
    return {
      now: Number(tick),
      drawn: [...(stage?.drawn ?? [])].sort((one, other) => one - other),
    };
  });

test('the stage shows the messages that are in transit in the trace', async ({ page }) => {
  const { buffer } = run(NINE);
  const { messages } = decode(buffer);
  const all = Array.from(messages.departed, (_, id) => id);
  const isInFlight = (/** @type {number} */ id, /** @type {number} */ tick) =>
    messages.departed[id] <= tick && tick < messages.arrived[id];
  const idsByQuery = {
    '?layout=ring': all,
    // While the stage follows a lieutenant, it shows the messages to it and the commander's orders.
    '?follow=2': all.filter((id) => messages.to[id] === 2 || messages.from[id] === 0),
  };

  for (const [query, ids] of Object.entries(idsByQuery)) {
    await open(page, query);
    const slider = page.getByRole('slider');
    const width = (await slider.boundingBox())?.width ?? 0;
    for (const share of SHARES) {
      const before = await playhead(page);
      await slider.click({ position: { x: share * width, y: 12 } });
      await expect.poll(() => playhead(page)).not.toBe(before);
      const { now, drawn } = await shown(page);
      expect(drawn, `${query} at tick ${now}`).toEqual(ids.filter((id) => isInFlight(id, now)));
    }
  }
});

test('in lockstep, Page Down plays one round on the stage and in the execution graph', async ({
  page,
}) => {
  await page.goto('./?view=diagram#v=2&alg=om&n=4&t=1&m=2&messengers=lockstep&at=1ms');
  const slider = page.getByRole('slider');
  const graph = page.locator('.graph');
  await expect(slider).toHaveAttribute('aria-valuenow', '1000');
  const presses = [
    { key: 'PageDown', now: 12_499, round: 1, discs: 3 },
    { key: 'PageDown', now: 24_999, round: 2, discs: 9 },
    { key: 'PageDown', now: 37_500, round: 3, discs: 15 },
    { key: 'PageUp', now: 24_999, round: 2, discs: 9 },
  ];
  for (const view of [page.locator('#stage canvas[tabindex]'), graph]) {
    await slider.press('Home');
    for (const { key, now, round, discs } of presses) {
      await view.press(key);
      await expect.poll(() => shown(page)).toEqual({ now, drawn: [] });
      await expect(slider).toHaveAttribute('aria-valuetext', `Round ${round} of 3`);
      await expect(graph.locator('[data-message]')).toHaveCount(discs);
      await expect(graph.locator('[data-table]').getByText(/attack|retreat/)).toHaveCount(
        round === 3 ? 2 : 0,
      );
    }
  }
});
