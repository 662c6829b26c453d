// Signed messages on the whole page: the control, the comparison, a frame and the checker.

import { run } from '../../page/support/core.js';
import { expect, test } from '../support/test.js';

test('signing the messages keeps the army, and Compare shows that three generals now suffice', async ({
  page,
}) => {
  await page.goto('./#v=2&alg=om&n=3&t=1&messengers=lockstep&at=9s');
  await page.locator('.more-controls').click();
  await page.locator('#control-alg').selectOption('signed');
  const { digest } = run('v=2&alg=sm&n=3&t=1').report;
  await expect(page.locator('[data-digest]')).toHaveAttribute('data-digest', digest);
  await expect(page.locator('[data-algorithm=om]')).toHaveAttribute('aria-current', 'true');
  await page.getByRole('button', { name: 'Compare' }).click();
  await expect(page.locator('.world')).toContainText(['Messages: oral', 'Messages: signed']);
  await page.locator('.track').press('End');
  await expect(page.locator('.world')).toContainText(['decided to retreat', 'decided to attack']);
});

test('a frame shows signed messages without loading the interpreter', async ({ page }) => {
  await page.route(/bivouac_wasm.*\.wasm$/, (route) => route.abort());
  const body = '<iframe src="./#controls=basic&v=2&alg=sm&n=3&t=1&at=9s" width=720 height=480>';
  await page.route('**/course.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('./course.html');
  await expect(page.frameLocator('iframe').locator('[data-verdict-name=validity]')).toHaveAttribute(
    'data-verdict',
    'held',
  );
});

test('two traitors among four break SM(1), as How it works warns and the checker finds', async ({
  page,
}) => {
  await page.goto('./?view=code#v=2&alg=sm&n=4&t=2&m=1');
  await expect(page.locator('.condition')).toContainText('at most one traitor, but this run has 2');
  await page.getByRole('button', { name: 'Find a run that fails' }).click();
  // Nothing fails while the commander is loyal.
  await expect(page.locator('#find-failure')).toContainText('A violation of “agreement”');
  await expect(page.locator('#notices')).toContainText('so it tried other generals as traitors');
});
