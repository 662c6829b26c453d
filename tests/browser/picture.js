// Takes the moving picture of the README, docs/run.gif, from the built site in Chromium. It needs
// ImageMagick: node tests/browser/picture.js

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium } from '@playwright/test';
import config from './playwright.config.js';
import { serve } from './site.js';

/** Four generals tolerate one traitor. */
const RUN = 'v=1&alg=om&n=4&bad=3&order=a&messengers=each&adv=flip';
const FRAMES = 50;
const FRAME_CS = 12;
const LAST_FRAME_CS = 300;
const DOCS = fileURLToPath(new URL('../../docs/', import.meta.url));

const site = await serve();
const browser = await chromium.launch(config.projects?.[0].use?.launchOptions);
const folder = mkdtempSync(join(tmpdir(), 'bivouac-'));
try {
  const page = await browser.newPage({ viewport: { width: 760, height: 560 } });
  await page.goto(`${site.url}embed.html?controls=basic#${RUN}`);
  await page.locator('[data-digest]').first().waitFor({ state: 'attached' });
  const slider = page.getByRole('slider', { name: 'Time' });
  const box = await slider.boundingBox();
  if (!box) throw new Error('The frame has no timeline.');
  const files = [];
  for (let at = 0; at <= FRAMES; at++) {
    await page.mouse.click(box.x + 1 + ((box.width - 2) * at) / FRAMES, box.y + 8);
    await page.mouse.move(0, 0);
    if (at === FRAMES) await page.keyboard.press('End');
    await page.waitForTimeout(60);
    files.push(join(folder, `${String(at).padStart(3, '0')}.png`));
    await page.screenshot({ path: files.at(-1) });
  }
  const last = /** @type {string} */ (files.pop());
  execFileSync('convert', [
    '-loop',
    '0',
    '-delay',
    String(FRAME_CS),
    ...files,
    '-delay',
    String(LAST_FRAME_CS),
    last,
    '+dither',
    '-colors',
    '48',
    '-layers',
    'Optimize',
    join(DOCS, 'run.gif'),
  ]);
} finally {
  rmSync(folder, { recursive: true });
  await browser.close();
  await site.close();
}
