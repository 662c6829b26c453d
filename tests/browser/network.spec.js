// The layout of a large network shows its progress, and can be stopped.

import { plantedCommunities } from '../page/support/communities.js';
import { expect, test } from './support/test.js';

test('a layout that is stopped goes on when the run is started again', async ({ page }) => {
  await page.addInitScript(() =>
    new MutationObserver((_, observer) => {
      const progress = document.querySelector('.working:has(progress[value])');
      if (!progress?.textContent?.includes('Arranging the network')) return;
      observer.disconnect();
      progress.querySelector('button')?.click();
    }).observe(document, { subtree: true, childList: true, characterData: true }),
  );
  await page.goto(`./#${plantedCommunities(1000, 4000).scenario}`);
  await expect(page.locator('.narration-text')).toContainText('stopped');
  await page.getByRole('button', { name: 'Run again' }).click();
  await expect(page.getByText('Drag to paint')).toBeVisible();
});
