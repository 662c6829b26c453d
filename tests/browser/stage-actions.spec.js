// A reader acts on the opening scenes by mouse, by touch and by keyboard. Each call of `choose`,
// `pick` or `press` is one click with the mouse.

import { IS_LONG } from '../page/support/level.js';
import { addressHas, openAlgorithm } from './support/header.js';
import { drag, PHONE, positionOf, stageOf } from './support/stage.js';
import { expect, test } from './support/test.js';

/** @import { Locator, Page } from '@playwright/test' */

/**
 * @param {Page} page
 * @param {'click' | 'tap'} verb
 */
function pointer(page, verb) {
  const choose = async (/** @type {number} */ node) =>
    stageOf(page)[verb]({ position: await positionOf(page, node) });
  return {
    choose,
    pick: choose,
    press: (/** @type {Locator} */ button) => button[verb](),
    connect: (/** @type {number} */ from, /** @type {number} */ to) => drag(page, verb, [from, to]),
    /**
     * @param {Locator} slider
     * @param {number} fromEnd positions
     */
    async slide(slider, fromEnd) {
      const knob = 16;
      const { width = 0, height = 0 } = (await slider.boundingBox()) ?? {};
      const step = (width - knob) / Number(await slider.getAttribute('max'));
      await slider[verb]({ position: { x: width - knob / 2 - fromEnd * step, y: height / 2 } });
    },
  };
}

/**
 * @param {Page} page
 * @returns {ReturnType<typeof pointer>}
 */
const keyboard = (page) => ({
  async choose(node) {
    for (let i = 0; i <= node; i++) await stageOf(page).press('ArrowRight');
  },
  async pick(node) {
    for (let i = 0; i < node; i++) await page.keyboard.press('ArrowRight');
    await page.keyboard.press('Enter');
  },
  async press(button) {
    await button.waitFor();
    await stageOf(page).focus();
    for (let tabs = 0; tabs < 60 && !(await button.evaluate((el) => el.matches(':focus'))); tabs++)
      await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
  },
  async connect(from, to) {
    await stageOf(page).press('Escape');
    await this.choose(from);
    await this.press(page.getByRole('button', { name: 'Edges…' }));
    await this.pick(to - from);
    await this.press(page.getByRole('button', { name: 'Add or remove' }));
  },
  async slide(slider, fromEnd) {
    for (const key of ['End', ...Array(fromEnd).fill('ArrowLeft')]) await slider.press(key);
  },
});

// The runs wait after each change, so that the sentence about the change can be read.
test.use({ contextOptions: { reducedMotion: 'reduce' } });

const READERS = {
  ...(IS_LONG && { mouse: (/** @type {Page} */ page) => pointer(page, 'click') }),
  touch: (/** @type {Page} */ page) => pointer(page, 'tap'),
  keyboard,
};

for (const [name, readerOf] of Object.entries(READERS)) {
  test.describe(`by ${name}`, () => {
    if (name === 'touch') test.use(PHONE);

    test('a traitor, a partition, its end, and an attacker with 51 %', async ({ page }) => {
      const reader = readerOf(page);
      const action = (/** @type {string} */ name) =>
        page.locator('#actions').getByRole('button', { name, exact: true });
      const sentence = page.locator('#narration');
      await page.goto('./#v=2&alg=om&n=4&t=1&messengers=each&at=1s');
      await expect(sentence).toContainText('following the commander’s order');
      await reader.choose(2);
      await reader.press(action('Make it a traitor from the start'));
      await addressHas(page, 'faulty=2,3');

      await openAlgorithm(page, 'lottery');
      await expect(sentence).toContainText('dice');
      await reader.choose(0);
      await reader.press(action('Split off… from the start'));
      await reader.pick(1);
      await reader.press(action('Split off'));
      await expect(sentence).toHaveText('Miners 0 and 1 are separated from the other nodes.');
      await expect(page.locator('.node-choice')).toHaveValue('0');
      await page.locator('.track').press('End');
      await expect(sentence).toContainText('The chains differ');
      await reader.press(action('Heal now'));
      await expect(page).toHaveURL(/isolate-0-1-at-0ms,heal-at-[1-9]/);
      await page.locator('.track').press('End');
      await expect(page.locator('[data-verdict-name=same_chain]')).toHaveAttribute(
        'data-verdict',
        'held',
      );

      // Two clicks with the mouse.
      await page.getByLabel('Attacker', { exact: true }).selectOption('private');
      await addressHas(page, 'strategy=private');
      await addressHas(page, 'power=40,30,20,10');
      if (name === 'touch') await reader.press(page.locator('.more-controls'));
      await reader.slide(page.getByRole('slider', { name: 'Attacker’s share' }), 2);
      await addressHas(page, 'power=21.778,16.333,10.889,51');
    });

    /**
     * Opens the first scene of an algorithm. On a phone, it also shows all controls.
     * @param {Page} page
     * @param {string} algorithm
     */
    async function firstScene(page, algorithm) {
      await page.goto('./#v=2&alg=gossip&n=3');
      await openAlgorithm(page, algorithm);
      await expect(page).toHaveURL(new RegExp(`alg=${algorithm}`));
      await expect(page.locator('.tool-play')).toBeEnabled();
      return readerOf(page);
    }

    test('in three actions the commander tells General 1 something else', async ({ page }) => {
      const reader = await firstScene(page, 'om');
      await reader.choose(0);
      await reader.press(
        page.getByRole('button', { name: 'Make it a traitor from the start', exact: true }),
      );
      await reader.press(page.getByRole('button', { name: 'General 1 retreat' }));
      await expect(page.locator('[data-lie^="0-to"]')).toHaveText([/Attack/, /Attack/, /Retreat/]);
    });

    test('in two actions a node of the grid tells its neighbours different values', async ({
      page,
    }) => {
      const reader = await firstScene(page, 'neighbours');
      await reader.choose(0);
      await reader.press(
        page.getByRole('button', { name: 'Make it a liar from the start', exact: true }),
      );
      await addressHas(page, 'faulty=0&strategy=split');
      await expect(page.locator('[data-lie^="0-to-1"]').first()).toHaveText('Node 1 B');
      await expect(page.locator('[data-lie^="0-to-4"]').first()).toHaveText('Node 4 A');
    });

    test('three drags add three edges, and no node moves, also after a reload', async ({
      page,
    }) => {
      const reader = await firstScene(page, 'neighbours');
      const nodes = () => page.locator('#stage').evaluate((el) => Reflect.get(el, 'nodes'));
      const before = await nodes();
      for (const [from, to] of [
        [0, 5],
        [1, 6],
        [2, 5],
      ]) {
        await reader.connect(from, to);
        await expect(page).toHaveURL(new RegExp(`,${from}-${to}&`));
      }
      expect(await nodes()).toEqual(before);
      await page.reload();
      await expect.poll(nodes).toEqual(before);
    });

    test('in two actions OM(1) stands beside OM(0)', async ({ page }) => {
      const reader = await firstScene(page, 'om');
      if (name === 'touch') await reader.press(page.getByRole('button', { name: 'More controls' }));
      await page.getByLabel('Rule').selectOption('OM(0)');
      await reader.press(page.getByRole('button', { name: 'Compare' }));
      await expect(page.locator('.world-title b')).toHaveText(['Rule: OM(1)', 'Rule: OM(0)']);
    });

    test('in two actions a chart says how many confirmations are enough', async ({ page }) => {
      await page.goto('./#v=2&alg=lottery&n=4&t=1&strategy=private&power=0.3');
      const tab = page.getByRole('tab', { name: 'Many runs' });
      if (name === 'keyboard') await page.locator('.track').press('4');
      else await readerOf(page).press(tab);
      await page.locator('select[name=against]').selectOption('confirmations');
      await expect(page.locator('.runs-status')).toContainText(
        '20 confirmations to bring the risk below 1 %',
      );
    });
  });
}

test.describe('on a phone', () => {
  test.use(PHONE);

  test('a vertical stroke paints', async ({ page }) => {
    await page.goto('./#v=2&alg=neighbours&n=100&shares=1,0');
    await page.locator('.brush [data-choice=b]').tap();
    await drag(page, 'tap', [52, 42, 32, 22]);
    await expect(page.locator('#narration')).toHaveText('4 painted nodes start with B.');
  });
});
