// A user clicks, drags, types and undoes at random, by mouse and by touch, in the three algorithms.
// The page must throw no error, its address must give the run on the stage, and its controls must
// show the settings of that run. A failure lists the moves, with the addresses between them.
//
// The first walk of each kind has reduced motion, and is checked after each move. The further walks
// of TEST_LEVEL=long, 5,040 moves in all, are hurried: runs play, and moves come in bursts.

import { MOVES } from './support/moves.js';
import { PHONE } from './support/stage.js';
import { expect, test } from './support/test.js';
import { readLink } from '../../www/platform/link.js';
import { splitComparison } from '../../www/store/address.js';
import { visibleControls } from '../../www/store/controls.js';
import { withoutParams } from '../../www/scenario/text.js';
import { memoize } from '../../www/trace/memoize.js';
import { parse, run } from '../page/support/core.js';
import { byLevel } from '../page/support/level.js';
import { chooser, FIRST_SEED } from '../page/support/random.js';
import { uiOf } from '../page/support/store.js';

/** @import { Page } from '@playwright/test' */
/** @import { User } from './support/moves.js' */

const WALKS = byLevel(1, 1, 14);
const MOVES_PER_WALK = byLevel(12, 12, 60);
const LINKS = {
  generals: ['om&n=4&t=1&messengers=lockstep', 'om&n=7&faulty=0,3', 'sm&n=4&t=1'],
  neighbours: ['neighbours&n=12', 'neighbours&n=100&rounds=9', 'neighbours&n=9&graph=random&t=1'],
  lottery: ['lottery&n=3&t=1&strategy=private&blocks=8', 'lottery&n=4&blocks=6&power=4,3,2,1'],
};
const DEVICES = {
  click: { viewport: { width: 1280, height: 600 } },
  tap: { ...PHONE, viewport: { width: 390, height: 664 } },
};

/** Runs in the page. Leaves the focused field, so that its text counts, and reads what is shown. */
async function readPage() {
  document.querySelector('input:focus')?.closest('input')?.blur();
  await new Promise(requestAnimationFrame);
  const controls = [...document.querySelectorAll('.control :is(input, select)')];
  return {
    address: location.href,
    isBusy: document.querySelector('.control-row')?.ariaBusy === 'true',
    digest: document.querySelector('[data-digest]')?.getAttribute('data-digest'),
    controls: controls.map((el) => [el.id, el.ariaValueText ?? Reflect.get(el, 'value')]),
  };
}

/** What the page should show for a scenario, according to the core under Node. */
const expectedFor = memoize((/** @type {string} */ scenario) => {
  const { parsed } = parse(scenario);
  const controls = visibleControls(uiOf(parsed), parsed).map(
    ({ name, widget, value, formatValue }) => [
      `control-${name}`,
      widget === 'slider' ? formatValue?.(value) : value,
    ],
  );
  return { isBusy: false, digest: run(scenario).report.digest, controls };
});

/**
 * Waits until the address, the run and the controls agree.
 * @param {Page} page
 */
async function check(page) {
  let result = { address: '', digest: '' };
  await expect(async () => {
    const { address, ...shown } = await page.evaluate(readPage);
    const { text } = splitComparison(readLink(address).text);
    expect(shown, address).toEqual(expectedFor(withoutParams(text, ['at', 'c'])));
    result = { address, digest: String(shown.digest) };
  }).toPass({ intervals: [100], timeout: 60_000 });
  expect(await page.pageErrors()).toEqual([]);
  return result;
}

/**
 * @param {Omit<User, 'log'>} user
 * @param {boolean} isHurried
 */
async function walk(user, isHurried) {
  const { page, pick, links } = user;
  /** @type {string[]} */
  const lines = [];
  let count = 0;
  const log = (/** @type {string} */ move) => lines.push(`${(count += 1)}. ${move}`);
  page.on('pageerror', (error) => lines.push(String(error.stack)));
  await page.emulateMedia({ reducedMotion: isHurried ? 'no-preference' : 'reduce' });
  await page.goto(`./${pick(...links)}`);
  // Otherwise Chromium takes a swipe to the right for the button Back, and leaves the page.
  await page.evaluate(() => (document.documentElement.style.overscrollBehaviorX = 'none'));
  try {
    while (count < MOVES_PER_WALK) {
      lines.push((await check(page)).address);
      const burstEnd = Math.min(MOVES_PER_WALK, count + (isHurried ? pick(1, 3, 5, 8) : 1));
      while (count < burstEnd) await pick(...Object.values(MOVES))({ ...user, log });
    }
    const { address, digest } = await check(page);
    await page.goto('about:blank');
    await page.goto(address);
    expect((await check(page)).digest, `after reloading ${address}`).toBe(digest);
  } catch (cause) {
    throw new Error(lines.join('\n'), { cause });
  }
}

test.describe.configure({ mode: 'parallel' });

for (const verb of /** @type {const} */ (['click', 'tap']))
  test.describe(verb === 'tap' ? 'by touch' : 'by mouse', () => {
    test.use(DEVICES[verb]);
    for (const [index, [name, scenarios]] of Object.entries(LINKS).entries())
      for (let number = 0; number < WALKS; number++) {
        const seed = FIRST_SEED + 6 * number + 2 * index + Number(verb === 'tap');
        const links = scenarios.map((keys) => `#v=2&alg=${keys}`);
        test(`random input keeps the page consistent: ${name}, seed ${seed}`, ({ page }) =>
          walk({ page, pick: chooser(seed), verb, links }, number > 0));
      }
  });
