// Goals that a user reaches on the picture alone, by mouse and by touch, and without the picture by
// keyboard. Each test reads its result from the live region or a status, as a screen reader does.

import { addressHas } from './support/header.js';
import { slowEngine } from './support/slow-engine.js';
import { drag, PHONE, positionOf, stageOf } from './support/stage.js';
import { expect, test } from './support/test.js';

/** @import { Page } from '@playwright/test' */

const GENERALS = 'v=2&alg=om&n=4&t=1&strategy=split&messengers=lockstep&at=9s';

/** @type {(page: Page, text: string | RegExp) => Promise<void>} */
const hears = (page, text) => expect(page.locator('#live-region')).toContainText(text);
/** @type {(page: Page, text: string) => Promise<void>} */
const lessonSays = (page, text) =>
  expect(page.locator('#lesson [role=status]').last()).toContainText(text);

/**
 * Selects a node with the arrow keys.
 * @param {Page} page
 * @param {number} node
 */
async function selectByKeys(page, node) {
  await positionOf(page, node);
  for (let i = 0; i <= node; i++) await stageOf(page).press('ArrowRight');
}

/** @type {(page: Page, name: string | RegExp) => Promise<void>} */
const press = (page, name) => page.getByRole('button', { name }).press('Enter');

for (const [device, verb] of /** @type {const} */ ([
  ['mouse', 'click'],
  ['touch', 'tap'],
  ['keyboard', null],
])) {
  /**
   * Clicks or taps some nodes and targets, or does the same with the keyboard.
   * @param {Page} page
   * @param {(number | string)[]} places
   * @param {() => Promise<unknown>} useKeyboard
   */
  async function act(page, places, useKeyboard) {
    if (!verb) return void (await useKeyboard());
    for (const place of places)
      await stageOf(page)[verb]({ position: await positionOf(page, place) });
  }

  test.describe(`by ${device}`, () => {
    if (device === 'touch') test.use(PHONE);
    const tags = device === 'mouse' ? ' @main @firefox' : '';

    test(`two traitors break four generals, and the picture holds still${tags}`, async ({
      page,
    }) => {
      await page.goto(`./#${GENERALS}`);
      await positionOf(page, 0);
      const box = await stageOf(page).boundingBox();
      await act(page, [0, 'mask-0'], async () => {
        await selectByKeys(page, 0);
        await press(page, 'Make it a traitor');
      });
      await hears(page, /becomes a traitor.*made different decisions.*at most one traitor/s);
      await expect(page.locator('[data-verdict-name=agreement]')).toHaveAttribute(
        'data-verdict',
        'violated',
      );
      expect(await stageOf(page).boundingBox()).toEqual(box);
      await press(page, 'Use OM(2)');
      await expect(page.locator('#control-rule')).toHaveValue('2');
    });

    test('the traitors of the first lesson win', async ({ page }) => {
      await page.goto('./#lesson=three-generals.6');
      await act(page, ['lie-0-1-round-1', 'lie-3-1-round-2'], async () => {
        await page.getByText('Your messages as a list').press('Enter');
        for (const lie of ['0-to-1-round-1', '3-to-1-round-2'])
          await page.locator(`[data-lie="${lie}"]`).press('Enter');
      });
      await lessonSays(page, 'two traitors are too many');
    });

    test('four miners are split two against two, and healed', async ({ page }) => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await page.goto('./#v=2&alg=lottery&n=4&at=1s');
      await act(page, ['gap-2'], async () => {
        await selectByKeys(page, 0);
        await press(page, 'Split off…');
        for (const key of ['ArrowRight', 'Enter']) await page.keyboard.press(key);
        await press(page, /^Split off$/);
      });
      await hears(page, 'Miners 0 and 1 are separated');
      await act(page, ['wall-2'], () => press(page, 'Heal now'));
      await hears(page, 'All connections are restored');
    });

    test('the merchant is cheated', async ({ page }) => {
      await page.goto('./#lesson=attacks.1');
      for (const miner of [2, 0, 1, 2])
        await act(page, [`dice-${miner}`], () => press(page, `Miner ${miner}`));
      await lessonSays(page, 'Goal reached');
      await hears(page, 'The merchant was cheated');
    });

    /**
     * Plays the arrangement of a puzzle, once it has all moves.
     * @param {Page} page
     */
    async function solves(page) {
      await expect(page.locator('.puzzle')).toContainText('0 moves left');
      await (verb ? page.getByRole('button', { name: 'Try it' })[verb]() : press(page, 'Try it'));
      await lessonSays(page, 'Goal reached');
    }

    for (const [step, nodes, action] of /** @type {const} */ ([
      [2, [1, 5, 8], 'Change its initial value'],
      [5, [4], 'liar'],
    ]))
      test(`nodes solve the puzzle of neighbours.${step}`, async ({ page }) => {
        await page.goto(`./#lesson=neighbours.${step}`);
        for (const node of nodes)
          await act(page, [node], async () => {
            await selectByKeys(page, node);
            await expect(page.locator('.action-row b')).toHaveText(`Node ${node}`);
            await expect(page.locator('.action-row button')).toHaveCount(1);
            await press(page, action);
            await stageOf(page).press('Escape');
          });
        await solves(page);
      });

    test('edges join two groups of neighbours', async ({ page }) => {
      await page.goto('./#lesson=neighbours.4');
      if (verb)
        for (const peer of [3, 4, 5]) {
          await drag(page, verb, [0, peer]);
          await expect(page.locator('.puzzle')).toContainText(`${5 - peer} move`);
        }
      else {
        await selectByKeys(page, 0);
        await expect(page.locator('.action-row button')).toHaveCount(1);
        await press(page, 'Edges…');
        for (const key of Array(3).fill(['ArrowLeft', 'Enter']).flat())
          await page.keyboard.press(key);
        await press(page, 'Add or remove');
      }
      await solves(page);
    });
  });
}

test.describe('on a phone', () => {
  test.use(PHONE);

  test('scrolling from a target changes nothing', async ({ page }) => {
    await page.goto(`./#${GENERALS}`);
    await drag(page, 'tap', ['lie-3-2-round-2', 'mask-3', 'flag']);
    await page.waitForFunction(() => scrollY > 0);
    // Edits are applied in order, so one from the gesture would come before this one.
    await page.locator('#control-n').press('ArrowUp');
    await addressHas(page, 'n=5');
    await page.locator('[data-action=undo]').press('Enter');
    await expect(page.locator('#control-n')).toHaveValue('4');
    await expect(page.locator('[data-action=undo]')).toBeDisabled();
  });
});

test('a frame without controls has no gestures', async ({ page }) => {
  for (const controls of ['none', 'basic']) {
    await page.setViewportSize({ width: 720, height: 480 });
    await page.goto(`./?controls=${controls}#${GENERALS}`);
    const { x, y } = await positionOf(page, 3);
    // A click on the mask only selects its general.
    await stageOf(page).click({ position: { x: x - 14, y: y - 48 } });
    await expect(page.locator('#stage [aria-selected=true]')).toContainText('General 3, traitor');
    expect(await page.locator('#stage').evaluate((el) => Reflect.get(el, 'targets'))).toEqual([]);
  }
});

test('no click on dice is lost while a slow run has emptied the stage', async ({ page }) => {
  await slowEngine(page, 400);
  await page.goto('./#v=2&alg=lottery&n=4&at=1s');
  const position = await positionOf(page, 'dice-1');
  await stageOf(page).click({ position });
  await page.waitForFunction(
    () => Reflect.get(document.querySelector('#stage') ?? {}, 'nodes').length === 0,
  );
  await stageOf(page).click({ position, clickCount: 2 });
  await expect(page).toHaveURL(/schedule=(win-1-at-[\w.]+,?){3}/);
});

test('a held slider ends on its last value, and shows the end of that run', async ({ page }) => {
  await slowEngine(page, 30);
  await page.goto('./#v=2&alg=lottery&n=4&t=1&strategy=selfish&power=0.3&at=1000min');
  await positionOf(page, 0);
  const {
    x = 0,
    y = 0,
    width = 0,
    height = 0,
  } = (await page.locator('#control-power').boundingBox()) ?? {};
  await page.mouse.move(x + width / 2, y + height / 2);
  await page.mouse.down();
  for (const share of [0.8, 0.2, 0.8, 0])
    await page.mouse.move(x + share * width, y + height / 2, { steps: 6 });
  await expect(page.locator('.control-row')).toHaveAttribute('aria-busy', 'false');
  expect(await page.locator('.track').evaluate((el) => el.ariaValueNow === el.ariaValueMax)).toBe(
    true,
  );
  await addressHas(page, 'power=0.05');
});
