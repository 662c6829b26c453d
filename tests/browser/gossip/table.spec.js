// The table of peers and items: it follows the moment shown, its sums agree with the rows, two
// nodes' orders of arrival can be compared, and the miners of a lottery confirm the same versions.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect, test } from '../support/test.js';
import { decode } from '../../../www/trace/decode.js';
import { run } from '../../page/support/core.js';
import { openView } from '../support/panel.js';
import { gossipQueries } from '../../../www/algorithms/gossip/queries.js';

const NAMES = Array.from({ length: 26 }, (_, i) => i + 1).join(',');
const GOSSIP =
  'v=2&alg=gossip&n=25&client=conflicting&network=p2psimpy' + `&churn=0.2&names=${NAMES}`;
const LOTTERY = 'v=2&alg=lottery&n=7&client=conflicting&payments=3';
const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core'), 'utf8');
const TAGS = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];

/** @typedef {import('@playwright/test').Page} Page */

/**
 * @param {Page} page
 * @param {string} text
 * @param {string} tab
 */
async function open(page, text, tab) {
  await page.goto(`./#${text}`);
  await expect(page.locator('[data-digest]').first()).toHaveAttribute(
    'data-digest',
    run(text.split('&at=')[0]).report.digest,
  );
  await openView(page, tab);
}

/**
 * @param {Page} page
 * @param {number} share of the time, by a click on the track
 */
async function seek(page, share) {
  const slider = page.getByRole('slider', { name: 'Time', exact: true });
  const now = async () => Number(await slider.getAttribute('aria-valuenow'));
  const before = await now();
  const { width = 0 } = (await page.locator('.track').boundingBox()) ?? {};
  await page.locator('.track').click({ position: { x: width * share, y: 8 } });
  await expect.poll(now).not.toBe(before);
  return now();
}

/**
 * @param {Page} page
 * @returns {Promise<number[]>} how many payments each node holds in version A, as the table says
 */
const summed = (page) =>
  page
    .locator('tr[data-row-of] [data-count]')
    .evaluateAll((cells) => cells.map((cell) => Number(cell.textContent)));

/**
 * The same counted from the rows.
 * @param {string} text
 * @param {number} tick
 */
function counted(text, tick) {
  const trace = decode(run(text).buffer);
  const { events, header } = trace;
  const { payment } = gossipQueries({ trace }).payments;
  const wrongCount = new Array(header.n - header.clients).fill(0);
  for (let event = 0; event < events.length && events.time[event] <= tick; event++) {
    if (header.kinds[events.kind[event]] !== 'store') continue;
    const made = payment(events.about[event]);
    if (made && events.value[event] !== made.record) wrongCount[events.node[event]]++;
  }
  return wrongCount;
}

test('the table follows the moment, and its sums are those of the rows', async ({ page }) => {
  await open(page, GOSSIP, 'diagram');
  await expect.poll(() => summed(page)).toEqual(counted(GOSSIP, 0));
  for (const share of [0.45, 0.8]) {
    const tick = await seek(page, share);
    const wrongCount = counted(GOSSIP, tick);
    expect(Math.max(...wrongCount)).toBeGreaterThan(0);
    await expect.poll(() => summed(page)).toEqual(wrongCount);
  }
  await expect(page.getByRole('columnheader', { name: 'Holds A' })).toBeVisible();
  const cells = page.locator('tr[data-row-of="0"]').getByRole('cell', { name: 'A', exact: true });
  await expect(cells).toHaveCount((await summed(page))[0]);
});

test('a payment’s header shows its versions, and a node’s header selects it', async ({ page }) => {
  await open(page, GOSSIP, 'diagram');
  await page.locator('.track[aria-disabled=false]').press('End');
  await page.locator('thead [data-payment]').nth(2).click();
  await expect(page.locator('[data-detail]')).toContainText('Payment 3, made at');
  await expect(page.locator('[data-detail] li')).toHaveCount(2);
  await page.locator('tr[data-row-of="6"] th button').click();
  await expect(page.locator('tr[data-row-of="6"] th button')).toHaveAttribute(
    'aria-pressed',
    'true',
  );
  await openView(page, 'details');
  await expect(page.locator('.node-choice')).toHaveValue('6');
});

test('nodes 3 and 17 list their payments in order of arrival', async ({ page }) => {
  await open(page, GOSSIP, 'diagram');
  await page.locator('.track[aria-disabled=false]').press('End');
  const trace = decode(run(GOSSIP).buffer);
  const { arrivals, positionAt } = gossipQueries({ trace }).payments;
  for (const [side, node] of [2, 16].entries()) {
    const row = page.locator('.arrivals tr').nth(side);
    await row.getByRole('combobox').selectOption({ label: String(node + 1) });
    await expect(row.locator('td')).toHaveText(
      Array.from(
        arrivals(Infinity, node),
        (event) => `${positionAt(event) + 1} ${'AB'[trace.events.value[event]]}`,
      ),
    );
  }
});

test('the miners of a lottery receive different versions, and confirm the same', async ({
  page,
}) => {
  await open(page, LOTTERY, 'diagram');
  await page.locator('.track[aria-disabled=false]').press('End');
  await expect(page.locator('tr[data-row-of] .confirmed')).toHaveCount(7 * 3);
  expect(new Set(await summed(page)).size).toBe(1);
  expect(new Set(counted(LOTTERY, Infinity)).size).toBeGreaterThan(1);
});

test('the table scrolls in itself alone, and axe finds nothing there or in the answers', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page, 'v=2&alg=gossip&n=7&client=conflicting&payments=3', 'diagram');
  await seek(page, 0.9);
  const wide = () =>
    page.evaluate(
      () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
    );
  await expect(page.locator('.held').first()).toBeVisible();
  expect(await wide()).toBe(0);
  await page.evaluate(AXE);
  async function problems() {
    const { violations } = await page.evaluate(
      (tags) => Reflect.get(window, 'axe').run({ runOnly: tags }),
      TAGS,
    );
    return violations.flatMap((/** @type {any} */ { id, nodes }) =>
      nodes.map((/** @type {any} */ { target }) => `${id} ${target}`),
    );
  }
  expect(await problems()).toEqual([]);
  await page.locator('.track').press('End');
  await page.locator('[data-action=answers]').click();
  await expect(page.locator('[data-decide=lottery]')).toContainText('after');
  expect([await wide(), await problems()]).toEqual([0, []]);
});
