// What version 1 wrote still opens: links, also packed or in a frame, and stored drafts.

import { expect, test } from './support/test.js';
import { pack } from '../../www/platform/packed-text.js';
import { run } from '../page/support/core.js';

const OLD = 'alg=om&n=7&bad=0.3&adv=split&do=5000-crash-2&at=4000';
const NEW = 'v=2&alg=om&n=7&faulty=0,3&strategy=split&schedule=crash-2-at-5ms';

for (const [name, address] of Object.entries({
  'an old link': `./#v=1&${OLD}`,
  'an old packed link': `./#v=1&z=${pack(OLD)}`,
  'an old link to embed.html': `./embed.html#v=1&${OLD}`,
})) {
  test(`${name} opens its run at its moment`, async ({ page }) => {
    await page.goto(address);
    await expect(page.locator('[data-digest]').first()).toHaveAttribute(
      'data-digest',
      run(NEW).report.digest,
    );
    await expect(page.getByRole('slider', { name: 'Time' })).toHaveAttribute(
      'aria-valuenow',
      '4000',
    );
    await expect(page).toHaveURL(new RegExp(`#${NEW}&at=4ms$`));
    await expect(page.locator('.notice')).toHaveCount(0);
  });
}

test('an old link whose run differs says why', async ({ page }) => {
  await page.goto('./#v=1&alg=gossip&n=9&then=majority');
  await expect(page.locator('[data-code=CONVERTED]')).toContainText('then=majority');
});

test('a field changes an old text only after the core has converted it', async ({ page }) => {
  await page.goto('./#v=2&alg=om&n=4');
  await page.locator('[data-action=settings]').click();
  await page.locator('#draft-text').fill('v=1&alg=om&n=7&bad=0.3');
  await expect(page.locator('#field-faulty')).toHaveValue('0,3');
  await page.locator('#field-n').fill('8');
  await expect(page.locator('#draft-text')).toHaveValue('v=2&alg=om&n=8&faulty=0,3');
});

test('an old draft comes back, with its first line converted', async ({ page }) => {
  const text = '# bivouac: n=4 trusted=0.1\ndef start(me';
  const draft = { id: 'old', text, base: 'v=1&alg=program&n=4&bad=2.3', time: 1 };
  await page.addInitScript(
    (json) => localStorage.setItem('bivouac/python/old', json),
    JSON.stringify(draft),
  );
  await page.goto('./?view=code#v=2&alg=program&n=5');
  await expect(page.locator('.cm-line')).toHaveText(['# bivouac: n=4 trusted=0,1', 'def start(me']);
  const stored = await page.evaluate(() => localStorage.getItem('bivouac/python/old'));
  expect(JSON.parse(stored ?? '').base).toBe('v=2&alg=program&n=4&faulty=2,3');
});
