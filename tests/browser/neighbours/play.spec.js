// A vote among neighbours: the reader opens it by its link, plays it and moves to the end. The
// verdicts and the last sentence agree with the trace.

import { expect, test } from '../support/test.js';
import { decode } from '../../../www/trace/decode.js';
import { run } from '../../page/support/core.js';
import { addressHas } from '../support/header.js';
import { openView } from '../support/panel.js';

const VOTE = 'v=2&alg=neighbours&n=25&graph=random&t=5&values=4&update=sync';

/** @typedef {import('@playwright/test').Page} Page */

/**
 * @param {Page} page
 * @returns {Promise<number>} the tick of the playhead
 */
const playhead = async (page) =>
  Number(await page.getByRole('slider', { name: 'Time' }).getAttribute('aria-valuenow'));

test('a vote plays, and the sentence at its end agrees with the trace @main', async ({ page }) => {
  const { report, buffer } = run(VOTE);
  const { ticks } = decode(buffer).header;

  await page.goto(`./#${VOTE}`);
  await expect(page.locator('[data-digest]').first()).toHaveAttribute('data-digest', report.digest);

  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect.poll(() => playhead(page)).toBeGreaterThan(0);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await expect.poll(() => page.getByRole('button', { name: 'Play', exact: true }).count()).toBe(1);

  await page.locator('.track[aria-disabled=false]').press('End');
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
  // The table of 25 nodes stands upright, so its rounds are columns. Node 1 has the same label.
  const column = await diagram.getByText('1', { exact: true }).first().boundingBox();
  const row = await diagram.getByText('24', { exact: true }).boundingBox();
  if (!row || !column) throw new Error('the diagram has no labels');
  await page.mouse.click(column.x + column.width / 2, row.y + row.height / 2);
  await expect.poll(() => playhead(page)).toBeGreaterThan(0);
  await page.getByRole('tab', { name: 'Details' }).click();
  await expect(page.locator('.node-choice option:checked')).toHaveText(/^Node 24/);
});

test('the reader takes the largest grid, and sees the whole number', async ({ page }) => {
  await page.goto('./#v=2&alg=neighbours&n=25');
  const nodes = page.getByRole('spinbutton', { name: 'Nodes', exact: true });
  await nodes.fill('10000');
  await nodes.press('Enter');
  const { digest } = run('v=2&alg=neighbours&n=10000').report;
  await expect(page.locator('[data-digest]').first()).toHaveAttribute('data-digest', digest);
  expect(await nodes.evaluate((input) => input.scrollWidth - input.clientWidth)).toBe(0);
  await page.locator('#tab-details').click();
  await expect(page.locator('#panel')).toContainText('only the nodes’ values');
  await page.locator('[data-control=n] [data-step=less]').click();
  await addressHas(page, 'n=6400');
});

test('dragging paints starting values, and the link keeps them @main @firefox', async ({
  page,
}) => {
  const field = 'v=2&alg=neighbours&n=400&shares=1,0';
  const shown = page.locator('[data-digest]').first();
  await page.goto(`./#${field}`);
  await expect(shown).toHaveAttribute('data-digest', run(field).report.digest);
  await page.locator('.brush [data-choice=b]').click();
  const canvas = await page.locator('.stage-canvas').boundingBox();
  const nodes = await page.locator('#stage').evaluate((el) => Reflect.get(el, 'nodes'));
  if (!canvas) throw new Error('there is no stage');
  await page.mouse.move(canvas.x + nodes[42].x, canvas.y + nodes[42].y);
  await page.mouse.down();
  await page.mouse.move(canvas.x + nodes[47].x, canvas.y + nodes[47].y, { steps: 3 });
  await page.mouse.up();
  const inputs = Array.from({ length: 400 }, (_, node) => (node >= 42 && node <= 47 ? 'b' : 'a'));
  const painted = `v=2&alg=neighbours&n=400&inputs=${inputs}`;
  await expect(shown).toHaveAttribute('data-digest', run(painted).report.digest);
  await addressHas(page, `inputs=${inputs}`);
  await expect(page.locator('.action-row')).toHaveCount(0);

  await page.locator('.stage-canvas').press('ArrowRight');
  await page.locator('#actions [data-choice=b]').press('Enter');
  await addressHas(page, `inputs=${inputs.with(0, 'b')}`);
});

test('Many runs shows which value wins, and with which share', async ({ page }) => {
  await page.goto('./?view=many-runs#v=2&alg=neighbours&n=9&shares=0,1');
  const show = page.getByRole('combobox', { name: 'Show' });
  await show.selectOption('winner=b');
  await expect(page.locator('[data-figure=runs]')).toHaveText(
    /100 of 100 runs\s+B is the most common/,
  );
  await expect(page.locator('.run-squares [data-tone=wrong]')).toHaveCount(0);
  await show.selectOption('winner_pm');
  await expect(page.locator('[data-figure=runs]')).toHaveText(/1,000\s+nodes with the most common/);
});
