// Playback must not make the browser compute the styles of the whole page again. One selector in
// any style sheet can cause that: one that has `:has()`, and ends without a class, tag or
// attribute, such as `.a:has(b) > :first-child`.

import { readFileSync } from 'node:fs';
import { expect, test } from './support/test.js';

const CHUNKS = new URL('../../www/pkg/chunks.json', import.meta.url);
const CATEGORY = 'disabled-by-default-devtools.timeline.invalidationTracking';

test('with all style sheets, a new headline does not restyle the whole page', async ({
  page,
  browser,
}) => {
  await page.goto('./#v=2&alg=om&n=4&t=1');
  await page.locator('[data-fonts] [data-digest]').waitFor();
  const files = Object.keys(JSON.parse(readFileSync(CHUNKS, 'utf8')));
  for (const url of files.filter((file) => file.endsWith('.css'))) await page.addStyleTag({ url });

  await browser.startTracing(page, { categories: [CATEGORY] });
  await page.keyboard.press('End');
  await expect(
    page.locator('#narration').getByText('following the commander’s order'),
  ).toBeVisible();
  /** @type {{ name: string, args: any }[]} */
  const events = JSON.parse(String(await browser.stopTracing())).traceEvents;
  const invalidations = events
    .filter(({ name }) => name === 'StyleInvalidatorInvalidationTracking')
    .map(({ args }) => args.data);
  expect(invalidations).not.toEqual([]);
  const ofWholePage = invalidations.filter(
    ({ nodeName, reason }) => /^(HTML|BODY|MAIN)\b/.test(nodeName) && reason.includes('subtree'),
  );
  expect(ofWholePage.map(({ selectors }) => selectors)).toEqual([]);
});
