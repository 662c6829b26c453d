// Many runs with the real workers of the browser: it starts by itself and can be stopped, and its
// squares and bars open runs, also by keyboard and on a phone.

import { t } from '../../www/i18n/index.js';
import { expect, test } from './support/test.js';
import { saved } from './support/downloads.js';
import { openShare } from './support/header.js';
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
  await expect(six).toBeChecked();
});

test('a chart without the scenario on the stage frames nothing', async ({ page }) => {
  await page.goto('./?view=many-runs#v=2&alg=om&n=3&faulty=0');
  await isIn(page, 'done');
  await expect(page.locator('.many-runs :checked[type=radio]')).toHaveCount(0);
  const cell = radio(page, 'Generals: 3, traitors: 1');
  await cell.click();
  await radio(page, 'Run 1:').click();
  await expect(page).toHaveURL(/faulty=random/);
  await expect(cell).toBeChecked();
});

test('embed.html draws the formula within its policy, and a bar opens a run @firefox', async ({
  page,
}) => {
  await page.addInitScript(() =>
    addEventListener('securitypolicyviolation', () => Reflect.set(window, 'isViolated', true)),
  );
  await page.goto('./embed.html?view=many-runs#v=2&alg=lottery&n=3&t=1&strategy=selfish&power=0.4');
  await isIn(page, 'done');
  await expect(page.locator('[data-line=formula]')).toHaveText(t('runs-formula-eyal-sirer'));
  await expect(radio(page, /power: 40\s%.* 48.4 according to the formula/)).toBeChecked();
  await page.locator('[data-choices=runs] input').first().click();
  await expect(page.locator('[data-choices=runs] input').first()).toBeChecked();
  expect(await page.evaluate(() => Reflect.get(window, 'isViolated'))).toBeUndefined();
});

test('the chart can be changed', async ({ page }) => {
  await page.goto(`./${GENERALS}`);
  await page.locator('select[name=show]').selectOption('messages');
  await page.locator('select[name=and]').selectOption('–');
  // OM(1) among four sends 3 + 3 · 2 messages.
  await expect(radio(page, 'Generals: 4. 9: messages, on average')).toBeChecked();
});

test('typed values come back with their axis', async ({ page }) => {
  await page.goto('./?view=many-runs#v=2&alg=neighbours&n=9');
  const [against, values] = ['select[name=against]', '#runs-against'].map((it) => page.locator(it));
  await against.selectOption('noise');
  await page.locator('.runs-details summary').click();
  await values.fill('0.01,0.02');
  await values.press('Enter');
  await against.selectOption('counts');
  await expect(values).not.toHaveValue('0.01,0.02');
  await against.selectOption('noise');
  await expect(values).toHaveValue('0.01,0.02');
});

test('a chart outlasts a reload in another tab, and an edit of its program', async ({ page }) => {
  await page.goto('./#v=2&alg=floodset&n=3&view=many-runs&against=loss%3D0.01,0.33&runs=3');
  await isIn(page, 'done');
  await page.locator('#tab-code').click();
  await expect(page).toHaveURL(/view=code/);
  await page.reload();
  await page.locator('.cm-content').press('ControlOrMeta+End');
  await page.keyboard.insertText('# Mine');
  await page.locator('[data-action=run-draft]').click();
  await expect(page).toHaveURL(/alg=program/);
  await page.locator('#tab-many-runs').click();
  await expect(page.locator('#runs-against')).toHaveValue('0.01,0.33');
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
  await expect(powers).toHaveAccessibleDescription(/range with a step/);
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
  expect(csv).toMatch(/^gamma,power,chart,.*\n0,0.2,faulty_blocks,(.*\n){9}$/);

  await page.reload();
  await isIn(page, 'done');
  await expect(radio(page, /power: 40\s%.* 56.7 according to the formula/)).toBeChecked();
  await page.getByText('Values, runs and export').click();
  await expect(powers).toHaveValue('0.2..0.4:0.1');
  expect(String((await save()).bytes)).toBe(csv);
});

test('an example opens with its own chart, and a link says if its chart does not apply', async ({
  page,
}) => {
  await page.goto(`./${GENERALS}&show=messages&against=loss%3D0,0.1`);
  await expect(page.locator('select[name=against]')).toHaveValue('loss');
  await page.locator('[data-action=examples]').click();
  await page.locator('[data-example=seven-generals]').click();
  await expect(page.locator('select[name=against]')).toHaveValue('n');
  await page.goto(`./${GENERALS}&show=stale`);
  await expect(page.locator('.many-runs .notice')).toHaveText(t('runs-unfit', { name: 'stale' }));
});

/** Saves the chart as an SVG file, and returns its text. */
async function savedFigure(page) {
  await openShare(page, 'export');
  await page.locator('[data-export-figure]').selectOption('many-runs');
  const file = await saved(page, () => page.locator('[data-take=svg]').last().click());
  await page.keyboard.press('Escape');
  return String(file.bytes);
}

test('a saved chart gives each of eight curves its own colour and shape, also in the legend', async ({
  page,
}) => {
  await page.goto(`./${GENERALS}&show=messages&against=loss%3D0&and=n%3D4..11&runs=1`);
  await isIn(page, 'done');
  const svg = await savedFigure(page);
  // Each text also has a white halo.
  const signs = [...svg.matchAll(/<text[^>]* fill="(#(?!ffffff)\w+)"[^>]*>([■-➿])</g)];
  const dots = svg.split('aria-label="dot"').at(-1);
  const points = [...dots.matchAll(/<path(?=[^>]* fill="(#\w+)")(?=[^>]* d="(.*?)")/g)];
  const distinct = (matches, group) => [...new Set(matches.map((match) => match[group]))];
  expect(distinct(signs, 1)).toEqual(distinct(points, 1));
  expect(
    [distinct(signs, 1), distinct(signs, 2), distinct(points, 2)].map((all) => all.length),
  ).toEqual([8, 8, 8]);
});

test.describe('a chart that takes long', () => {
  test.use({ keepsChartsStopped: true });

  /** Lets only the first run of each point reach a worker, until `isReleased` is set. */
  function holdBackRuns() {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (message) {
      if (!message.request?.chart_runs?.from || Reflect.get(window, 'isReleased'))
        postMessage.call(this, message);
    };
  }
  const release = (page) => page.evaluate(() => Reflect.set(window, 'isReleased', true));
  const toggle = (page) => page.locator('[data-action=toggle-sweep]').click();
  test.beforeEach(({ page }) => page.addInitScript(holdBackRuns));

  test('can be stopped, saved and continued', async ({ page }) => {
    await page.clock.install();
    await page.goto(`./${GENERALS}&show=messages&against=n%3D4,5&runs=9`);
    await expect(page.locator('.runs-figure circle')).toHaveCount(2);
    await page.clock.fastForward(10_000);
    await isIn(page, 'stopped');
    await page.getByText('Values, runs and export').click();
    const save = () => page.locator('[data-action=save-table]').click();
    const runCounts = async () =>
      String((await saved(page, save)).bytes)
        .trim()
        .split('\n')
        .map((line) => line.split(',')[5]);
    expect(await runCounts()).toEqual(['runs', '1', '1']);
    expect(await savedFigure(page)).toContain(t('runs-shortfall', { count: 2, all: 18 }));
    await toggle(page);
    await isIn(page, 'running');
    await toggle(page);
    await isIn(page, 'stopped');
    await release(page);
    await toggle(page);
    await isIn(page, 'done');
    expect(await runCounts()).toEqual(['runs', '9', '9']);
  });

  test('stays stopped while the user keeps returning to it from other charts', async ({ page }) => {
    await page.goto(`./${GENERALS}&show=messages&against=n%3D4&runs=50`);
    await expect(page.locator('.runs-figure circle')).toHaveCount(1);
    await toggle(page);
    await page.getByText('Values, runs and export').click();
    const runs = page.getByLabel(t('runs-details.runs'));
    const choose = (count) => runs.fill(`${count}`).then(() => runs.press('Enter'));
    for (let count = 2; count < 12; count++) {
      await choose(count);
      await isIn(page, 'running');
      await choose(50);
      await isIn(page, 'stopped');
    }
  });

  test('stops after ten seconds in a lesson, which keeps its figure', async ({ page }) => {
    await page.clock.install();
    await page.goto('./#lesson=selfish-mining.6');
    await page.locator('.runs-figure circle').first().waitFor();
    await page.clock.fastForward(10_000);
    await isIn(page, 'stopped');
    await expect(page.locator('.runs-figure circle').first()).toBeVisible();
    await expect(page.locator('[data-action=toggle-sweep]')).toHaveText(t('runs-continue'));
  });
});
