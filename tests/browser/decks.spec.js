// The three decks keep their last slides as they were left, from a server and from a disk.

import { readOutlines } from '../../www/build/decks.js';
import { IS_LONG } from '../page/support/level.js';
import { expect, test } from './support/test.js';

const PLACES = { server: './docs/', disk: new URL('../../dist/docs/', import.meta.url).href };
const CASES = readOutlines().flatMap((outline, i) =>
  Object.entries(PLACES)
    .filter((_, place) => IS_LONG || place === i % 2)
    .map(([place, folder]) => ({ ...outline, place, folder })),
);

test.use({ colorScheme: 'dark', locale: 'de', viewport: { width: 1120, height: 630 } });

for (const { title, file, slides, place, folder } of CASES)
  test(`${title}, from a ${place}: going back by three slides, and a reload`, async ({ page }) => {
    const index = 1 + slides.findIndex(({ fragment }) => fragment?.startsWith('lesson='));
    const frame = page.locator('section').nth(index).frameLocator('iframe');
    const playhead = () => frame.locator('.track').getAttribute('aria-valuenow');
    const show = (/** @type {number} */ slide) => page.evaluate(`Reveal.slide(${slide})`);
    await page.goto(folder + file);
    await page.locator('.reveal.ready').waitFor();
    await show(index);
    await frame.locator('[data-in-deck] [data-digest]').waitFor({ state: 'attached' });
    await expect(frame.locator('html')).toHaveAttribute('lang', 'en');
    await expect(frame.locator('html')).toHaveCSS('color-scheme', 'light');

    // The frame plays, and turns the slide itself as soon as its run has moved.
    const start = await playhead();
    await frame.locator('.track').evaluate((track) => {
      new MutationObserver((_, observer) => {
        observer.disconnect();
        parent.postMessage(JSON.stringify({ method: 'next' }), '*');
      }).observe(track, { attributeFilter: ['aria-valuenow'] });
    });
    await frame.locator('.answer, .tool-play').locator('visible=true').first().press('Enter');
    await expect(page.locator('section.present h2')).toHaveText(slides[index].title);
    for (const further of [2, 3, 0]) await show(index + further);
    await expect(frame.locator('.tool-play')).toHaveAttribute('aria-label', 'Play');
    const end = await frame.locator('.track').getAttribute('aria-valuemax');
    expect([start, end]).not.toContain(await playhead());

    await show(index + 4);
    await expect(frame.owner()).not.toHaveAttribute('src');
    await expect(page).toHaveURL(new RegExp(`#/${index + 4}$`));
    await page.reload();
    await expect(page.locator('section.present h2')).toHaveText(slides[index + 3].title);
  });
