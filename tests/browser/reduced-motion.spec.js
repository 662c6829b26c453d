// With reduced motion a run plays in steps, and nothing moves between them.

import { expect, test } from './support/test.js';
import { decode } from '../../www/trace/decode.js';
import { run } from '../page/support/core.js';

const GENERALS = 'v=2&alg=om&n=7&t=2&rule=flat';

/**
 * @param {import('@playwright/test').Page} page
 * @param {string} text
 */
async function open(page, text) {
  await page.goto(`./#${text}`);
  await page.locator('[data-digest]').first().waitFor();
}

test('with reduced motion a run plays in steps, and nothing moves between them', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, GENERALS);
  const { events } = decode(run(GENERALS).buffer);
  const ticks = new Set(events.time);
  await page.keyboard.press('Space');
  const seen = await page.evaluate(async () => {
    const canvas = /** @type {HTMLCanvasElement} */ (document.querySelector('.stage-canvas'));
    const slider = document.querySelector('[role=slider]');
    /** @type {{ tick: number, picture: string }[]} */
    const pictures = [];
    const moments = new Set();
    while (moments.size < 4) {
      await new Promise((go) => {
        setTimeout(go, 50);
      });
      const tick = Number(slider?.getAttribute('aria-valuenow'));
      moments.add(tick);
      pictures.push({ tick, picture: canvas.toDataURL('image/png').slice(-4000) });
    }
    return pictures;
  });
  const changes = seen.slice(1).filter((now, i) => now.picture !== seen[i].picture);
  const steps = seen.slice(1).filter((now, i) => now.tick !== seen[i].tick);
  expect(changes.length).toBeLessThanOrEqual(steps.length + 1);
  for (const { tick } of steps) expect(ticks.has(tick), `tick ${tick} has a row`).toBe(true);
});
