// A large edge list gives the same run on the page as in the CLI. test_package.py compares the CLI
// with networkx on the same list.

import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { saved } from '../support/downloads.js';
import { built } from '../support/site.js';
import { expect, test } from '../support/test.js';

/** 5,000 nodes with sparse ids, 15,000 edges in both directions, comments and loops. */
function largeList() {
  const label = (/** @type {number} */ node) => ((node % 5000) * 7919) % 100_003;
  const lines = ['# Undirected graph'];
  for (let node = 0; node < 5000; node++) {
    const own = label(node);
    for (const step of [1, 17, 290])
      lines.push(`${own}\t${label(node + step)}`, `${label(node + step)}\t${own}`);
    if (node % 100 === 0) lines.push('# A loop', `${own}\t${own}`);
  }
  return lines.join('\n');
}

/** @param {string[]} words */
function digestOf(...words) {
  const all = ['run', ...words, '--format=json'];
  const output = execFileSync(built('debug/bivouac'), all, { stdio: 'pipe', maxBuffer: 1e8 });
  return JSON.parse(String(output)).digest;
}

test('a large edge list runs as in the CLI, is shared as a file, and can be undone', async ({
  page,
}) => {
  const path = test.info().outputPath('network.txt');
  writeFileSync(path, largeList());
  const digest = digestOf('neighbours', '--edges', path);
  const shown = page.locator('[data-digest]').first();
  await page.goto('./#v=2&alg=om&n=4');
  await expect(shown).toHaveAttribute('data-digest', digestOf('om'));
  await page.locator('#more input[type=file]').setInputFiles(path);
  await expect(shown).toHaveAttribute('data-digest', digest);
  await expect(page.locator('#notices')).toContainText(
    /5,000 nodes and 15,000 .* 50 self-loops .* 15,000 duplicate/,
  );

  await page.locator('[data-action=share]').click();
  const file = await saved(page, () => page.locator('[data-take=bivouac]').click());
  writeFileSync(path, file.bytes);
  expect(digestOf(path)).toBe(digest);
  await page.keyboard.press('Escape');
  await page.locator('[data-action=undo]').click();
  await expect(shown).toHaveAttribute('data-digest', digestOf('om'));
});

test('Details of a large network tells the label of a node from its id', async ({ page }) => {
  await page.goto('./#view=details&node=1&v=2&alg=neighbours&n=1001&names=40,70');
  await expect(page.getByRole('spinbutton', { name: /Node \D?70\D?, id/ })).toHaveValue('1');
});

test('the stage says when a network is too large for dragging edges', async ({ page }) => {
  await page.goto('./#v=2&alg=neighbours&n=60&graph=ring');
  await expect(page.locator('.drag-hint')).toContainText('Drag between nodes');
  await page.goto('./#v=2&alg=neighbours&n=61&graph=ring');
  await expect(page.locator('.drag-hint')).toContainText('up to 60 nodes');
});
