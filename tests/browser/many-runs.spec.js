// Many runs with the real workers of the browser: it starts by itself and can be stopped, and its
// squares and bars open runs, also by keyboard and on a phone.

import { expect, test } from './support/test.js';
import { saved } from './support/downloads.js';
import { openView } from './support/panel.js';

/** @import { Page } from '@playwright/test' */

const GENERALS = '?view=many-runs#v=2&alg=om&n=4&t=1';

/**
 * @param {Page} page
 * @param {string | RegExp} name
 */
const radio = (page, name) => page.getByRole('radio', { name });
/**
 * @param {Page} page
 * @param {string} phase
 */
const isIn = (page, phase) =>
  expect(page.locator('[data-sweep]')).toHaveAttribute('data-sweep', phase);

test('by keyboard a cell shows its runs, and one opens while the chart stays @main', async ({
  page,
}) => {
  await page.goto(`./${GENERALS}`);
  await isIn(page, 'done');
  await expect(radio(page, 'Generals: 4, traitors: 1. 100 of 100')).toBeChecked();
  await radio(page, 'Generals: 7, traitors: 2. 100 of 100').click();
  await page.keyboard.press('ArrowLeft');
  const six = radio(page, 'Generals: 6, traitors: 2. 0 of 100');
  await expect(six).toBeFocused();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Space');
  await expect(page).toHaveURL(/n=6&t=2.*seed=/);
  await expect(radio(page, 'Run 1: a property is violated')).toBeFocused();
  await openView(page, 'many-runs');
  await expect(six).toBeChecked();
  await page.goBack();
  await expect(page).toHaveURL(/n=4&t=1/);
  await expect(radio(page, 'Generals: 4, traitors: 1.')).toBeChecked();
});

test('a chart without the scenario on the stage frames nothing, and measures it separately', async ({
  page,
}) => {
  // Among three generals, a lying lieutenant breaks OM(1), but a lying commander does not.
  await page.goto('./?view=many-runs#v=2&alg=om&n=3&faulty=0');
  await isIn(page, 'done');
  await expect(page.locator('[data-figure=stage]')).toContainText('100 of 100 runs');
  await expect(page.locator('.many-runs :checked[type=radio]')).toHaveCount(0);
  const cell = radio(page, 'Generals: 3, traitors: 1');
  await cell.click();
  await radio(page, 'Run 1:').click();
  await expect(page).toHaveURL(/faulty=random/);
  await expect(cell).toBeChecked();
  await expect(page.locator('[data-figure=stage]')).toHaveCount(0);
});

test('embed.html draws the formula within its policy, and a bar opens a run @firefox', async ({
  page,
}) => {
  await page.addInitScript(() =>
    addEventListener('securitypolicyviolation', () => Reflect.set(window, 'isViolated', true)),
  );
  await page.goto('./embed.html?view=many-runs#v=2&alg=lottery&n=3&t=1&strategy=selfish&power=0.4');
  await isIn(page, 'done');
  await expect(page.locator('[data-line=formula]')).toHaveText('Eyal and Sirer’s formula');
  await expect(radio(page, /power: 40\s%.* 48.4 according to the formula/)).toBeChecked();
  await page.locator('[data-choices=runs] input').first().click();
  await expect(page.locator('[data-choices=runs] input').first()).toBeChecked();
  expect(await page.evaluate(() => Reflect.get(window, 'isViolated'))).toBeUndefined();
});

test('the sweep can be stopped, started again, and changed', async ({ page }) => {
  await page.addInitScript(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (message) {
      if (!message.request?.chart_runs || Reflect.get(window, 'isReleased'))
        postMessage.call(this, message);
    };
  });
  await page.goto(`./${GENERALS}`);
  await expect(page.locator('.many-runs').getByRole('progressbar')).toBeVisible();
  await page.locator('.many-runs').getByRole('button', { name: 'Stop' }).click();
  await isIn(page, 'stopped');
  await page.evaluate(() => Reflect.set(window, 'isReleased', true));
  await page.getByRole('button', { name: 'Start again' }).click();
  await isIn(page, 'done');
  await page.locator('select[name=show]').selectOption('messages');
  await page.locator('select[name=and]').selectOption('–');
  // OM(1) among four sends 3 + 3 · 2 messages.
  await expect(radio(page, 'Generals: 4. 9: messages, on average')).toBeChecked();
});

test('an axis brings the quantity that suits it, unless the user has chosen one', async ({
  page,
}) => {
  await page.goto('./?view=many-runs#v=2&alg=neighbours&n=9');
  const [show, against] = ['show', 'against'].map((name) => page.locator(`select[name=${name}]`));
  await against.selectOption('noise');
  await expect(show).toHaveValue('winner_pm');
  await show.selectOption('rounds');
  await against.selectOption('counts');
  await expect(page).toHaveURL(/show=rounds&against=counts/);
});

test('at 320 px the chart has room, and its cells can be touched', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 664 });
  await page.goto(`./${GENERALS}`);
  await isIn(page, 'done');
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(320);
  const box = await radio(page, 'Generals: 10, traitors: 3').boundingBox();
  expect(Math.min(box?.width ?? 0, box?.height ?? 0)).toBeGreaterThanOrEqual(24);
});

test('each point stands at its value, and under its own button', async ({ page }) => {
  await page.goto('./?view=many-runs#v=2&alg=om&n=16&t=1');
  await page.locator('select[name=and]').selectOption('–');
  await isIn(page, 'done');
  const boxesOf = (/** @type {string} */ selector) =>
    page.locator(selector).evaluateAll((all) => all.map((el) => el.getBoundingClientRect()));
  const points = (await boxesOf('.runs-figure circle')).map(({ x, width }) => x + width / 2);
  const buttons = await boxesOf('[data-choices=points] input');
  const sizes = points.map((x) => Math.round(3 + (x - points[0]) / (points[1] - points[0])));
  expect(sizes).toEqual([3, 4, 5, 6, 7, 8, 9, 10, 16]);
  expect(points.every((x, i) => buttons[i].left < x && x < buttons[i].right)).toBe(true);
});

test('a lecturer draws curves with values of their own, and takes the chart along', async ({
  page,
}) => {
  await page.goto('./?view=many-runs#v=2&alg=lottery&n=3&t=1&strategy=selfish&power=0.4');
  await page.locator('select[name=and]').selectOption('gamma');
  await page.getByText('Values, runs and export').click();
  const powers = page.getByLabel('Attacker’s hash power: values');
  const type = async (field, text) => (await field.fill(text), field.press('Enter'));
  await type(powers, '0.2..0.4');
  await expect(powers).toHaveAccessibleDescription(/a range with a step/);
  await type(powers, '0.2..0.4:0.1');
  const runs = page.getByLabel('Runs for each point');
  await type(runs, '100001');
  await expect(runs).toHaveAccessibleDescription(/from 1 to 100,000/);
  await type(runs, '5');
  await isIn(page, 'done');
  // Eyal and Sirer's equation 8 gives 56.7 % for 40 % of the power and γ = 1.
  await radio(page, /^Support.*100\s%$/).click();
  await expect(radio(page, /power: 40\s%.* 56.7 according to the formula/)).toBeChecked();
  const save = () => saved(page, () => page.getByRole('button', { name: 'Save as CSV' }).click());
  const csv = String((await save()).bytes);
  expect(csv).toMatch(/^gamma,power,runs,.*\n0,0.2,5,(.*\n){9}$/);

  await page.reload();
  await isIn(page, 'done');
  await page.getByText('Values, runs and export').click();
  await expect(powers).toHaveValue('0.2..0.4:0.1');
  expect(String((await save()).bytes)).toBe(csv);
});

test('a link asks before a long chart, which then fills in and can be stopped', async ({
  page,
}) => {
  const chart = 'show=stale&against=delay%3D1ms..50ms:1ms&runs=100000&with=blocks%3D200';
  await page.goto(`./#v=2&alg=lottery&n=8&view=many-runs&${chart}`);
  await isIn(page, 'asking');
  await expect(page.locator('.runs-status')).toContainText(
    /will take about [\d.]+ (minute|hour|day)s/,
  );
  await page.getByRole('button', { name: 'Compute all runs' }).click();
  await expect(page.locator('.runs-figure circle').nth(49)).toBeAttached();
  // It goes on after a look at another tab, without asking again.
  await openView(page, 'story');
  await openView(page, 'many-runs');
  const progress = () => page.locator('.runs-status progress').evaluate(({ value }) => value);
  await expect.poll(progress).toBeGreaterThan(await progress());
  await page.locator('.many-runs').getByRole('button', { name: 'Stop' }).click();
  await isIn(page, 'stopped');
});
