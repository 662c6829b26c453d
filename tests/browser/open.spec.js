// `bivouac open` serves the page, and the page shows the run that the command computes.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { get } from 'node:http';
import { fileURLToPath } from 'node:url';
import { expect, test } from './support/test.js';
import { searchFor } from './support/book.js';
import { built } from './support/site.js';

const PROGRAM = fileURLToPath(new URL('../data/corpus/right-paxos.py', import.meta.url));

for (const words of [
  ['seven-generals', 'loss=5%'],
  [PROGRAM, 'seed=2'],
]) {
  test(`the command opens a run with ${words[1]}, and serves only the page`, async ({ page }) => {
    const command = built('debug/bivouac');
    const report = execFileSync(command, ['run', ...words, '--format', 'json']);
    const server = spawn(command, ['open', ...words, '--no-browser', '--port', '0']);
    try {
      const address = String(await once(server.stdout, 'data')).trim();
      await page.goto(address);
      const { digest } = JSON.parse(String(report));
      await expect(page.locator('[data-digest]').first()).toHaveAttribute('data-digest', digest);
      const { hostname, port } = new URL(address);
      expect(hostname).toBe('127.0.0.1');
      const [response] = await once(get({ hostname, port, path: '/../Cargo.toml' }), 'response');
      expect(response.statusCode).toBe(404);
    } finally {
      server.kill();
    }
  });
}

test('the command serves the guides, with their search and their runs', async ({ page }) => {
  const server = spawn(built('debug/bivouac'), ['open', '--no-browser', '--port', '0']);
  try {
    await page.goto(`${String(await once(server.stdout, 'data')).trim()}docs/`);
    await (await searchFor(page, 'Nakamoto')).filter({ hasText: 'three algorithms' }).click();
    await expect(page.frameLocator('.run iframe').last().locator('.stage-canvas')).toBeVisible();
  } finally {
    server.kill();
  }
});
