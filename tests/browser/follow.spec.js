// The stage of a large army follows one lieutenant, and shows the reports that it receives as a
// table. These tests use it by mouse, by touch, by keyboard and as a screen reader does.

import { addressHas } from './support/header.js';
import { PHONE, positionOf, recordPaintedTexts, stageOf } from './support/stage.js';
import { expect, test } from './support/test.js';

/** @import { Locator, Page } from '@playwright/test' */

/** The commander orders attack, and Generals 5 and 6 pass on the opposite of what they hear. */
const SEVEN = 'v=2&alg=om&n=7&t=2&strategy=flip&messengers=lockstep&at=9s';
/** What General 5 says about the order that General 3 received. It is a lie. */
const LIE = 'lie-5-about-3';

// Otherwise the run would play after an edit.
test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** @type {(page: Page, node: number) => Locator} */
const inboxOf = (page, node) =>
  page.locator('#stage').getByRole('table', { name: `Inbox of General ${node}` });

/** @type {(page: Page, name: string) => Locator} */
const cellButton = (page, name) => page.locator(`#stage button[data-target=${name}]`);

/** @type {(page: Page, name: string) => Locator} */
const viewButton = (page, name) =>
  page.getByRole('group', { name: 'Whose messages are shown' }).getByRole('button', { name });

/**
 * Presses a key until an element has the focus.
 * @param {Locator} element
 * @param {string} key
 */
async function moveFocusTo(element, key) {
  const hasFocus = () => element.evaluate((el) => el === document.activeElement);
  for (let presses = 0; !(await hasFocus()); presses++) {
    expect(presses, `presses of ${key} to reach ${element}`).toBeLessThan(30);
    await element.page().keyboard.press(key);
  }
}

for (const [device, verb] of /** @type {const} */ ([
  ['mouse', 'click'],
  ['touch', 'tap'],
])) {
  test.describe(`by ${device}`, () => {
    if (device === 'touch') test.use(PHONE);

    test('a user follows General 2, changes a lie, shows all and makes a traitor', async ({
      page,
    }) => {
      /** @param {number | string} place */
      const press = async (place) =>
        stageOf(page)[verb]({ position: await positionOf(page, place) });
      await page.goto(`./#${SEVEN}`);
      await expect(inboxOf(page, 1)).toBeAttached();
      await press(2);
      await expect(inboxOf(page, 2)).toBeAttached();

      await press(LIE);
      await addressHas(page, 'schedule=alter-5-to-2-via-0-3-5-says-a');
      await expect(cellButton(page, LIE)).toHaveText('attack');

      // On a phone, the actions of a selected general take the place of the switch.
      if (device === 'touch') await page.locator('[data-action=deselect]').tap();
      await viewButton(page, 'All')[verb]();
      await expect(page.locator('#stage table')).toHaveCount(0);
      await viewButton(page, 'General 2')[verb]();
      await expect(inboxOf(page, 2)).toBeAttached();

      await press(4);
      await press('mask-4');
      await addressHas(page, 'faulty=4,5,6');
      await expect(inboxOf(page, 4)).toBeAttached();
    });
  });
}

test('a user does the same by keyboard alone, and the focus stays on a changed lie', async ({
  page,
}) => {
  const { keyboard } = page;
  await page.goto(`./#${SEVEN}`);
  await expect(inboxOf(page, 1)).toBeAttached();
  await moveFocusTo(stageOf(page), 'Tab');
  for (let node = 0; node <= 2; node++) await keyboard.press('ArrowRight');
  await expect(inboxOf(page, 2)).toBeAttached();

  await keyboard.press('Tab');
  await expect(cellButton(page, 'lie-5-about-1')).toBeFocused();
  await keyboard.press('ArrowRight');
  await keyboard.press('Enter');
  await addressHas(page, 'schedule=alter-5-to-2-via-0-3-5-says-a');
  await expect(cellButton(page, LIE)).toHaveText('attack');
  await expect(cellButton(page, LIE)).toBeFocused();
  // The whole table is a single stop for Tab.
  await keyboard.press('Tab');
  await expect(page.locator('#stage table :focus')).toHaveCount(0);

  await moveFocusTo(viewButton(page, 'All'), 'Tab');
  await keyboard.press('Enter');
  await expect(page.locator('#stage table')).toHaveCount(0);
  await moveFocusTo(viewButton(page, 'General 2'), 'Shift+Tab');
  await keyboard.press('Enter');
  await expect(inboxOf(page, 2)).toBeAttached();

  await moveFocusTo(stageOf(page), 'Shift+Tab');
  for (let node = 3; node <= 4; node++) await keyboard.press('ArrowRight');
  await moveFocusTo(
    page.locator('#stage').getByRole('button', { name: 'Make it a traitor' }),
    'Tab',
  );
  await keyboard.press('Enter');
  await addressHas(page, 'faulty=4,5,6');
  await expect(inboxOf(page, 4)).toBeAttached();
});

test('hovering over a lie or focusing it shows what should have been sent', async ({ page }) => {
  await page.goto(`./#${SEVEN}`);
  const position = await positionOf(page, LIE);
  const painted = await page.evaluateHandle(recordPaintedTexts);
  const lastHint = () =>
    painted.evaluate((texts) => texts.findLast((text) => /^Should/.test(text)));
  await stageOf(page).hover({ position });
  await expect.poll(lastHint).toContain('Should have been attack');
  // General 5 has told General 6 retreat, which General 6 turns back into attack.
  await cellButton(page, 'lie-6-about-5').focus();
  await expect.poll(lastHint).toContain('Should have been retreat');
});

test('a screen reader gets the table with its headers, the votes and the decision', async ({
  page,
}) => {
  await page.goto(`./#${SEVEN}`);
  const table = inboxOf(page, 1);
  const senders = [2, 3, 4, 5, 6].map((node) => `General ${node}`);
  await expect(table.getByRole('columnheader')).toHaveText([
    'reported by',
    'the commander’s order',
    ...senders.map((name) => `the order that ${name} claims to have received`),
  ]);
  await expect(table.getByRole('rowheader')).toHaveText([
    'The commander',
    ...senders,
    'the majority of each column (R in a tie)',
  ]);
  const [a, r] = ['attack', 'retreat'];
  const [falseA, falseR] = [`${a} (should have been ${r})`, `${r} (should have been ${a})`];
  await expect(table.getByRole('cell')).toHaveText(
    [
      [a, '', '', '', '', ''],
      ['', a, a, a, r, r],
      ['', a, a, a, r, r],
      ['', a, a, a, r, r],
      ['', falseR, falseR, falseR, falseR, falseA],
      ['', falseR, falseR, falseR, falseA, falseR],
      [a, a, a, a, r, r],
    ].flat(),
  );
  await expect(table.getByRole('button')).toHaveCount(10);
  const result = page.locator('.stage-description').getByRole('paragraph');
  await expect(result).toHaveText('4 for attack, 2 for retreat, so it attacks');

  await page.getByRole('slider').press('Home');
  await expect(result).toHaveText('no decision');
  await expect(table.getByRole('cell', { name: /attack|retreat/ })).toHaveCount(0);
});

test('a worksheet hides the table from screen readers too, because it has the answers', async ({
  page,
}) => {
  await page.goto('./#lesson=oral-messages.6');
  await expect(inboxOf(page, 2)).toBeAttached();
  await page.goto('./#lesson=oral-messages.5');
  await page.locator('.worksheet-values li').first().waitFor();
  await page.locator('[data-digest]').waitFor({ state: 'attached' });
  await expect(page.locator('#stage').getByRole('table')).toHaveCount(0);
  await expect(page.locator('.stage-description')).toBeHidden();
});

test('a shared link keeps the followed lieutenant, also after deselecting it', async ({ page }) => {
  await page.goto(`./#${SEVEN}`);
  await stageOf(page).click({ position: await positionOf(page, 3) });
  await expect(inboxOf(page, 3)).toBeAttached();
  await page.keyboard.press('Escape');
  await expect(page.locator('#stage [aria-selected=true]')).toHaveCount(0);
  await expect(inboxOf(page, 3)).toBeAttached();
  await page.locator('[data-action=share]').click();
  const link = await page.getByRole('dialog').getByRole('textbox').first().inputValue();
  await page.goto('about:blank');
  await page.goto(link);
  await expect(inboxOf(page, 3), link).toBeAttached();
  await expect(page.locator('#stage [aria-selected=true]')).toHaveCount(0);
});

test('a frame with few controls follows any lieutenant, but cannot change a lie', async ({
  page,
}) => {
  await page.setViewportSize({ width: 720, height: 480 });
  await page.goto(`./embed.html?controls=basic&follow=3#${SEVEN}`);
  await expect(inboxOf(page, 3)).toBeAttached();
  await stageOf(page).click({ position: await positionOf(page, 2) });
  await expect(inboxOf(page, 2)).toContainText('should have been attack');
  await expect(inboxOf(page, 2).getByRole('button')).toHaveCount(0);
  expect(await page.locator('#stage').evaluate((el) => Reflect.get(el, 'targets'))).toEqual([]);
});

test('a double click follows the general under the pointer, whichever it is', async ({ page }) => {
  await page.goto(`./#${SEVEN}`);
  for (const node of [3, 6, 2, 5, 1, 4]) {
    const position = await positionOf(page, node);
    await stageOf(page).click({ position });
    await expect(inboxOf(page, node)).toBeAttached();
    // The stage has been rearranged by the time of the second click.
    const { x, y } = await stageOf(page).boundingBox();
    await page.mouse.move(x + position.x, y + position.y);
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(resolve)));
    await expect(inboxOf(page, node)).toBeAttached();
    await expect(page.locator('.action-row > b')).toHaveText(`General ${node}`);
  }
});
