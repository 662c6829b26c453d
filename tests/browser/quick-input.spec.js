// Input that arrives before the page has answered the input before it. The worker is slow, and all
// events of a sequence are sent in one go, so there is not even a frame between them.

import { readLink } from '../../www/platform/link.js';
import { expect, test } from './support/test.js';
import { nextSeedChanges } from '../../www/store/controls.js';
import { toggleCrashed } from '../../www/scenario/faults.js';
import { setInputs } from '../../www/scenario/inputs.js';
import { pageWith, stepControl } from '../page/support/commands.js';
import { chooser } from '../page/support/random.js';
import { load } from '../page/support/store.js';
import { slowEngine } from './support/slow-engine.js';
import { IS_LONG } from '../page/support/level.js';

/** @import { Page } from '@playwright/test' */
/** @import { Page as Model } from '../page/support/commands.js' */

const RING = 'v=2&alg=neighbours&n=6&graph=ring&inputs=a,a,a,b,b,b';
const MORE = '[data-control=n] [data-step=more]';

/**
 * @param {Page} page
 * @param {string} text
 */
const showsRun = (page, text) =>
  expect(page.locator('[data-digest]')).toHaveAttribute('data-digest', load(text).report.digest);

/**
 * @param {Page} page
 * @param {string} text
 */
async function open(page, text) {
  await slowEngine(page, 30);
  await page.goto(`./#${text}`);
  await showsRun(page, text);
}

/**
 * @param {Page} page
 * @param {string[]} inputs selectors to click, and keys such as `Home` or `Control+z`
 */
const sendAtOnce = (page, inputs) =>
  page.evaluate((all) => {
    for (const input of all) {
      if (input.startsWith('[')) {
        const target = () => document.querySelector(input);
        (target() ?? document.body).dispatchEvent(
          new PointerEvent('pointerdown', { bubbles: true }),
        );
        /** @type {HTMLElement} */ (target()).click();
        continue;
      }
      const key = { key: input.replace('Control+', ''), ctrlKey: input.includes('+') };
      const event = new KeyboardEvent('keydown', { ...key, bubbles: true, cancelable: true });
      document.activeElement?.dispatchEvent(event);
    }
  }, inputs);

/** @param {string} value */
const startWith = (value) => (/** @type {Model} */ model) =>
  model.editRun(({ run, scenario }) =>
    run.trace.header.values[run.trace.header.inputs[0]] === value
      ? null
      : setInputs(run, scenario, [0], value),
  );

/**
 * What each input does when the user waits for every run. Home comes before a crash, because at the
 * end of a run a crash would start to play.
 * @type {[string[], (model: Model) => Promise<unknown>][]}
 */
const INPUTS = [
  [[MORE], (model) => stepControl(model, 'n', 1)],
  [['[data-control=n] [data-step=less]'], (model) => stepControl(model, 'n', -1)],
  [['[data-action=another-run]'], (model) => model.changeControl(nextSeedChanges)],
  [['[data-choice=a]'], startWith('a')],
  [['[data-choice=b]'], startWith('b')],
  [['Control+z'], (model) => model.undo()],
  [['Control+y'], (model) => model.redo()],
  [
    ['Home', '[data-fault=crash]'],
    (model) => {
      model.store.dispatch({ type: 'seek', now: 0 });
      return model.editRun((moment) => toggleCrashed(moment, 0));
    },
  ],
];

// tests/page/edit-queue.test.js tries many more sequences without a browser.
for (const seed of IS_LONG ? [1, 2, 3] : [1]) {
  test(`random edits, undo and redo give the same run as with pauses (${seed})`, async ({
    page,
  }) => {
    const pick = chooser(seed);
    const inputs = Array.from({ length: 12 }, () => pick(...INPUTS));
    const model = await pageWith(RING);
    for (const [, apply] of inputs) await apply(model);
    // The last change tells the test that all before it have had their turn.
    await model.changeControl(() => ({ tie: 'random' }));

    await open(page, RING);
    await page.locator('.stage-canvas').press('ArrowRight');
    await page.locator('[data-fault=crash]').waitFor();
    const events = inputs.flatMap(([sent]) => sent);
    await sendAtOnce(page, events);
    await page.locator('#control-tie').selectOption('random');
    await expect(page).toHaveURL(/tie=random/);
    const shown = readLink(page.url()).text.replace(/&at=[\w.]+/, '');
    expect(shown, `${RING}: ${events.join(' ')}`).toBe(model.store.state().scenario);
  });
}

test('undo and Home apply to a change whose run has not arrived', async ({ page }) => {
  await open(page, 'v=2&alg=om&n=4&t=1');
  await sendAtOnce(page, [MORE, MORE, 'Control+z', 'Home']);
  await expect(page.locator('[data-action=redo]')).toBeEnabled();
  await showsRun(page, 'v=2&alg=om&n=5&faulty=3');
  await expect(page.locator('#timeline [role=slider]')).toHaveAttribute('aria-valuenow', '0');
});

test('a value and an edge can be changed by keys within one frame', async ({ page }) => {
  await open(page, RING);
  await page.locator('.stage-canvas').focus();
  const edge = ['[data-action=edges]', 'ArrowRight', 'ArrowRight', 'Enter', '[data-action=picked]'];
  await sendAtOnce(page, ['ArrowRight', '[data-choice=b]', ...edge]);
  await expect(page).toHaveURL(/inputs=b,a,a,b,b,b.*edges=.*0-2/);
});

test('All settings has a change that was made just before it opened', async ({ page }) => {
  await open(page, 'v=2&alg=om&n=4&t=1');
  await sendAtOnce(page, [MORE, 'e']);
  await expect(page.locator('#draft-text')).toHaveValue('v=2&alg=om&n=5&faulty=3');
});

test('two quick lies in a lesson both count', async ({ page }) => {
  await page.goto('./#lesson=three-generals.6');
  const lies = page.locator('.lies [data-lie]');
  await page.getByText('Your messages as a list').click();
  await lies.evaluateAll((/** @type {HTMLElement[]} */ [one, other]) => {
    one.click();
    other.click();
  });
  await expect(page.locator('[data-figure=lies]')).toContainText(/2|two/i);
});

for (const keys of ['Home PageDown', 'End PageUp', 'Home m', 'Home ArrowRight', 'End ArrowLeft']) {
  test(`${keys} moves through the run of a change that has not arrived`, async ({ page }) => {
    await open(page, 'v=2&alg=lottery&n=4');
    await sendAtOnce(page, [MORE, ...keys.split(' ')]);
    await showsRun(page, 'v=2&alg=lottery&n=5');
    const track = page.locator('.track');
    const ends = new RegExp(`^(0|${await track.getAttribute('aria-valuemax')})$`);
    await expect(track).not.toHaveAttribute('aria-valuenow', ends);
  });
}
