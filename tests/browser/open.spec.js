// `bivouac open` serves the page, and the page shows the run that the command computes.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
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

test('the command opens a link as the browser would', async () => {
  const run = 'v=2&alg=raft&n=3&schedule=request-2-at-5ms%28%27x%27%29';
  for (const [link, fragment] of [
    [
      `?view=diagram#${run}&node=1&at=first-decision`,
      `${run}&at=first-decision&node=1&view=diagram`,
    ],
    ['?utm_source=mail#v=2&alg=om&n=4&compare=v%3D2', 'v=2&alg=om&n=4&compare=v%3D2'],
    ['?lang=de#lesson=paxos.3', 'lesson=paxos.3&lang=de'],
    ['#assignment=floodset', 'assignment=floodset'],
  ]) {
    const words = ['open', `https://example.org/${link}`, '--no-browser', '--port', '0'];
    const server = spawn(built('debug/bivouac'), words);
    try {
      const address = String(await once(server.stdout, 'data')).trim();
      expect(new URL(address).hash).toBe(`#${fragment}`);
    } finally {
      server.kill();
    }
  }
});

if (process.platform === 'linux')
  test('another user cannot get the scenario from the server or the list of processes', async ({
    request,
  }) => {
    const browser = test.info().outputPath('browser');
    writeFileSync(browser, '#!/bin/sh\necho "$1" > "$0.new" && mv "$0.new" "$0.url"\n', {
      mode: 0o700,
    });
    const env = { ...process.env, BROWSER: browser };
    const server = spawn(built('debug/bivouac'), ['open', PROGRAM, '--port', '0'], { env });
    const target = async (/** @type {string} */ url) =>
      (await request.get(url, { maxRedirects: 0 })).headers().location;
    try {
      const printed = String(await once(server.stdout, 'data')).trim();
      expect(await target(new URL('/run', printed).href)).toBeUndefined();
      expect(printed).toMatch(/[0-9a-f]{32}$/);
      await expect.poll(() => existsSync(`${browser}.url`)).toBe(true);
      const visible = readFileSync(`${browser}.url`, 'utf8').trim();
      expect(await target(visible)).toContain('py=');
      expect(await target(visible)).toBeUndefined();
      expect(await target(printed)).toContain('py=');
      expect(await target(printed)).toContain('py=');
    } finally {
      server.kill();
    }
  });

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
