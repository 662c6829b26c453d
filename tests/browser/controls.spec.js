// The header, the controls above the stage, and the examples. tests/page/controls.test.js tries
// many more sequences of changes.

import { sampleOf } from '../page/support/level.js';
import { followLink } from './support/kept-page.js';
import { expect, test } from './support/test.js';
import { addressHas, openAlgorithm, openExample, openSettings } from './support/header.js';

/** @import { Locator, Page } from '@playwright/test' */

const BUILT_IN = ['om', 'neighbours', 'lottery', 'majority', 'ben-or', 'gossip'];
const SEVEN = 'v=2&alg=om&n=7&t=2';

/**
 * @param {Page} page
 * @param {string} text
 */
async function open(page, text) {
  await page.goto(`./#${text}`);
  await page.locator('[data-digest]').first().waitFor();
}

/**
 * Waits until the run of the last change is shown.
 * @param {Page} page
 */
const settled = (page) => expect(page.locator('#controls [aria-busy=false]')).toBeVisible();

/**
 * @param {Page} page
 * @param {string} name
 * @param {'less' | 'more'} way
 */
const step = (page, name, way) => page.locator(`[data-control=${name}] [data-step=${way}]`).click();

/**
 * @param {Page} page
 * @param {string} property
 */
const verdict = (page, property) => page.locator(`[data-verdict-name=${property}]`);

/**
 * @param {Locator} field of a control
 * @param {'first' | 'last'} end
 */
async function moveTo(field, end) {
  const type = await field.evaluate((/** @type {HTMLInputElement} */ { type }) => type);
  if (type !== 'number') return field.press(end === 'first' ? 'Home' : 'End');
  await field.fill((await field.getAttribute(end === 'first' ? 'min' : 'max')) ?? '');
  return field.press('Enter');
}

for (const algorithm of sampleOf(BUILT_IN, { quick: 2, all: 2 })) {
  test(`each end of each control of ${algorithm} gives a run without an error`, async ({
    page,
  }) => {
    await open(page, 'v=2&alg=leader&n=3');
    await openAlgorithm(page, algorithm);
    // Neighbours also have controls for the tie, noise, whom to ask and how liars lie, and generals
    // for signatures and values. The lottery has them for the winners and the head start.
    const most = { neighbours: 10, om: 8, lottery: 8 }[algorithm] ?? 6;
    await page.locator('.more-controls').click();
    const fields = page.locator('[data-control]:not([hidden]) :is(input, select)');
    for (const end of /** @type {const} */ (['last', 'first'])) {
      // A control can bring another one, so they are counted again after each.
      for (let index = 0; index < (await fields.count()); index++) {
        await moveTo(fields.nth(index), end);
        await settled(page);
        await expect(page.locator('[data-digest]').first()).toBeVisible();
        await expect(
          page.locator('.notice[data-code^=E_], #placeholder *, dialog[open]'),
        ).toHaveCount(0);
        expect(await page.locator('#controls .control').count()).toBeLessThanOrEqual(most);
      }
    }
  });
}

test('ten generals tolerate three traitors, and six do not tolerate two @main', async ({
  page,
}) => {
  await open(page, SEVEN);
  await step(page, 'n', 'less');
  await page.getByRole('button', { name: 'To the end' }).click();
  await expect(verdict(page, 'validity')).toContainText('violated');
  for (let clicks = 0; clicks < 4; clicks++) await step(page, 'n', 'more');
  await step(page, 't', 'more');
  await page.getByRole('button', { name: 'Use OM(3)' }).click();
  await expect(page.getByLabel('Rule')).toHaveValue('3');
  await expect(verdict(page, 'validity')).toHaveAttribute('data-verdict', 'held');
});

test('a ring of twelve neighbours never agrees if all vote at once', async ({ page }) => {
  await open(page, 'v=2&alg=neighbours&n=9');
  await page.getByLabel('Nodes', { exact: true }).fill('12');
  await page.keyboard.press('Enter');
  await page.getByLabel('Graph').selectOption('ring');
  await page.getByLabel('Nodes vote').selectOption('sync');
  await addressHas(page, 'n=12');
  await addressHas(page, 'update=sync');
  await page.getByRole('button', { name: 'To the end' }).click();
  await expect(verdict(page, 'convergence')).toContainText('The nodes do not converge');
});

test('a selfish miner gets its power from a slider, and the keyboard undoes that', async ({
  page,
}) => {
  await open(page, 'v=2&alg=lottery&n=3');
  await page.getByLabel('Attacker', { exact: true }).selectOption({ label: 'selfish miner' });
  const power = page.getByRole('slider', { name: 'Attacker’s share' });
  await power.press('ArrowLeft');
  await addressHas(page, 'power=0.35');
  await expect(power).toHaveAttribute('aria-valuetext', /^35\s%$/);
  await power.press('ControlOrMeta+z');
  await expect(power).toHaveAttribute('aria-valuetext', /^40\s%$/);
});

test('the other algorithms begin with the vote of all, and include Raft with its examples', async ({
  page,
}) => {
  await open(page, SEVEN);
  await page.getByRole('button', { name: 'More algorithms' }).click();
  await expect(page.locator('#algorithms button')).toContainText([
    'Majority of all nodes',
    'Ben-Or',
    'Raft',
  ]);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await addressHas(page, 'alg=majority');
  await openAlgorithm(page, 'raft');
  await openExample(page, 'raft-leader-crashes');
  await expect(page.locator('#narration')).toContainText('and crashes');
  await expect(page.locator('#examples')).toBeHidden();
});

test('the controls show a link as it is, and a typed number stays in their range', async ({
  page,
}) => {
  await open(page, 'v=2&alg=om&n=30&t=1&strategy=alternate');
  const generals = page.getByRole('spinbutton', { name: 'Generals' });
  await expect(generals).toHaveValue('30');
  await expect(page.getByLabel('Traitors say')).toHaveValue('alternate');
  await generals.fill('99');
  await generals.press('Enter');
  await addressHas(page, 'n=13');
  await expect(generals).toHaveValue('13');
});

test('All settings explains a run that is too large, and offers a smaller one', async ({
  page,
}) => {
  await page.goto('./#v=2&alg=om&n=15&t=10');
  await page.getByRole('button', { name: 'Change the settings' }).click();
  await expect(page.locator('.cost')).toContainText('19,029,436,804 messages');
  await page.locator('[data-nearest=m]').click();
  await expect(page.locator('#draft-text')).toHaveValue(/&m=4$/);
  await expect(page.locator('[data-action=run]')).toHaveText('Run anyway');
});

test('a large run opens at the moment of its link after the user has agreed', async ({ page }) => {
  await page.goto('./#v=2&alg=neighbours&n=300&graph=complete&at=7ms');
  await page.getByRole('button', { name: 'Run anyway' }).first().click();
  await expect(page.locator('.track')).toHaveAttribute('aria-valuenow', '7000');
  await expect(page.locator('.tool-play')).toHaveAttribute('aria-label', 'Play');
});

test('the button of the open algorithm keeps the reader’s edges', async ({ page }) => {
  await open(page, 'v=2&alg=neighbours&n=4&edges=0-1,1-2,2-3');
  await openAlgorithm(page, 'neighbours');
  await page.locator('[data-action=another-run]').click();
  await addressHas(page, 'seed=2');
  await addressHas(page, 'edges=0-1,1-2,2-3');
});

test('100 miners can be typed, and a number out of range gets a notice', async ({ page }) => {
  await open(page, 'v=2&alg=lottery&n=4&blocks=2');
  const miners = page.getByLabel('Miners', { exact: true });
  await miners.fill('100');
  await miners.press('Enter');
  await addressHas(page, 'n=100');
  await miners.fill('1');
  await miners.press('Enter');
  await expect(page.locator('.notice')).toContainText(
    '1 is out of range, so 2 was used instead. The range here is 2 to 100.',
  );
});

test('All settings repeats no key in a label, and counts the faulty nodes', async ({ page }) => {
  for (const run of [
    'om&n=7&faulty=2,3',
    'neighbours&n=9&faulty=2,3',
    'lottery&n=4&t=2&strategy=private',
  ]) {
    await followLink(page, `v=2&alg=${run}`);
    await openSettings(page);
    await expect(page.locator('[for=field-n] code')).toHaveText('n');
    for (const label of await page.locator('.setting label').allInnerTexts())
      expect(label).not.toMatch(/\b(\w+)\)? \1$/i);
    await expect(page.locator('#field-t')).toHaveAttribute('placeholder', '2');
    await page.keyboard.press('Escape');
  }
});

test('an advanced control is folded while it has its usual value, unless it is in use', async ({
  page,
}) => {
  await page.goto('./#v=2&alg=neighbours&n=6&sample=1&at=99s');
  const asked = page.locator('#control-asked');
  const values = page.locator('#control-values');
  const more = page.getByRole('button', { name: 'More controls' });
  await asked.selectOption('all');
  await expect(page).not.toHaveURL(/sample=/);
  await expect(asked).toBeVisible();
  await expect(values).toBeHidden();
  await more.click();
  await values.press('ArrowUp');
  await expect(page).toHaveURL(/values=3/);
  await more.click();
  await expect(values).toBeVisible();
  await expect(asked).toBeHidden();
});

test('only screen readers are told of a control that follows another', async ({ page }) => {
  await open(page, 'v=2&alg=om&n=4&t=2');
  await step(page, 'n', 'less');
  await expect(page.locator('#controls [role=status]')).toHaveText(
    /^“Traitors” was changed to “1”/,
  );
  await expect(page.locator('.notice')).toHaveCount(0);
});

test('on a laptop, the track has 300 px, the links share a line, and the Story does not repeat the headline', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  for (const run of [
    'om&n=4&t=1',
    'neighbours&n=8',
    'lottery&n=4',
    'lottery&n=8&t=1&strategy=private&power=0.4',
  ]) {
    await followLink(page, `v=2&alg=${run}&at=0s`);
    const track = await page.locator('.track').boundingBox();
    expect(track?.width, run).toBeGreaterThanOrEqual(300);
    const middles = await page
      .locator('.more-controls, .control-row > button')
      .evaluateAll((links) =>
        links.map((link) => link.getBoundingClientRect()).map(({ y, height }) => y + height / 2),
      );
    expect(Math.max(...middles) - Math.min(...middles), run).toBeLessThan(2);
    const headline = await page.locator('.narration p').first().innerText();
    await expect(page.locator('.story-text').first()).not.toContainText(headline);
  }
});
