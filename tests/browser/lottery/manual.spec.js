// The user builds a block tree by hand, in a lottery in which nobody wins by chance.

import { addressHas } from '../support/header.js';
import { positionOf, stageOf } from '../support/stage.js';
import { expect, test } from '../support/test.js';

test('a forked tree is built from no block at all, and its link keeps it', async ({ page }) => {
  const headline = page.locator('#narration');
  /** @type {(target: string, wins: number) => Promise<void>} */
  async function press(target, wins) {
    const digest = await page.locator('[data-digest]').getAttribute('data-digest');
    await stageOf(page).click({ position: await positionOf(page, target) });
    await expect(page.locator('[data-digest]')).not.toHaveAttribute('data-digest', digest ?? '');
    await expect(page).toHaveURL(new RegExp(`schedule=(win-[^,&]+,?){${wins}}(&|$)`));
  }
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#v=2&alg=lottery&n=3&power=50,30,20&until=9s');
  await page.locator('.more-controls').click();
  await page.getByLabel('Mining').selectOption({ label: 'only I choose the winners' });
  await addressHas(page, 'n=3&draw=manual');
  await expect(headline).toContainText('choose the first winner');

  await press('dice-0', 1);
  await press('dice-1', 2);
  await press('fork-2', 3);
  await press('dice-2', 4);

  await page.reload();
  await page.locator('#timeline [role=slider]:not([aria-valuemax="0"])').press('End');
  await expect(headline).toHaveText('All honest miners have the same chain, up to block 3.');
  await expect(page.locator('#panel')).toContainText(
    'Miner 2 had not yet heard of block 2a, so its block 2b forked the chain.',
  );
});
