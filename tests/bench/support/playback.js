// Measures the frames of a run that plays.

import { quantile } from './rows.js';

/**
 * Plays the open run. Frames come only at the display's rate, so their times are multiples of 17 ms,
 * and smaller differences show only in their processor time.
 * @param {import('@playwright/test').Page} page
 * @param {number} duration in ms
 * @param {number} [messagesMin] the measurement ends early when fewer messages are drawn
 * @returns {Promise<number[]>} the p95 of the time between frames, and the mean processor time of a
 *   frame on the main thread, in ms
 */
export async function measureFrames(page, duration, messagesMin = 0) {
  const session = await page.context().newCDPSession(page);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const frames = await page.evaluate(
    async ([ms, least]) => {
      const stage = /** @type {any} */ (document.getElementById('stage'));
      const times = [await new Promise(requestAnimationFrame)];
      while (times[times.length - 1] - times[0] < ms && stage.drawn.length >= least)
        times.push(await new Promise(requestAnimationFrame));
      return times.slice(1).map((time, i) => time - times[i]);
    },
    [duration, messagesMin],
  );
  const { metrics } = await session.send('Performance.getMetrics');
  const seconds = Number(metrics.find(({ name }) => name === 'TaskDuration')?.value);
  return [quantile(frames, 0.95), (1000 * seconds) / frames.length];
}
