// Takes the screenshots of the site in dist/: the checker in README.md, and the preview of shared
// links. pictures.py makes the other pictures of the README.

import { readFileSync } from 'node:fs';
import sharp from 'sharp';
import { inBrowser } from '../../../tests/bench/support/browser.js';
import { serve } from '../../../tests/browser/support/site.js';

const check = new URL(readFileSync('README.md', 'utf8').split('\n[check]: ')[1].split('\n')[0]);

const SCREENSHOTS = [
  {
    path: 'docs/check.png',
    address: check.search + check.hash,
    viewport: { width: 1440, height: 900 },
  },
  {
    path: 'www/preview.png',
    address: 'embed.html?controls=none#v=2&alg=om&n=7&t=2&at=154ms',
    viewport: { width: 1200, height: 630 },
  },
];

const site = await serve();
await inBrowser(async (browser) => {
  for (const { path, address, viewport } of SCREENSHOTS) {
    const page = await browser.newPage({ viewport, locale: 'en-US' });
    await page.goto(site.url + address);
    await page.locator('[data-fonts] [data-digest]').waitFor({ state: 'attached' });
    if (address.includes('view=code')) {
      await page.locator('[data-action=check]').click();
      await page.locator('#counterexample .story').waitFor();
    }
    // A view is loaded when it is first shown.
    await page.waitForLoadState('networkidle');
    await sharp(await page.screenshot())
      .png({ palette: true })
      .toFile(path);
    await page.close();
    console.log(path);
  }
}).finally(site.close);
