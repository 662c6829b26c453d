// A user reaches the generals of the books without editing a link: every general observes, the values
// have names, and the execution graph has arrows.

import { addressHas } from '../support/header.js';
import { openView } from '../support/panel.js';
import { PHONE, positionOf, stageOf } from '../support/stage.js';
import { expect, test } from '../support/test.js';

// Otherwise the run would play after an edit.
test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1280, height: 800 } });

const control = (page, name) => page.getByRole('combobox', { name, exact: true });
const press = async (page, place) =>
  stageOf(page).click({ position: await positionOf(page, place) });
const headline = (page) => page.locator('.narration-text');
const hiddenHeight = (page) =>
  page
    .locator('.graph')
    .evaluate(({ parentElement: view }) => view.scrollHeight - view.clientHeight);

test('the commander leaves, a flag changes an observation, and the commander returns', async ({
  page,
}) => {
  await page.goto('./#v=2&alg=om&n=4&t=1&strategy=honest&messengers=lockstep&at=9s');
  await control(page, 'Commander').selectOption('none');
  await addressHas(page, 'alg=om-all');
  await expect(headline(page)).toContainText('agree on the vector');
  const before = await headline(page).innerText();
  await press(page, 'flag-1');
  await addressHas(page, 'inputs=[a-z,]+');
  const [entries] = before.match(/\(.*\)/);
  const changed = entries.replace(/(?<=^\(., )./, (letter) => (letter === 'A' ? 'R' : 'A'));
  await page.reload();
  await expect(headline(page)).toContainText(changed);
  await control(page, 'Commander').selectOption('retreat');
  await expect(headline(page)).toContainText('decided to retreat, following');
});

test('figure 4 of the paper is built with the controls and by pressing lies', async ({ page }) => {
  await page.goto('./#v=2&alg=om&n=4&faulty=0&strategy=honest&messengers=lockstep&at=9s');
  await page.getByRole('button', { name: 'More controls' }).click();
  await control(page, 'Values').selectOption('x,y,z');
  await addressHas(page, 'values=x,y,z');
  for (const [to, value] of [
    [2, 'y'],
    [3, 'y'],
    [3, 'z'],
  ]) {
    await press(page, `lie-0-${to}-round-1`);
    await addressHas(page, `schedule=[^&]*alter-0-to-${to}-round-1-says-${value}`);
  }
  await page.reload();
  await expect(headline(page)).toHaveText('The loyal lieutenants decided on retreat.');
});

test('the search defeats three observing generals, and opens that run', async ({ page }) => {
  await page.goto('./#v=2&alg=om-all&n=3&t=1&strategy=honest&values=x,y,z');
  await page.getByRole('button', { name: 'Find a run that fails' }).click();
  await expect(page.locator('[data-verdict=violated]').first()).toBeAttached();
  await addressHas(page, 'alg=om-all');
});

test('a link keeps the form of the graph, and a selected arrow keeps its lieutenant', async ({
  page,
}) => {
  const discs = page.locator('.graph [data-message]');
  await page.goto('./#v=2&alg=om&n=7&t=1&view=diagram');
  await expect(discs).toHaveCount(6 + 6 * 5);
  await page.locator('.graph [data-node="2"]').first().click();
  await expect(discs).toHaveCount(6 + 5);
  await discs.first().click();
  await addressHas(page, 'message=\\d+');
  await page.reload();
  await expect(discs).toHaveCount(6 + 5);
  await page.getByRole('button', { name: 'Matrix' }).click();
  await addressHas(page, 'form=matrix');
  await page.reload();
  await expect(page.getByRole('button', { name: 'Matrix' })).toHaveAttribute(
    'aria-pressed',
    'true',
  );
  await expect(discs).toHaveCount(0);
});

test('the notebook’s graph fits the side panel, and five generals fit the default frame', async ({
  page,
}) => {
  await page.goto('./#v=2&alg=om&n=4&t=2&rule=flat&tie=first&at=9s');
  await openView(page, 'diagram');
  await expect(page.locator('.graph [data-message]')).toHaveCount(15);
  await expect.poll(() => hiddenHeight(page)).toBe(0);
  await page.setViewportSize({ width: 720, height: 480 });
  await page.goto('./?controls=basic#v=2&alg=om&n=5&t=1&view=diagram');
  await expect(page.locator('.graph [data-message]')).toHaveCount(16);
  await expect.poll(() => hiddenHeight(page)).toBe(0);
});

test.describe('on a phone', () => {
  test.use(PHONE);

  test('a tap on a camp shows that general’s table', async ({ page }) => {
    await page.goto('./#v=2&alg=om-all&n=4&t=1&names=Alan,Bea,Carl,Dan&at=9s');
    await expect(page.getByRole('table', { name: 'Inbox of Alan' })).toBeAttached();
    await stageOf(page).tap({ position: await positionOf(page, 2) });
    await expect(page.getByRole('table', { name: 'Inbox of Carl' })).toBeAttached();
  });
});
