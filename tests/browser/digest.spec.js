// A real page opens one shipped scenario or program after the other and shows its digest. The
// expected digests come from the native build, so equal ones show that this browser computes the
// same.

import { expect, test } from './support/test.js';
import { goldenLinks, otherDigests, programGroups, walk } from './support/hostile-links.js';

test('every shipped scenario and program has the same digest as natively @firefox', async ({
  page,
}) => {
  const links = goldenLinks();
  test.setTimeout(180_000 + 500 * links.length);
  await page.goto('./#v=2&alg=om&n=4');
  await expect(page.locator('[data-digest]').first()).toBeVisible();
  expect(await page.evaluate(walk, links)).toEqual([]);
});

test('programs have the same digests as natively in random scenarios @firefox', async ({
  page,
}) => {
  test.slow();
  await page.goto('./hosts/empty.html');
  for (const runs of programGroups()) expect(await page.evaluate(otherDigests, runs)).toEqual([]);
});
