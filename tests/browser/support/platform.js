// Starts a package on a small imitation of a learning platform, which keeps what the package
// reports.

import { mkdtempSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** @import { FrameLocator, Page } from '@playwright/test' */
/** @typedef {{ data: Record<string, string>, calls: string[] }} Platform */

const DIST = new URL('../../../dist/', import.meta.url).pathname;

/** Starts the package on the imitated platform.
 * @param {Page} page @param {Record<string, Uint8Array>} content
 * @param {(platform: { start: (changed?: Record<string, Uint8Array>) => Promise<void>,
 *   told: () => Promise<Platform>, scene: FrameLocator }) => Promise<void>} act */
export async function onPlatform(page, content, act) {
  const folder = mkdtempSync(join(DIST, 'examples/lms-'));
  const name = folder.split('/').at(-1);
  /** @param {Record<string, Uint8Array>} [changed] files that were uploaded before this visit */
  async function start(changed = {}) {
    for (const [path, bytes] of Object.entries(changed)) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), bytes);
    }
    await page.evaluate(
      (address) => Reflect.get(window, 'launch')(address),
      `../examples/${name}/index.html`,
    );
  }
  try {
    await page.goto('./hosts/platform.html');
    const told = () =>
      page.evaluate(() => {
        const { data, calls } = Reflect.get(window, 'platform');
        return { data, calls };
      });
    await start(content);
    await act({ start, told, scene: page.frameLocator('iframe').frameLocator('iframe') });
  } finally {
    rmSync(folder, { recursive: true });
  }
}
