// A lottery that is drawn as a network: its graph is chosen, its fork is saved as figures, and its
// miners are operated with the keyboard.

import { saved, watchSaves } from '../support/downloads.js';
import { addressHas, openShare } from '../support/header.js';
import { stageOf } from '../support/stage.js';
import { expect, test } from '../support/test.js';

const MINERS = 'v=2&alg=lottery&n=16&delay=300ms&blocks=3&confirmations=2&seed=8';

test('a fork in a grid is saved as three figures', async ({ page }) => {
  await watchSaves(page);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`./#${MINERS}`);
  await page.getByRole('button', { name: 'More controls' }).click();
  await page.getByRole('combobox', { name: 'Graph' }).selectOption({ label: 'grid' });
  await addressHas(page, 'graph=grid');

  const tiles = [];
  for (const ms of [1750, 2600, 3250]) {
    await page.goto(`./#${MINERS}&graph=grid&at=${ms}ms`);
    await expect(page.getByRole('slider', { name: 'Time', exact: true })).toHaveAttribute(
      'aria-valuenow',
      `${ms}000`,
    );
    await openShare(page, 'export');
    const { bytes } = await saved(page, () => page.locator('[data-take="svg"]').last().click());
    await page.keyboard.press('Escape');
    const names = String(bytes).matchAll(/data-node="\d+".*?<text[^>]*>(\w+)</gs);
    tiles.push(Array.from(names, ([, name]) => name).join(' '));
  }
  expect(tiles).toEqual([
    '0 0 0 0 0 1b 0 0 0 1a 0 0 1a 1a 1a 0',
    '1b 1b 1b 1b 1b 1b 1b 1b 1a 1a 1a 1a 1a 1a 1a 1a',
    '1b 1b 1b 1b 1b 1b 2 2 1a 1a 2 2 1a 1a 1a 2',
  ]);
});

test('the keyboard selects a miner of a network, and lets it win', async ({ page }) => {
  await page.goto(`./#${MINERS}&graph=grid&at=2600ms`);
  await page.locator('[data-digest]').first().waitFor();
  await stageOf(page).press('ArrowLeft');
  await expect(page.locator('#stage-node-15')).toHaveText(/^Miner 15, .* mines on block 1a$/);
  await page.getByRole('button', { name: 'Win a block' }).first().press('Enter');
  await addressHas(page, 'schedule=win-15-at-2.6s');
});
