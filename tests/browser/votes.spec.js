// A vote among neighbours: the reader opens it by its link, plays it and moves to the end. The
// verdicts and the last sentence agree with the trace.

import { expect, test } from './support/test.js';
import { decode } from '../../www/trace/decode.js';
import { run } from '../page/support/core.js';
import { openView } from './support/panel.js';

const VOTE = 'v=2&alg=neighbours&n=25&graph=random&t=5&values=4&update=sync';

/** @typedef {import('@playwright/test').Page} Page */

/** @param {Page} page @returns {Promise<number>} the tick of the playhead */
const playhead = async (page) =>
  Number(await page.getByRole('slider', { name: 'Time' }).getAttribute('aria-valuenow'));

// Seed row 62.
test('a vote plays, and the sentence at its end agrees with the trace', async ({ page }) => {
  const { report, buffer } = run(VOTE);
  const { ticks } = decode(buffer).header;

  await page.goto(`./#${VOTE}`);
  await expect(page.locator('[data-digest]').first()).toHaveAttribute('data-digest', report.digest);

  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect.poll(() => playhead(page)).toBeGreaterThan(0);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await expect.poll(() => page.getByRole('button', { name: 'Play', exact: true }).count()).toBe(1);

  await page.getByRole('button', { name: 'To the end', exact: true }).click();
  await expect.poll(() => playhead(page)).toBe(ticks);
  for (const [name, verdict] of Object.entries(report.verdict)) {
    await expect(page.locator(`[data-verdict-name=${name}]`)).toHaveAttribute(
      'data-verdict',
      verdict,
    );
  }
  await expect(page.locator('.narration-text')).toContainText(`after ${report.rounds} rounds`);
});

test('a click in the diagram goes to a round and to a node', async ({ page }) => {
  await page.goto('./#v=2&alg=majority&n=25&t=5&values=4');
  await expect(page.locator('[data-digest]').first()).toBeVisible();
  await openView(page, 'diagram');
  const diagram = page.locator('svg.diagram');
  const row = await diagram.getByText('round 1', { exact: true }).boundingBox();
  const column = await diagram.getByText('24', { exact: true }).boundingBox();
  if (!row || !column) throw new Error('the diagram has no labels');
  await page.mouse.click(column.x + column.width / 2, row.y + row.height / 2);
  await expect.poll(() => playhead(page)).toBeGreaterThan(0);
  await page.getByRole('tab', { name: 'Details' }).click();
  await expect(page.locator('#panel option:checked')).toHaveText(/^Node 24/);
});
