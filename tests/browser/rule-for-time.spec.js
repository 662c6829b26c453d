// The one rule for time: after any change, the run plays from the moment at which the change takes
// effect, unless it was at its end. The test finds the controls and actions on the page, so a new one cannot be forgotten.

import { sampleOf } from '../page/support/level.js';
import { openSettings } from './support/header.js';
import { expect, test } from './support/test.js';

/** @import { Locator, Page } from '@playwright/test' */

/** A moment of each run at which messages are in transit and the network is split. */
const RUNS = {
  om: { text: 'alg=om&n=5&t=1&messengers=each&schedule=isolate-2-at-1ms', node: 4, tick: 4000 },
  neighbours: {
    text: 'alg=neighbours&n=9&faulty=4&schedule=isolate-2-at-1ms',
    node: 4,
    tick: 4000,
  },
  lottery: {
    text: 'alg=lottery&n=4&t=1&strategy=private&schedule=isolate-2-at-1ms',
    node: 3,
    tick: 4000,
  },
  raft: { text: 'alg=raft&n=5&schedule=timeout-4-at-0ms,isolate-2-at-1ms', node: 4, tick: 4000 },
};

/** Changes to the set-up take effect at the start. All other buttons are interventions. */
const SET_UP = '#actions [data-choice], .brush [data-choice], [data-action=edges], [data-lie]';
const ACTIONS = [
  '#actions button:not([data-action=deselect], [aria-pressed=true])',
  '.faults button:is([data-fault], [data-lie=all])',
].join();

/**
 * Does something, and waits until the run plays.
 * @param {Page} page
 * @param {() => Promise<unknown>} act
 * @returns {Promise<number>} the tick from which it plays
 */
async function startAfter(page, act) {
  const watching = await page.locator('#timeline').evaluateHandle((timeline) => ({
    tick: new Promise((resolve) => {
      new MutationObserver(() => {
        if (timeline.querySelector('.tool-play')?.ariaLabel === 'Pause')
          resolve(Number(timeline.querySelector('.track')?.ariaValueNow));
      }).observe(timeline, { attributes: true, subtree: true });
    }),
  }));
  await act();
  return /** @type {Promise<number>} */ (watching.evaluate(({ tick }) => tick));
}

/**
 * Gives a control another value.
 * @param {Locator} control
 */
async function move(control) {
  const select = control.locator('select');
  if (await select.count()) {
    const index = await select.evaluate(
      (el) => /** @type {HTMLSelectElement} */ (el).selectedIndex,
    );
    return select.selectOption({ index: index === 0 ? 1 : 0 });
  }
  const button = control.locator('[data-step=more], [data-action=another-run]');
  return (await button.count()) ? button.click() : control.locator('input').press('ArrowRight');
}

for (const [name, { text, node, tick }] of sampleOf(Object.entries(RUNS), { quick: 3, all: 3 })) {
  test(`every control and action of ${name} follows the rule for time`, async ({ page }) => {
    const track = page.locator('.track');
    let visits = 0;
    /** Opens the run again at its moment. Another title makes it another address. */
    async function reopen(at = `${tick}us`) {
      const title = `visit-${(visits += 1)}`;
      await page.evaluate(
        (hash) => (location.hash = hash),
        `v=2&${text}&title=${title}&at=${at}&view=details`,
      );
      await expect(page).toHaveTitle(`${title} · Bivouac`);
      await expect(track).toHaveAttribute('aria-disabled', 'false');
    }
    async function selectNode() {
      await page.locator('.node-choice').selectOption('0');
      await page.locator('.node-choice').selectOption(String(node));
      // The selection is rendered in the next frame. Until then, the buttons are those of node 0.
      await page.evaluate(() => new Promise(requestAnimationFrame));
      await page.locator('.more-faults').evaluate((el) => el.setAttribute('open', ''));
    }
    async function selectMessage() {
      await selectNode();
      await page.locator('[data-under-way]').first().click();
      await page.locator('#actions [data-fault=drop]').waitFor();
    }
    /** @param {Locator} button */
    async function press(button) {
      const field = button.locator('xpath=preceding-sibling::input[not(@inputmode)]');
      if (await field.count()) await field.fill('1');
      const picksNodes = await button.evaluate((el) => el.hasAttribute('data-action'));
      await button.click();
      if (!picksNodes) return;
      for (const key of ['ArrowLeft', 'Enter']) await page.keyboard.press(key);
      await page.locator('[data-action=picked]').click();
    }

    await page.goto(`./?view=details#v=2&${text}`);
    await reopen();
    const controls = page.locator('.control-row .control');
    expect(await controls.count()).toBeGreaterThan(3);
    for (const control of await controls.all()) {
      await reopen();
      if (await control.isHidden()) await page.locator('.more-controls').click();
      const label = await control.innerText();
      expect(await startAfter(page, () => move(control)), label).toBe(0);
    }

    await reopen();
    await openSettings(page);
    await page.fill('#field-seed', '7');
    expect(await startAfter(page, () => page.locator('[data-action=run]').click())).toBe(0);
    await page.locator('.tool-play').click();
    expect(await startAfter(page, () => page.locator('[data-action=compare]').click())).toBe(0);

    for (const select of [selectNode, selectMessage]) {
      await reopen();
      await select();
      expect(await page.locator(ACTIONS).count()).toBeGreaterThan(3);
      for (const button of await page.locator(ACTIONS).all()) {
        await reopen();
        await select();
        const expected = (await button.evaluate((el, some) => el.matches(some), SET_UP)) ? 0 : tick;
        const label = await button.innerText();
        // The buttons that choose a value share one caption.
        if (await button.evaluate((el) => !el.matches('[data-choice], [data-lie]')))
          expect(label).toMatch(expected === 0 ? /from the start$/ : /now$/);
        if (label.startsWith('Win')) {
          // The run pauses once the block has arrived, and a secret one goes nowhere.
          await press(button);
          await expect(page.locator('#narration')).toHaveText('Miner 3 wins a block.');
          await expect(track).toHaveAttribute('aria-valuenow', String(tick));
        } else expect(await startAfter(page, () => press(button)), label).toBe(expected);
      }
    }

    await reopen();
    const removal = page.locator('[data-entry^=isolate] [data-remove-fault]');
    expect(await startAfter(page, () => removal.click()), 'a removed fault').toBe(1000);
    await page.locator('[data-action=undo]').click();
    await expect(track, 'undo returns to the moment that was left').toHaveAttribute(
      'aria-valuenow',
      `${tick}`,
    );

    await reopen('1000min');
    await selectNode();
    const crash = page.locator('[data-fault=crash]');
    await expect(page.getByRole('button', { name: 'Make it' })).toHaveText([/from the start$/]);
    await expect(crash).toHaveText(name === 'lottery' ? /now$/ : 'Crash from the start');
    if (name === 'lottery') {
      // A lottery continues, 1 ms after its end.
      const start = Number(await track.getAttribute('aria-valuemax')) + 1000;
      expect(await startAfter(page, () => crash.click()), 'a fault at the end').toBe(start);
      await page.locator('.tool-end').click();
    } else {
      await crash.click();
      await page.locator('[data-entry=crash-4-at-0ms]').waitFor();
      expect(await page.locator('.tool-play').getAttribute('aria-label')).not.toBe('Pause');
    }
    await expect(track).toHaveAttribute(
      'aria-valuenow',
      (await track.getAttribute('aria-valuemax')) ?? '',
    );
  });
}

test('a drawn edge, a painted stroke and a program that is run again play from the start', async ({
  page,
}) => {
  for (const n of [9, 100]) {
    await page.goto('about:blank');
    await page.goto(`./#v=2&alg=neighbours&n=${n}&at=200ms`);
    await expect(page.locator('.track')).toHaveAttribute('aria-valuenow', '200000');
    const nodes = await page.locator('#stage').evaluate((el) => Reflect.get(el, 'nodes'));
    const stage = page.locator('.stage-canvas');
    const drag = () => stage.dragTo(stage, { sourcePosition: nodes[0], targetPosition: nodes[4] });
    expect(await startAfter(page, drag), `${n} nodes`).toBe(0);
  }
  await page.goto('./?view=code#v=2&alg=raft&n=3&at=200ms');
  await expect(page.locator('.track')).toHaveAttribute('aria-valuenow', '200000');
  expect(
    await startAfter(page, () => page.getByRole('button', { name: 'Run', exact: true }).click()),
  ).toBe(0);
});

test('with reduced motion, the run waits at the moment of the change', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./?view=details#v=2&alg=om&n=4&t=1&at=4ms');
  await page.locator('.node-choice').selectOption('2');
  for (const [button, sentence, tick] of [
    ['crash', 'General 2 crashes.', '4000'],
    ['turn', 'General 2 becomes a traitor.', '0'],
  ]) {
    await page.locator(`[data-fault=${button}]`).click();
    await expect(page.locator('#narration')).toHaveText(sentence);
    await expect(page.locator('.track')).toHaveAttribute('aria-valuenow', tick);
    await expect(page.locator('.tool-play')).toHaveAccessibleName('Play');
  }
});
